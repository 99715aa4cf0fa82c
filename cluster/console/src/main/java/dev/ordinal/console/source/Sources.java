package dev.ordinal.console.source;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.console.access.Denied;
import dev.ordinal.manager.catalog.ClusterStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client, the monitor and the mirrors of a console, and the threads that keep them current.
 * While nobody looks, it samples the replicas less often, and in the end drops the mirrors.
 */
public final class Sources implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sources.class);

  /** Each tick calls every replica, and makes every page draw again. */
  private static final Duration TICK = Duration.ofSeconds(2);

  private static final int TICKS_UNWATCHED = 15;

  /** A viewer counts as present this long after a request. */
  private static final Duration WATCHED = Duration.ofSeconds(10);

  /** The mirrors are dropped this long after the last request. */
  private static final Duration KEPT = Duration.ofMinutes(10);

  /** Without it, a busy store would send each mirror a thousand messages a second. */
  private static final Duration MIRROR_DELAY = Duration.ofMillis(250);

  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);

  /** The history index takes up to a fifth of the heap. */
  private static final long HISTORY_BYTES = Runtime.getRuntime().maxMemory() / 5;

  /** How often a complete history index drops the moments below the store's floor. */
  private static final Duration TRIM_INTERVAL = Duration.ofSeconds(5);

  private final OrdinalClient client;
  private final boolean closesClient;
  private final StoreMonitor monitor;
  private final OnDemand<ClusterMirror> clusters;
  private final boolean keepsMirrors;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          4, Thread.ofPlatform().daemon().name("console-", 1).factory());
  private volatile StoreContents contents = StoreContents.UNKNOWN;

  /** Replaced for a new history, which may use the same order IDs for other transactions. */
  private volatile Authors authors;

  private volatile long wantedNanos = System.nanoTime() - KEPT.toNanos();
  private long ticks;

  /** Whether the history index has more to read or to free. */
  private boolean isIndexing;

  /**
   * @param keepsMirrors whether the mirrors are loaded at the start and kept without viewers
   * @param shared the client and mirror of other programs in this process; empty: it has its own
   */
  public Sources(List<String> store, boolean keepsMirrors, Optional<ClusterStore> shared) {
    this.client = shared.map(ClusterStore::client).orElseGet(() -> connect(store));
    this.closesClient = shared.isEmpty();
    this.monitor = new StoreMonitor(client, store);
    this.authors = new Authors(client);
    Supplier<ClusterStore> rows =
        () -> shared.map(ClusterStore::share).orElseGet(() -> new ClusterStore(client));
    this.clusters =
        new OnDemand<>(() -> new ClusterMirror(rows.get(), HISTORY_BYTES), ClusterMirror::close);
    this.keepsMirrors = keepsMirrors;
    repeat(this::sample, _ -> TICK);
    repeat(this::survey, _ -> TICK);
    repeat(
        this::refreshClusters,
        _ -> clusters.ifLoaded().isPresent() || isWantedWithin(WATCHED) ? REFRESH_INTERVAL : TICK);
    repeat(this::maintainHistory, work -> isIndexing ? work : TRIM_INTERVAL);
  }

  private static OrdinalClient connect(List<String> store) {
    return OrdinalClient.builder(store).name("console").mirrorDelay(MIRROR_DELAY).build();
  }

  /** Notes that a viewer is present. The first one waits until the contents are known. */
  public void wanted() {
    boolean wasWatched = isWantedWithin(WATCHED);
    wantedNanos = System.nanoTime();
    if (!wasWatched && monitor.last().isAnswered()) {
      attempt(this::survey);
    }
  }

  public OrdinalClient client() {
    return client;
  }

  /**
   * A snapshot at an order ID; empty: of the present. The present needs no leader, so pages stay
   * readable during an election.
   */
  public Snapshot snapshot(OptionalLong order) {
    return client.snapshot(
        order.isEmpty() ? Consistency.latest() : Consistency.at(OrderId.of(order.getAsLong())));
  }

  public StoreMonitor monitor() {
    return monitor;
  }

  public Authors authors() {
    return authors;
  }

  public StoreContents contents() {
    return contents;
  }

  /** Waits until the mirror is loaded, or throws {@link Denied}. */
  public ClusterMirror clusters() {
    return clusters.get();
  }

  /** Why the clusters could not be loaded; empty if nothing has failed. */
  public Optional<String> clustersFailure() {
    return clusters.failure();
  }

  public Optional<ClusterMirror> clustersIfLoaded() {
    return clusters.ifLoaded();
  }

  /** A number that changes whenever a mirror has something new to show. */
  public int version() {
    return clusters.ifLoaded().map(ClusterMirror::latest).hashCode();
  }

  /** The history of the store; {@link HistoryId#ANY} while a mirror still has another one. */
  public HistoryId history() {
    HistoryId ofStore = contents.history();
    HistoryId ofMirror =
        clusters.ifLoaded().map(mirror -> mirror.history().historyId()).orElse(ofStore);
    return ofMirror.equals(ofStore) ? ofStore : HistoryId.ANY;
  }

  private boolean isWantedWithin(Duration time) {
    return System.nanoTime() - wantedNanos < time.toNanos();
  }

  private void sample() {
    if (ticks++ % TICKS_UNWATCHED == 0 || isWantedWithin(WATCHED)) {
      monitor.sample();
    }
  }

  private void survey() {
    if (isWantedWithin(WATCHED) || (keepsMirrors && clusters.ifLoaded().isEmpty())) {
      StoreContents next = StoreContents.read(client);
      if (!next.history().equals(contents.history())) {
        authors = new Authors(client);
      }
      contents = next;
      if (!contents.clusters().isEmpty()) {
        var _ = clusters.load();
      }
    } else if (!keepsMirrors && !isWantedWithin(KEPT)) {
      clusters.drop();
    }
  }

  private void refreshClusters() {
    clusters.ifLoaded().ifPresent(ClusterMirror::refresh);
  }

  /** It rests as long as a batch took, which leaves room for pages and for the store's commits. */
  private void maintainHistory() {
    isIndexing = false; // It stays so after a failure.
    isIndexing = clusters.ifLoaded().map(mirror -> mirror.history().maintain()).orElse(false);
  }

  /** Runs {@code work} until this is closed, with a pause that depends on how long it took. */
  private void repeat(Runnable work, UnaryOperator<Duration> pause) {
    threads.execute(
        new Runnable() {
          @Override
          public void run() {
            long start = System.nanoTime();
            attempt(work);
            Duration next = pause.apply(Duration.ofNanos(System.nanoTime() - start));
            try {
              var _ = threads.schedule(this, next.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException closed) {
              LOG.debug("the console is closed");
            }
          }
        });
  }

  private static void attempt(Runnable work) {
    try {
      work.run();
    } catch (OrdinalException e) {
      LOG.debug("the store does not answer the console: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.warn("the console could not update its pages", e);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    clusters.drop();
    if (closesClient) {
      client.close();
    }
  }
}
