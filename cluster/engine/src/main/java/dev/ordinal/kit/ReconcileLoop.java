package dev.ordinal.kit;

import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.catalog.Announcement;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.SchedulerFigures;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a scheduler on its own thread, and tells it what has changed. It also publishes the
 * scheduler's figures ({@link SchedulerFigures}), by which copies know of each other and divide the
 * work ({@link Shares}).
 *
 * <p>An exception, checked or not, fails one pass, and the next one tries again. An {@link Error}
 * ends the loop: the scheduler is then no longer listed, and its other copies take its work.
 */
public final class ReconcileLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);

  /** Changes gather for this long between two passes. */
  private static final Duration PAUSE_MIN = Duration.ofMillis(10);

  /** The figures are checked at least this often. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

  /** If more transactions wait for the next pass, it reconciles everything instead. */
  private static final int CHANGES_MAX = 10_000;

  private final ClusterStore store;
  private final String name;
  private final @Nullable String cluster;
  private final WorkQueue work;
  private final Announcement announcement;
  private final Host host;
  private final Mailbox<Touched> changes;
  private final AtomicBoolean hasMissedChanges = new AtomicBoolean(true);
  private final Host.Worker thread;
  private volatile boolean isClosed;
  private SortedSet<String> lastCopies = Collections.emptySortedSet();

  /** The order ID at which {@link #lastCopies} were read. */
  private long copiesOrder = -1;

  /**
   * Begins to reconcile the items that changes affect.
   *
   * @param name of the scheduler, shared by its copies, and of the thread
   * @param cluster the only one that it works in; null: all
   */
  public ReconcileLoop(
      ClusterStore store, String name, @Nullable String cluster, Reconciler reconciler) {
    this.store = store;
    this.host = store.host();
    this.changes = new Mailbox<>(host, CHANGES_MAX);
    this.name = name;
    this.cluster = cluster;
    this.work =
        new WorkQueue(
            new PausableReconciler(name, reconciler),
            store::latest,
            new WorkQueue.Clocks(host::nanoTime, host::processorNanos));
    this.announcement = store.announcement(name);
    store.watch(change -> {
      if (!changes.offer(change)) {
        hasMissedChanges.set(true);
      }
    });
    this.thread = host.start(name, Thread.ofPlatform().factory(), this::run);
  }

  /**
   * The same for a scheduler that looks at everything in each pass. It runs after every change, and
   * once a second, as the end of a pause is no change.
   */
  public ReconcileLoop(
      ClusterStore store, String name, @Nullable String cluster, BiConsumer<Catalog, Shares> pass) {
    this(store, name, cluster, new Whole(new Name(Objects.toString(cluster, ""), name), pass));
  }

  /** One item, which every change affects. */
  private record Whole(Name only, BiConsumer<Catalog, Shares> pass) implements Reconciler {
    @Override
    public List<Name> all(Catalog seen) {
      return List.of(only);
    }

    @Override
    public List<Name> affected(Catalog seen, Touched change) {
      return List.of(only);
    }

    @Override
    public Revisit reconcile(Catalog seen, Name item, Shares shares) {
      pass.accept(seen, shares);
      return Revisit.SOON;
    }

    @Override
    public Duration pauseMax() {
      return Duration.ofSeconds(1);
    }
  }

  private void run() {
    try {
      while (!isClosed) {
        pause(pass(changes.drain()) ? PAUSE_MIN : PAUSE_MAX);
      }
    } finally {
      if (!isClosed) {
        withdraw();
        LOG.atError().addKeyValue("scheduler", name).log("ended unexpectedly; start it again");
      }
    }
  }

  private void withdraw() {
    store.queueHeads().withdraw(name);
    announcement.close();
  }

  /** Waits for {@code least}, and then until work is due. */
  private void pause(Duration least) {
    if (Thread.interrupted() && !isClosed) {
      LOG.atWarn()
          .addKeyValue("scheduler", name)
          .log("a pass was interrupted; only close() ends the scheduler");
    }
    try {
      if (!isClosed) {
        host.sleep(least);
        long pause = Math.min(work.leftNanos(), PAUSE_MAX.minus(PAUSE_MIN).toNanos());
        boolean _ = changes.await(Duration.ofNanos(pause));
      }
    } catch (InterruptedException perhapsClosed) {
      // The loop checks whether it is closed.
    }
  }

  /** Returns false if the pass has failed; the next one then reconciles everything. */
  private boolean pass(List<Touched> taken) {
    SchedulerFigures figures = store.figures(name, cluster);
    attempt("figures of", name, () -> announcement.tell(figures, store.latest()));
    try {
      if (hasMissedChanges.getAndSet(false)) {
        work.addAll();
      }
      work.add(taken);
      Catalog seen = store.latest();
      SortedSet<String> copies =
          taken.isEmpty() && seen.order() == copiesOrder ? lastCopies : seen.copies(figures);
      copiesOrder = seen.order();
      if (!copies.equals(lastCopies)) {
        lastCopies = copies;
        work.addUnsettled();
      }
      work.pass(shares -> shares.next(copies, announcement.name(), host.nanoTime()));
      return true;
    } catch (Exception failure) {
      hasMissedChanges.set(true);
      failed("scheduler", name, failure);
      return false;
    }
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
    } catch (Exception failure) {
      failed(what, name, failure);
    }
  }

  static void failed(String what, String name, Exception failure) {
    if (!Thread.currentThread().isInterrupted()) { // Otherwise the interrupt is the cause.
      LOG.atWarn()
          .addKeyValue(what, name)
          .setCause(failure)
          .log("failed in this pass; the next one tries again");
    }
  }

  /** Waits until the current pass has ended, unless that pass itself closes the loop. */
  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    try {
      host.await(thread.ended());
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
    withdraw();
  }
}
