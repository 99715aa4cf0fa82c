package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Announcement;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.SchedulerFigures;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a scheduler on its own thread: after every change, and at least once a second, as the end of
 * a pause is no change. It also publishes the scheduler's figures ({@link SchedulerFigures}), by
 * which copies know of each other and divide the work ({@link Shares}).
 */
public final class ReconcileLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);
  private static final int PAUSE_SECONDS_MAX = 1;

  private final ClusterStore store;
  private final String name;
  private final @Nullable String cluster;
  private final BiConsumer<Catalog, Shares> pass;
  private final Announcement announcement;
  private final Semaphore changed = new Semaphore(1);
  private final ExecutorService thread;
  private Shares shares = Shares.ALL;

  /**
   * Begins.
   *
   * @param name of the scheduler, shared by its copies, and of the thread
   * @param cluster the only one that it works in; null: all
   */
  public ReconcileLoop(
      ClusterStore store, String name, @Nullable String cluster, BiConsumer<Catalog, Shares> pass) {
    this.store = store;
    this.name = name;
    this.cluster = cluster;
    this.pass = pass;
    this.announcement = store.announcement(name);
    this.thread = Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).factory());
    store.listen(changed::release);
    thread.execute(this::run);
  }

  private void run() {
    try {
      while (!thread.isShutdown()) {
        boolean _ = changed.tryAcquire(PAUSE_SECONDS_MAX, TimeUnit.SECONDS);
        int _ = changed.drainPermits();
        attempt("scheduler", name, this::reconcile);
      }
    } catch (InterruptedException closed) {
      // Nothing is left to do.
    }
  }

  private void reconcile() {
    SchedulerFigures figures = store.figures(name, cluster);
    attempt("figures of", name, () -> announcement.tell(figures, store.latest()));
    Catalog seen = store.latest();
    shares = shares.next(seen.copies(figures), announcement.name(), System.nanoTime());
    pass.accept(seen, shares);
  }

  /**
   * Runs a part of a pass. A failure is logged and does not affect other parts.
   *
   * @param what kind of thing it is about
   * @param name of that thing
   */
  public static void attempt(String what, String name, Runnable part) {
    try {
      part.run();
    } catch (RuntimeException failure) {
      if (!Thread.currentThread().isInterrupted()) { // Otherwise the loop is being closed.
        LOG.atWarn()
            .addKeyValue(what, name)
            .setCause(failure)
            .log("failed in this pass; the next one tries again");
      }
    }
  }

  /** Waits until the current pass has ended, unless that pass itself closes the loop. */
  @Override
  public void close() {
    thread.shutdownNow();
    try {
      boolean _ = thread.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
    announcement.close();
  }
}
