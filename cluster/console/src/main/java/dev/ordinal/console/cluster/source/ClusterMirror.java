package dev.ordinal.console.cluster.source;

import dev.ordinal.console.cluster.view.TaskEntry;
import dev.ordinal.console.past.HistoryIndex;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.EcsException;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One mirror of the clusters, their latest scene, and their past. */
public final class ClusterMirror implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMirror.class);

  /** The lists that pages are derived from lag by fewer changes, so a page has little to do. */
  private static final int UNPREPARED_MAX = 1_000;

  private final ClusterStore store;
  private final HistoryIndex<TaskEntry> history;

  /** Replaced after a reload, so that a scene which is being read meanwhile is dropped too. */
  private volatile PastScenes past;

  private final AtomicLong unprepared = new AtomicLong();
  private final LiveScene live;

  /**
   * Loads the clusters, or throws {@link EcsException}.
   *
   * @param store is closed by this class
   * @param historyBytes the limit of the history index
   */
  ClusterMirror(ClusterStore store, long historyBytes) {
    this.store = store;
    this.history = HistoryIndex.start(store.client(), store, TaskEntry.SUMMARIZER, historyBytes);
    this.past = new PastScenes(history);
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

  /** A mirror that was loaded anew may have another history, with the same order IDs. */
  private void note(Touched change) {
    live.note(change, store.latest());
    if (change.everything()) {
      past = new PastScenes(history);
    }
    unprepared.addAndGet(change.everything() ? UNPREPARED_MAX : change.tasks().size());
  }

  public ClusterStore store() {
    return store;
  }

  public HistoryIndex<TaskEntry> history() {
    return history;
  }

  public Scene latest() {
    return live.shown();
  }

  /** The scene at an order ID; empty: the latest. */
  public Scene at(OptionalLong order) {
    if (order.isEmpty()) {
      return latest();
    }
    long wanted = order.getAsLong();
    if (wanted > latest().catalog().order()) {
      catchUp(wanted);
    }
    PastScenes scenes = past; // Before the present, which a reload replaces first.
    Scene present = latest();
    return present.catalog().order() <= wanted ? present : scenes.at(wanted, present);
  }

  private void catchUp(long order) {
    if (store.awaitWatchers() < order) {
      Catalog _ = store.atLeast(order);
    }
    showPresent();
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
