package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.log.LogStore;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes groups in order and reports them durable. It writes on the driver's thread if that is
 * allowed and the disk is fast, and otherwise on a dedicated thread. All methods run on the
 * driver's thread.
 */
final class LogWriter {
  /** Slower writes would block the other work of the driver's thread. */
  private static final long QUICK_NANOS_MAX = 2_000_000;

  /** The window of the moving average, so that one preempted write has little effect. */
  private static final int AVERAGED_WRITES = 8;

  private final LogStore log;
  private final Inbox inbox;
  private final Outbox outbox;
  private final @Nullable Executor driver;
  private final Worker worker;

  /** The executor of all pending work. It changes only when nothing is pending. */
  private Executor place;

  private long given;
  private volatile long done;
  private volatile long averageNanos;

  /** {@code driver} runs tasks on the driver's thread; null if that thread must not write. */
  LogWriter(
      LogStore log,
      Inbox inbox,
      Outbox outbox,
      @Nullable Executor driver,
      Consumer<Throwable> failed) {
    this.outbox = outbox;
    this.log = log;
    this.inbox = inbox;
    this.driver = driver;
    this.worker = new Worker("consensus-log", failed);
    this.place = worker;
  }

  void start() {
    worker.start();
  }

  void give(Action.Persist persist) {
    choosePlace();
    boolean here = Objects.equals(place, driver);
    execute(() -> {
      write(persist);
      if (here) {
        outbox.release(persist.group()); // one step sooner than through the inbox
      }
      inbox.persisted(persist.group());
    });
  }

  /** To be called about once a second. */
  void second() {
    choosePlace();
    execute(log::settle);
  }

  /** Whether a write is pending on the driver's thread. */
  boolean isWritingHere() {
    return done != given && Objects.equals(place, driver);
  }

  private void choosePlace() {
    if (done == given) {
      place = driver != null && averageNanos <= QUICK_NANOS_MAX ? driver : worker;
    }
  }

  private void execute(Runnable work) {
    long number = ++given;
    place.execute(() -> {
      work.run();
      done = number;
    });
  }

  private void write(Action.Persist persist) {
    long began = System.nanoTime();
    log.write(persist.group(), persist.changes());
    long before = averageNanos;
    averageNanos = before + (System.nanoTime() - began - before) / AVERAGED_WRITES;
  }

  void close() throws InterruptedException {
    worker.close();
  }
}
