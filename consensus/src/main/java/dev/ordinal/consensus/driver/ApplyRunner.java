package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Image;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes decided entries to the state machine once they are durable here, so the state on disk is
 * never ahead of the log. Delaying explicit flushes would not be enough, because RocksDB also
 * flushes when its memtables are full.
 *
 * <p>A dedicated thread applies entries. If it is idle, a small entry is applied on the driver's
 * thread instead, which is faster than waking it. All methods run on the driver's thread.
 */
final class ApplyRunner {
  private static final int SMALL_BYTES_MAX = 1_024;

  private final Applier applier;
  private final Inbox inbox;
  private final @Nullable Executor driver;
  private final Worker worker;
  private final ArrayDeque<Action.Apply> held = new ArrayDeque<>();
  private long durable;
  private long handed;

  /**
   * An entry to apply on this thread: when the step ends, or after the write if no caller waits.
   */
  private Action.@Nullable Apply small;

  private volatile long applied;

  /**
   * @param image supplies the applied slot and the last durable group
   * @param driver runs tasks on the driver's thread; null if entries must not be applied there
   */
  ApplyRunner(
      Applier applier,
      Inbox inbox,
      Image image,
      @Nullable Executor driver,
      Consumer<Throwable> failed) {
    this.applier = applier;
    this.inbox = inbox;
    this.driver = driver;
    this.worker = new Worker("consensus-apply", failed);
    this.durable = image.group();
    this.handed = image.decided();
    this.applied = image.decided();
  }

  void start() {
    worker.start();
  }

  /** Queues an entry behind all earlier ones that still wait for their write. */
  void give(Action.Apply apply) {
    if (held.isEmpty() && apply.after() <= durable) {
      hand(apply);
    } else {
      held.addLast(apply);
    }
  }

  /** {@code group} is durable, and all before it. */
  void release(long group) {
    durable = group;
    while (!held.isEmpty() && held.getFirst().after() <= group) {
      hand(held.removeFirst());
    }
  }

  /** The number of slots that are ready but not yet applied. */
  long slotsBehind() {
    return handed - applied;
  }

  private void hand(Action.Apply apply) {
    boolean alone = slotsBehind() == 0;
    handed = apply.logged().slot();
    if (alone && driver != null && apply.logged().entry().payload().length() <= SMALL_BYTES_MAX) {
      small = apply;
      return;
    }
    Action.Apply before = small;
    if (before != null) {
      small = null;
      worker.execute(() -> run(before));
    }
    worker.execute(() -> run(apply));
  }

  /**
   * Ends a step. An entry that callers wait for is applied at once. Any other is applied after the
   * write and the messages that the write releases.
   *
   * @param writing whether the driver's thread is about to write to the log
   */
  void stepEnded(boolean writing) {
    if (small != null && driver != null) {
      if (!small.tickets().isEmpty()) {
        runSmall();
      } else if (!writing) {
        driver.execute(this::runSmall);
      }
    }
  }

  private void runSmall() {
    Action.Apply apply = small;
    if (apply != null) {
      small = null;
      run(apply);
    }
  }

  private void run(Action.Apply apply) {
    applier.apply(apply.logged(), apply.tickets());
    inbox.applied(apply.logged().slot());
    applied = apply.logged().slot(); // from now on another thread may apply the next one
  }

  /** Called after the last step. */
  void close() throws InterruptedException {
    runSmall();
    worker.close();
  }
}
