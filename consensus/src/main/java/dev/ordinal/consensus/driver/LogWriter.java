package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.log.LogStore;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes groups in order and reports them durable. The thread {@code consensus-log} writes them.
 * Only if consensus runs on an event loop ({@link StepLoop}) and the disk is fast does the
 * consensus thread write them itself. All methods are called on the consensus thread.
 */
final class LogWriter {
  /** Slower writes would block the other work of the consensus thread. */
  private static final long QUICK_NANOS_MAX = 2_000_000;

  /** The window of the moving average, so that one preempted write has little effect. */
  private static final int AVERAGED_WRITES = 8;

  private final LogStore log;
  private final Inbox inbox;
  private final Outbox outbox;
  private final @Nullable Executor consensusThread;
  private final Worker worker;

  /** The executor of all pending work. It changes only when nothing is pending. */
  private Executor executor;

  private long submitted;
  private volatile long done;
  private volatile long averageNanos;

  /**
   * {@code consensusThread} runs tasks on the consensus thread; null if that thread must not write.
   */
  LogWriter(
      LogStore log,
      Inbox inbox,
      Outbox outbox,
      @Nullable Executor consensusThread,
      Consumer<Throwable> failed) {
    this.outbox = outbox;
    this.log = log;
    this.inbox = inbox;
    this.consensusThread = consensusThread;
    this.worker = new Worker("consensus-log", failed);
    this.executor = worker;
  }

  void start() {
    worker.start();
  }

  void submit(Action.Persist persist) {
    chooseExecutor();
    boolean inline = Objects.equals(executor, consensusThread);
    execute(() -> {
      write(persist);
      if (inline) {
        outbox.release(persist.writeGroup()); // one step sooner than through the inbox
      }
      inbox.persisted(persist.writeGroup());
    });
  }

  /** Queues a {@link LogStore#syncMetadata}. To be called about once a second. */
  void syncMetadata() {
    chooseExecutor();
    execute(log::syncMetadata);
  }

  /** Whether a write is pending on the consensus thread. */
  boolean isWritingInline() {
    return done != submitted && Objects.equals(executor, consensusThread);
  }

  private void chooseExecutor() {
    if (done == submitted) {
      executor =
          consensusThread != null && averageNanos <= QUICK_NANOS_MAX ? consensusThread : worker;
    }
  }

  private void execute(Runnable work) {
    long number = ++submitted;
    executor.execute(() -> {
      work.run();
      done = number;
    });
  }

  private void write(Action.Persist persist) {
    long began = System.nanoTime();
    log.write(persist.writeGroup(), persist.changes());
    long before = averageNanos;
    averageNanos = before + (System.nanoTime() - began - before) / AVERAGED_WRITES;
  }

  void close() throws InterruptedException {
    worker.close();
  }
}
