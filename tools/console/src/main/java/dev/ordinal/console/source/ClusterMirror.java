package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.access.Denied;
import dev.ordinal.manager.catalog.ClusterStore;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** One mirror of the clusters, their latest scene, and a few past ones. */
public final class ClusterMirror implements AutoCloseable {
  private static final int PAST_MAX = 6;
  private static final int READERS_MAX = 4;

  /** The lists that pages are derived from are at most this old, so a page has little to do. */
  private static final Duration PREPARED_EVERY = Duration.ofSeconds(10);

  private final ClusterStore store;
  private final Cache<Long, Scene> past =
      Caffeine.newBuilder()
          .maximumSize(PAST_MAX)
          .scheduler(Scheduler.systemScheduler())
          .expireAfterAccess(Duration.ofMinutes(2))
          .build();

  /** Bounds the memory of past scenes in the making, and the requests that wait for them. */
  private final Semaphore readingPast = new Semaphore(READERS_MAX);

  private final AtomicBoolean changed = new AtomicBoolean();
  private final AtomicReference<Scene> latest;
  private volatile long preparedNanos = System.nanoTime();

  /** Loads the clusters, or throws {@link EcsException}. */
  ClusterMirror(OrdinalClient client) {
    this.store = new ClusterStore(client);
    try {
      store.listen(() -> changed.set(true));
      this.latest = new AtomicReference<>(new Scene(store.currentAtStart()));
      latest().prepare();
    } catch (RuntimeException failure) {
      store.close();
      throw failure;
    }
  }

  public ClusterStore store() {
    return store;
  }

  public Scene latest() {
    return Objects.requireNonNull(latest.get());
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
    return near.movedTo(store.at(order, near.catalog()));
  }

  /** Moves on to the present, if anything has changed. */
  void refresh() {
    if (changed.getAndSet(false)) {
      showPresent();
    }
    if (System.nanoTime() - preparedNanos > PREPARED_EVERY.toNanos()) {
      latest().prepare();
      preparedNanos = System.nanoTime();
    }
  }

  /** Makes the mirror's state visible at once, with all changes through {@link #store}. */
  public void showPresent() {
    publish(latest().movedTo(store.latest()));
  }

  private void publish(Scene next) {
    latest.updateAndGet(last -> last.catalog().order() > next.catalog().order() ? last : next);
  }

  @Override
  public void close() {
    store.close();
  }
}
