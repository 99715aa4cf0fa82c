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
 * Runs steps as tasks on the transport's event loop ({@link PeerTransport#loop}). The sends of a
 * step are queued before the work that it defers with {@link #execute}.
 */
final class StepLoop implements StepRunner, Executor {
  /** After this many steps, the loop gets to serve its sockets. */
  private static final int STEPS_MAX = 16;

  /** How late the loop may notice that something is due. */
  private static final long SLACK_NANOS = 1_000_000;

  private final ScheduledExecutorService loop;
  private final Step step;
  private final Consumer<Throwable> failed;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** The timer for the next deadline; used only on the loop's thread. */
  private @Nullable Future<?> alarm;

  /** The deadline of {@link #alarm}, by {@link System#nanoTime}. */
  private long alarmDue;

  /** The ID of the loop's thread while it runs one of this class's tasks; else 0. */
  private volatile long insideOf;

  StepLoop(ScheduledExecutorService loop, Step step, Consumer<Throwable> failed) {
    this.loop = loop;
    this.step = step;
    this.failed = failed;
  }

  @Override
  public void start() {
    wake();
  }

  @Override
  public void wake() {
    if (!step.isOver() && scheduled.compareAndSet(false, true)) {
      if (Thread.currentThread().threadId() == insideOf) {
        afterOthers(this::run);
      } else {
        execute(this::run);
      }
    }
  }

  /**
   * Schedules {@code task} as a timer without delay. An event loop reads its sockets before it runs
   * timers, whereas plain tasks could starve the sockets.
   */
  private void afterOthers(Runnable task) {
    Future<?> _ = schedule(() -> guarded(task), 0);
  }

  /** Returns null if the transport is closed. */
  private @Nullable Future<?> schedule(Runnable task, long nanos) {
    try {
      return loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      return null;
    }
  }

  private void run() {
    scheduled.set(false);
    int steps = 0;
    while (steps < STEPS_MAX && step.take()) {
      steps++;
    }
    if (step.isIdle()) {
      execute(this::setAlarm); // after the sends of these steps
    } else {
      wake();
    }
  }

  /**
   * The timer is late on purpose. Under load a step runs first, handles the deadline and moves the
   * timer, which saves a wake-up.
   */
  private void setAlarm() {
    long nanosUntilDue = step.nanosUntilDue();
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

  /** Runs {@code task} on the loop, after the tasks queued there. */
  @Override
  public void execute(Runnable task) {
    try {
      loop.execute(() -> guarded(task));
    } catch (RejectedExecutionException e) {
      // The transport is closed.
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
      loop.submit(() -> {}).get(); // the last step has ended
      loop.submit(() -> {}).get(); // and what it deferred
    } catch (RejectedExecutionException e) {
      // The transport was closed earlier.
    } catch (ExecutionException e) {
      throw new IllegalStateException("an empty task failed", e);
    }
  }
}
