package dev.ordinal.testkit;

import dev.ordinal.testkit.machine.Script;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * What a simulated task does. Its essential containers exit or fail as described here. The others
 * run until they are stopped, or exit with 0 if a container waits for their end.
 */
public final class TaskBehavior {

  private static final int TERMINATED = 143;

  private final Script script;

  private TaskBehavior(Script script) {
    this.script = script;
  }

  private static TaskBehavior of(Script.Fate fate) {
    return new TaskBehavior(
        new Script(
            fate, Duration.ZERO, Duration.ZERO, TERMINATED, Optional.empty(), Optional.empty()));
  }

  /** The task runs until it is stopped. This is the default. */
  public static TaskBehavior endless() {
    return of(new Script.Endless());
  }

  /** The task exits with 0 after it has run for {@code time}. */
  public static TaskBehavior exitsAfter(Duration time) {
    return exitsAfter(time, 0);
  }

  /** The task exits with {@code code} after it has run for {@code time}. */
  public static TaskBehavior exitsAfter(Duration time, int code) {
    return of(new Script.Exits(checked(time), code));
  }

  /** The task never runs, by its own fault, and stops with {@code reason}. */
  public static TaskBehavior failsToStart(String reason) {
    return of(new Script.FailsToStart(reason));
  }

  /** Returns the same for a task that is pending for {@code time}, as if it pulled an image. */
  public TaskBehavior startsIn(Duration time) {
    return new TaskBehavior(
        new Script(
            script.fate(),
            checked(time),
            script.stopTime(),
            script.stopCode(),
            script.healthyTime(),
            script.load()));
  }

  /**
   * Returns the same for a task that needs {@code time} to stop, and then exits with 143. It is
   * killed with 137 if its {@code stopTimeout} ends first, by default after 30 seconds.
   */
  public TaskBehavior stopsIn(Duration time) {
    return new TaskBehavior(
        new Script(
            script.fate(),
            script.startTime(),
            checked(time),
            script.stopCode(),
            script.healthyTime(),
            script.load()));
  }

  /** Returns the same for a task that answers the signal to stop with {@code code}, not 143. */
  public TaskBehavior stopsWith(int code) {
    return new TaskBehavior(
        new Script(
            script.fate(),
            script.startTime(),
            script.stopTime(),
            code,
            script.healthyTime(),
            script.load()));
  }

  /** Returns the same for a task whose health checks, if it has any, fail after {@code time}. */
  public TaskBehavior unhealthyAfter(Duration time) {
    return new TaskBehavior(
        new Script(
            script.fate(),
            script.startTime(),
            script.stopTime(),
            script.stopCode(),
            Optional.of(checked(time)),
            script.load()));
  }

  /**
   * Returns the same for a task that uses this many CPU units and MiB. Its agent asks at each
   * sample, and the suppliers must not wait. No idle time is skipped while such a task runs. The
   * use of other tasks is unknown.
   */
  public TaskBehavior uses(IntSupplier cpu, IntSupplier memory) {
    return new TaskBehavior(
        new Script(
            script.fate(),
            script.startTime(),
            script.stopTime(),
            script.stopCode(),
            script.healthyTime(),
            Optional.of(new Script.Load(cpu, memory))));
  }

  private static Duration checked(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("a task's time must be zero or more, not " + time);
    }
    return time;
  }

  Script script() {
    return script;
  }
}
