package dev.ordinal.manager.attempt;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

/** Decides when a task has overrun its {@link TaskLimits}, and how it ends then. */
public final class Overruns {
  public static final long NEVER = Long.MAX_VALUE;

  /** Agents use this timeout if a container has none. */
  private static final int STOP_TIMEOUT_SECONDS = 30;

  private Overruns() {}

  /** Returns how long a task may take to stop. Containers with dependencies stop one by one. */
  public static long stopMillis(List<ContainerDefinition> containers) {
    LongStream seconds =
        containers.stream()
            .mapToLong(
                each -> Objects.requireNonNullElse(each.stopTimeout(), STOP_TIMEOUT_SECONDS));
    boolean areOrdered =
        containers.stream()
            .anyMatch(each -> each.dependsOn() != null && !each.dependsOn().isEmpty());
    return Duration.ofSeconds(
            areOrdered ? seconds.sum() : seconds.max().orElse(STOP_TIMEOUT_SECONDS))
        .toMillis();
  }

  /**
   * Returns when a task has freed its capacity if it runs from {@code start} to its limit, and then
   * takes its whole stop timeout. Without a limit, that is {@link #NEVER}.
   */
  public static long endMillis(Moment start, TaskLimits limits, TaskDefinition definition) {
    Long seconds = limits.runSeconds();
    return seconds == null
        ? NEVER
        : start.millis()
            + Duration.ofSeconds(seconds).toMillis()
            + stopMillis(definition.containerDefinitions());
  }

  /** Returns when the task must be told to stop, in milliseconds since 1970, or {@link #NEVER}. */
  public static long runsUntilMillis(Task task) {
    Long seconds = task.limits().runSeconds();
    Moment started = task.progress().startedAt();
    return seconds == null || started == null || task.progress().isToStop()
        ? NEVER
        : started.millis() + Duration.ofSeconds(seconds).toMillis();
  }

  /** Returns the progress of a task that has run for too long. */
  public static Task.Progress timedOut(Task task, Moment now) {
    return task.progress()
        .toStop(
            "%s of %d s of run time".formatted(Task.OVER_LIMIT, task.limits().runSeconds()), now);
  }

  /**
   * Returns for how long the agent of a task must be absent before the task is given up, or {@link
   * #NEVER}. By then that agent has killed it.
   */
  public static long patienceMillis(Task task) {
    Long seconds = task.limits().lostAfterSeconds();
    return seconds == null || task.progress().isStopped()
        ? NEVER
        : TaskLimits.LOSS_DELAY.plusSeconds(seconds).toMillis();
  }

  /**
   * Returns the progress of a task that is given up with its instance. A task that was told to stop
   * keeps its first reason, so its containers name the fault too.
   */
  public static Task.Progress lost(Task task, String reason, Moment now) {
    List<TaskReport.OfContainer> containers =
        task.progress().containers().stream()
            .filter(each -> each.lastStatus() != TaskStatus.STOPPED)
            .map(each ->
                new TaskReport.OfContainer(
                    each.name(),
                    TaskStatus.STOPPED,
                    null,
                    MachineFault.INSTANCE.mark(reason),
                    List.of()))
            .toList();
    return task.progress()
        .toStop(reason, now)
        .after(new TaskReport(TaskStatus.STOPPED, null, containers), now);
  }

  /** Returns the progress of a task whose agent has been absent for too long. */
  public static Task.Progress cutOff(Task task, Moment now) {
    return lost(
        task,
        "%s for more than %d s".formatted(Task.CUT_OFF, task.limits().lostAfterSeconds()),
        now);
  }
}
