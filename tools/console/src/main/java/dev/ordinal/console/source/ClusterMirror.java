package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.console.access.Denied;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import java.time.Duration;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One mirror of the clusters, their latest scene, and a few past ones. */
public final class ClusterMirror implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMirror.class);
  private static final int PAST_MAX = 6;
  private static final int READERS_MAX = 4;

  /** The lists that pages are derived from lag by fewer changes, so a page has little to do. */
  private static final int UNPREPARED_MAX = 1_000;

  private final ClusterStore store;
  private final Cache<Long, Scene> past =
      Caffeine.newBuilder()
          .maximumSize(PAST_MAX)
          .scheduler(Scheduler.systemScheduler())
          .expireAfterAccess(Duration.ofMinutes(30))
          .build();

  /** Bounds the memory of past scenes in the making, and the requests that wait for them. */
  private final Semaphore readingPast = new Semaphore(READERS_MAX);

  private final AtomicBoolean changed = new AtomicBoolean();
  private final AtomicLong unprepared = new AtomicLong();
  private volatile Scene latest;

  /** Loads the clusters, or throws {@link EcsException}. */
  ClusterMirror(OrdinalClient client) {
    this.store = new ClusterStore(client);
    try {
      store.watch(this::note);
      this.latest = new Scene(store.currentAtStart());
    } catch (RuntimeException failure) {
      store.close();
      throw failure;
    }
    prepare();
  }

  /** A mirror that was loaded anew may have another history, with the same order IDs. */
  private void note(Touched change) {
    if (change.everything()) {
      past.invalidateAll();
    }
    unprepared.addAndGet(change.everything() ? UNPREPARED_MAX : change.tasks().size());
    changed.set(true);
  }

  public ClusterStore store() {
    return store;
  }

  public Scene latest() {
    return latest;
  }

  /** The scene at an order ID; empty: the latest. */
  public Scene at(OptionalLong order) {
    if (order.isEmpty()) {
      return latest();
    }
    Scene known = past.getIfPresent(order.getAsLong());
    if (known != null) {
      return known;
    }
    if (!readingPast.tryAcquire()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "The console is busy reading other moments.");
    }
    try {
      return past.get(order.getAsLong(), this::read);
    } finally {
      readingPast.release();
    }
  }

  private Scene read(long order) {
    Scene near =
        Stream.concat(Stream.of(latest()), past.asMap().values().stream())
            .min(Comparator.comparingLong(scene -> Math.abs(scene.catalog().order() - order)))
            .orElseThrow();
    try {
      return near.movedTo(store.at(order, near.catalog()));
    } catch (OrdinalException e) {
      if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE || near.catalog().order() >= order) {
        throw e;
      }
      // The store may have dropped only the records between the two moments.
      return near.movedTo(store.at(order));
    }
  }

  /** Moves on to the present, if anything has changed. */
  void refresh() {
    if (changed.getAndSet(false)) {
      showPresent();
    }
    if (unprepared.get() >= UNPREPARED_MAX) {
      prepare();
    }
  }

  private void prepare() {
    unprepared.set(0);
    try {
      latest.prepare();
    } catch (RuntimeException malformed) {
      LOG.debug("a list cannot be prepared; its page will report that", malformed);
    }
  }

  /** Makes the mirror's state visible at once, with all changes through {@link #store}. */
  public synchronized void showPresent() {
    latest = latest.movedTo(store.latest());
  }

  @Override
  public void close() {
    store.close();
  }
}
