package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.console.access.Denied;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CatalogMove;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import java.time.Duration;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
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

  /** Replaced after a reload, so that a scene which is being read meanwhile is dropped too. */
  private volatile Cache<Long, Scene> past = newCache();

  /** Bounds the memory of past scenes in the making, and the requests that wait for them. */
  private final Semaphore readingPast = new Semaphore(READERS_MAX);

  private final AtomicLong unprepared = new AtomicLong();
  private final LiveScene live;

  /** Loads the clusters, or throws {@link EcsException}. */
  ClusterMirror(OrdinalClient client) {
    this.store = new ClusterStore(client);
    this.live = new LiveScene(store.latest());
    try {
      store.watch(this::note);
      Catalog _ = store.currentAtStart();
      showPresent();
    } catch (RuntimeException failure) {
      store.close();
      throw failure;
    }
    prepare();
  }

  private static Cache<Long, Scene> newCache() {
    return Caffeine.newBuilder()
        .maximumSize(PAST_MAX)
        .scheduler(Scheduler.systemScheduler())
        .expireAfterAccess(Duration.ofMinutes(30))
        .build();
  }

  /** A mirror that was loaded anew may have another history, with the same order IDs. */
  private void note(Touched change) {
    live.note(change, store.latest());
    if (change.everything()) {
      past = newCache();
    }
    unprepared.addAndGet(change.everything() ? UNPREPARED_MAX : change.tasks().size());
  }

  public ClusterStore store() {
    return store;
  }

  public Scene latest() {
    return live.shown();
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
    if (order > latest().catalog().order()) {
      catchUp(order);
    }
    Scene present = latest();
    if (present.catalog().order() <= order) {
      return present;
    }
    Scene near =
        Stream.concat(Stream.of(present), past.asMap().values().stream())
            .min(Comparator.comparingLong(scene -> Math.abs(scene.catalog().order() - order)))
            .orElseThrow();
    try {
      return move(near, order);
    } catch (OrdinalException e) {
      if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE || near.catalog().order() >= order) {
        throw e;
      }
      // The store may have dropped only the records between the two moments.
      return move(present, order);
    }
  }

  private void catchUp(long order) {
    if (store.awaitWatchers() < order) {
      Catalog _ = store.atLeast(order);
    }
    showPresent();
  }

  private Scene move(Scene near, long order) {
    CatalogMove move = store.move(near.catalog(), order);
    return move.touched().everything()
        ? new Scene(move.catalog())
        : near.movedTo(move.catalog(), move.touched().tasks());
  }

  /** Moves on to the present, if anything has changed. */
  void refresh() {
    live.advance();
    if (unprepared.get() >= UNPREPARED_MAX) {
      prepare();
    }
  }

  private void prepare() {
    unprepared.set(0);
    Scene scene = latest();
    attempt(() ->
        scene
            .catalog()
            .clusters()
            .forEach(each -> attempt(() -> scene.prepare(each.clusterName()))));
  }

  private static void attempt(Runnable preparation) {
    try {
      preparation.run();
    } catch (RuntimeException malformed) {
      LOG.debug("a list cannot be prepared; its page will report that", malformed);
    }
  }

  /** Makes the mirror's state visible at once, with all changes through {@link #store}. */
  public void showPresent() {
    long _ = store.awaitWatchers();
    live.advance();
  }

  @Override
  public void close() {
    store.close();
  }
}
