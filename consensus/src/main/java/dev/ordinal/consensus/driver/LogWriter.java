package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.log.LogStore;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes groups in their order and reports them durable: on the thread of the driver if that allows
 * it and the disk is quick, otherwise on a thread of its own. All methods belong to the thread of
 * the driver.
 */
final class LogWriter {
  /** A slower disk must not hold up what else the thread of the driver does. */
  private static final long QUICK_NANOS_MAX = 2_000_000;

  /** The average forgets a write in about so many: one that lost its processor changes little. */
  private static final int AVERAGED_WRITES = 8;

  private final LogStore log;
  private final Inbox inbox;
  private final Outbox outbox;
  private final @Nullable Executor driver;
  private final Worker worker;

  /** Where everything is done that is not done yet. */
  private Executor place;

  private long given;
  private volatile long done;
  private volatile long averageNanos;

  /** {@code driver} runs tasks on the thread of the driver; null: that must not write. */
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
        outbox.release(persist.group()); // a turn earlier than the report would
      }
      inbox.persisted(persist.group());
    });
  }

  /** To be called about once a second. */
  void second() {
    choosePlace();
    execute(log::settle);
  }

  /** Whether the thread of the driver has a write before it. */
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
