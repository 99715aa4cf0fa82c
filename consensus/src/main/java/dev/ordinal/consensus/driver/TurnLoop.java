package dev.ordinal.consensus.driver;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns on the thread that receives from peers, see {@link PeerTransport#loop}: tasks among others
 * there. What a turn sends has its place in the queue before what it defers by {@link #execute}.
 */
final class TurnLoop implements Turns, Executor {
  /** Then sockets on the thread have the word. */
  private static final int TURNS_MAX = 16;

  /** How late the loop may notice that something is due. */
  private static final long SLACK_NANOS = 1_000_000;

  private final ScheduledExecutorService loop;
  private final Turn turn;
  private final Consumer<Throwable> failed;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** Wakes the loop when something is due; used on its thread. */
  private @Nullable Future<?> alarm;

  /** For what {@link #alarm} is set, by {@link System#nanoTime}. */
  private long alarmDue;

  /** The ID of the thread while it is inside a task of ours; else 0. */
  private volatile long insideOf;

  TurnLoop(ScheduledExecutorService loop, Turn turn, Consumer<Throwable> failed) {
    this.loop = loop;
    this.turn = turn;
    this.failed = failed;
  }

  @Override
  public void start() {
    wake();
  }

  @Override
  public void wake() {
    if (!turn.isOver() && scheduled.compareAndSet(false, true)) {
      if (Thread.currentThread().threadId() == insideOf) {
        afterOthers(this::run);
      } else {
        execute(this::run);
      }
    }
  }

  /**
   * As a timer that is due at once: an event loop reads its sockets before it looks for those, but
   * goes on with plain tasks as long as there are any.
   */
  private void afterOthers(Runnable task) {
    Future<?> _ = schedule(() -> guarded(task), 0);
  }

  /** Null if the transport has ended: nothing more can come or go. */
  private @Nullable Future<?> schedule(Runnable task, long nanos) {
    try {
      return loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      return null;
    }
  }

  private void run() {
    scheduled.set(false);
    int turns = 0;
    while (turns < TURNS_MAX && turn.take()) {
      turns++;
    }
    if (turn.isIdle()) {
      execute(this::setAlarm); // after what the turns have sent
    } else {
      wake();
    }
  }

  /**
   * The alarm is late on purpose: while there is work, turns come before it, notice what is due,
   * and move it on. That saves a wake-up.
   */
  private void setAlarm() {
    long nanosUntilDue = turn.nanosUntilDue();
    long due = System.nanoTime() + nanosUntilDue;
    if (alarm != null && Math.abs(due - alarmDue) < SLACK_NANOS / 4) {
      return;
    }
    if (alarm != null) {
      alarm.cancel(false);
    }
    alarmDue = due;
    alarm = schedule(this::ring, nanosUntilDue + SLACK_NANOS);
  }

  private void ring() {
    alarm = null;
    wake();
  }

  /** Runs {@code task} on the thread, after what waits there. */
  @Override
  public void execute(Runnable task) {
    try {
      loop.execute(() -> guarded(task));
    } catch (RejectedExecutionException e) {
      // the transport has ended: nothing more can come or go
    }
  }

  private void guarded(Runnable task) {
    insideOf = Thread.currentThread().threadId();
    try {
      task.run();
    } catch (RuntimeException | Error failure) {
      failed.accept(failure);
    } finally {
      insideOf = 0;
    }
  }

  @Override
  public void close() throws InterruptedException {
    try {
      loop.submit(() -> {}).get(); // the last turn has ended
      loop.submit(() -> {}).get(); // and what it deferred
    } catch (RejectedExecutionException e) {
      // it has ended before
    } catch (ExecutionException e) {
      throw new IllegalStateException("an empty task failed", e);
    }
  }
}
