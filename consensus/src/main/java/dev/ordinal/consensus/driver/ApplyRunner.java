package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.RecoveredState;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes decided entries to the state machine once they are durable here, so the state on disk is
 * never ahead of the log. Delaying explicit flushes would not be enough, because RocksDB also
 * flushes when its memtables are full.
 *
 * <p>The thread {@code consensus-apply} applies entries. There is one exception, if consensus runs
 * on an event loop ({@link StepLoop}; the server's {@code --threads peer_fused}): while the apply
 * thread is idle, the consensus thread applies small, quick entries itself, which is faster than
 * waking it. All methods are called on the consensus thread.
 */
final class ApplyRunner {
  /** The most that the consensus thread applies in one go. */
  private static final Quota SMALL = new Quota(8, 16 << 10);

  private final Applier applier;
  private final Inbox inbox;
  private final @Nullable Executor consensusThread;
  private final Worker worker;
  private final ArrayDeque<Action.Apply> held = new ArrayDeque<>();
  private long durable;
  private long dispatched;

  /** Entries to apply on the consensus thread, when the step has ended. */
  private final ArrayDeque<Action.Apply> small = new ArrayDeque<>();

  private long smallBytes;

  private volatile long applied;

  /**
   * @param recovered supplies the applied slot and the last durable group
   * @param consensusThread runs tasks on the consensus thread; null if entries must not be applied
   *     there
   */
  ApplyRunner(
      Applier applier,
      Inbox inbox,
      RecoveredState recovered,
      @Nullable Executor consensusThread,
      Consumer<Throwable> failed) {
    this.applier = applier;
    this.inbox = inbox;
    this.consensusThread = consensusThread;
    this.worker = new Worker("consensus-apply", failed);
    this.durable = recovered.writeGroup();
    this.dispatched = recovered.decided();
    this.applied = recovered.decided();
  }

  void start() {
    worker.start();
  }

  /** Queues an entry behind all earlier ones that still wait for their write. */
  void submit(Action.Apply apply) {
    applier.decided(apply.logged(), apply.tickets());
    if (held.isEmpty() && apply.after() <= durable) {
      dispatch(apply);
    } else {
      held.addLast(apply);
    }
  }

  /** {@code group} is durable, and all before it. */
  void release(long group) {
    durable = group;
    while (!held.isEmpty() && held.getFirst().after() <= group) {
      dispatch(held.removeFirst());
    }
  }

  Thread thread() {
    return worker.thread();
  }

  /** The number of slots that are ready but not yet applied. */
  long slotsBehind() {
    return dispatched - applied;
  }

  private void dispatch(Action.Apply apply) {
    boolean workerIsIdle = slotsBehind() == small.size();
    dispatched = apply.logged().slot();
    small.addLast(apply);
    smallBytes += apply.logged().entry().plainLength();
    if (consensusThread == null || !workerIsIdle || !SMALL.admit(small.size(), smallBytes)) {
      passToWorker();
    }
  }

  private void passToWorker() {
    while (!small.isEmpty()) {
      Action.Apply apply = small.removeFirst();
      worker.execute(() -> {
        applier.apply(apply.logged(), apply.tickets());
        report(apply);
      });
    }
    smallBytes = 0;
  }

  /**
   * Ends a step. An entry that callers wait for is applied at once, and any other after the step's
   * messages have left.
   */
  void stepEnded() {
    if (!small.isEmpty() && consensusThread != null) {
      if (small.getLast().tickets().isEmpty()) {
        consensusThread.execute(this::runSmall);
      } else {
        runSmall();
      }
    }
  }

  private void runSmall() {
    while (!small.isEmpty()
        && applier.applyIfQuick(small.getFirst().logged(), small.getFirst().tickets())) {
      report(small.removeFirst());
    }
    passToWorker();
  }

  private void report(Action.Apply apply) {
    inbox.applied(apply.logged().slot());
    applied = apply.logged().slot(); // from now on another thread may apply the next one
  }

  /** Called after the last step. */
  void close() throws InterruptedException {
    runSmall();
    worker.close();
  }
}
