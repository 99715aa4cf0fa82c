package dev.ordinal.console.source;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client and the monitor of a console, and the threads that keep its sources current. While
 * nobody looks, it samples the replicas less often.
 */
public final class Sources implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sources.class);

  /** Each tick calls every replica, and makes every page draw again. */
  public static final Duration TICK = Duration.ofSeconds(2);

  /** How often the console asks for the latest order ID, which makes live pages read again. */
  private static final Duration SURVEY = Duration.ofMillis(500);

  private static final int TICKS_UNWATCHED = 15;

  /** A viewer counts as present this long after a request. */
  private static final Duration WATCHED = Duration.ofSeconds(10);

  /** Local copies are dropped this long after the last request. */
  private static final Duration KEPT = Duration.ofMinutes(10);

  /** Without it, a busy store would send each mirror a thousand messages a second. */
  private static final Duration MIRROR_DELAY = Duration.ofMillis(250);

  private final OrdinalClient client;
  private final boolean closesClient;
  private final StoreMonitor monitor;
  private final List<Runnable> surveys = new CopyOnWriteArrayList<>();
  private final List<Runnable> closers = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          5, Thread.ofPlatform().daemon().name("console-", 1).factory());
  private volatile StoreContents contents = StoreContents.UNKNOWN;

  /** Replaced for a new history, which may use the same order IDs for other transactions. */
  private volatile Authors authors;

  private volatile long wantedNanos = System.nanoTime() - KEPT.toNanos();
  private long ticks;

  /**
   * @param shared the client of other programs in this process; empty: it has its own
   */
  public Sources(List<String> store, Optional<OrdinalClient> shared) {
    this.client = shared.orElseGet(() -> connect(store));
    this.closesClient = shared.isEmpty();
    this.monitor = new StoreMonitor(client, store);
    this.authors = new Authors(client);
    repeat(this::sample, _ -> TICK);
    surveys.add(this::survey);
    repeat(this::survey, _ -> SURVEY);
  }

  private static OrdinalClient connect(List<String> store) {
    return OrdinalClient.builder(store).name("console").mirrorDelay(MIRROR_DELAY).build();
  }

  /** Notes that a viewer is present. The first one waits until the contents are known. */
  public void wanted() {
    boolean wasWatched = isWatched();
    wantedNanos = System.nanoTime();
    if (!wasWatched && monitor.last().isAnswered()) {
      surveys.forEach(Sources::attempt);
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

  /** Whether the last sample found one. Without it, a call to the leader would only time out. */
  public boolean hasLeader() {
    return monitor.last().leader().isPresent();
  }

  public Authors authors() {
    return authors;
  }

  public StoreContents contents() {
    return contents;
  }

  /** Whether a viewer is present. */
  public boolean isWatched() {
    return isWantedWithin(WATCHED);
  }

  /** Whether nobody has looked for so long that local copies should be dropped. */
  public boolean isAbandoned() {
    return !isWantedWithin(KEPT);
  }

  /** Runs {@code survey} at each tick, and before the answer to a viewer who is the first. */
  public void addSurvey(Runnable survey) {
    surveys.add(survey);
    repeat(survey, _ -> TICK);
  }

  /** Runs {@code closer} when this is closed, while the client is still open. */
  public void onClose(Runnable closer) {
    closers.add(closer);
  }

  private boolean isWantedWithin(Duration time) {
    return System.nanoTime() - wantedNanos < time.toNanos();
  }

  private void sample() {
    if (ticks++ % TICKS_UNWATCHED == 0 || isWatched()) {
      monitor.sample();
    }
  }

  private void survey() {
    if (isWatched()) {
      StoreContents next = StoreContents.read(client);
      if (!next.history().equals(contents.history())) {
        authors = new Authors(client);
      }
      contents = next;
    }
  }

  /** Runs {@code work} until this is closed, with a pause that depends on how long it took. */
  public void repeat(Runnable work, UnaryOperator<Duration> pause) {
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
    closers.forEach(Runnable::run);
    if (closesClient) {
      client.close();
    }
  }
}
