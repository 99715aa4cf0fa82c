package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Interprets an agent's reports with the help of the task's definition, which says which containers
 * are essential and which have a health check.
 */
@Internal
public record ReportReading(TaskDefinition definition) {
  private static final String FAILED_TO_START = "Task failed to start";

  /** The reason of a task whose containers its restarted agent did not find. */
  public static final String LOST = "Task was lost by its agent";

  /**
   * The reason of a task that has stopped with its machine or its agent. It begins like that of a
   * lost task, because the task is not to blame.
   */
  public static final String SHUT_DOWN = Task.CUT_OFF + " by a shutdown";

  /** Returns the progress of a task after {@code report}. */
  public Task.Progress after(Task task, TaskReport report, Moment now) {
    Task.Progress before = task.progress();
    if (before.isStopped()) {
      return before;
    }
    Task.Progress after = before.after(withMarks(report), now);
    after = after.with(health(task, after));
    return after.isStopped() && (!before.isToStop() || precedesStop(report))
        ? explained(before, after, report)
        : after;
  }

  /**
   * A stop that finds its program ended has no effect, whoever has asked for it. An agent gives
   * this reason only if it knows that no signal came first.
   */
  private static boolean precedesStop(TaskReport report) {
    return Task.CONTAINER_EXITED.equals(report.reason());
  }

  /** A task that was told to stop keeps that reason, so its containers tell that it was cut off. */
  private static TaskReport withMarks(TaskReport report) {
    String reason = report.reason();
    if (reason == null || !reason.startsWith(Task.CUT_OFF)) {
      return report;
    }
    List<TaskReport.OfContainer> marked =
        report.containers().stream()
            .map(each ->
                new TaskReport.OfContainer(
                    each.name(),
                    each.status(),
                    each.exitCode(),
                    MachineFault.INSTANCE.mark(reason),
                    each.networkBindings(),
                    each.runtime()))
            .toList();
    return new TaskReport(report.status(), reason, marked, report.times());
  }

  /** A check from outside counts even if its container is not essential, as it gets requests. */
  private HealthStatus health(Task task, Task.Progress progress) {
    Predicate<ContainerDefinition> isProbed = each -> !ServerChecks.of(task, each.name()).isEmpty();
    Predicate<Container> hasEnded = each -> each.lastStatus() == TaskStatus.STOPPED;
    if (!progress.isToStop()
        && containers(progress, isProbed).anyMatch(hasEnded)
        && containers(progress, ContainerDefinition::isEssential).noneMatch(hasEnded)) {
      return HealthStatus.UNHEALTHY;
    }
    Set<HealthStatus> results =
        containers(progress, isProbed.or(each -> each.isEssential() && each.healthCheck() != null))
            .map(Container::health)
            .collect(Collectors.toSet());
    if (results.contains(HealthStatus.UNHEALTHY)) {
      return HealthStatus.UNHEALTHY;
    }
    return results.size() == 1 && results.contains(HealthStatus.HEALTHY)
        ? HealthStatus.HEALTHY
        : HealthStatus.UNKNOWN;
  }

  /**
   * A short task can end before it is reported as running, and an agent that has restarted does not
   * know that a task ran. Neither has failed to start.
   */
  private Task.Progress explained(Task.Progress before, Task.Progress after, TaskReport report) {
    List<Container> essential = containers(after, ContainerDefinition::isEssential).toList();
    boolean ran =
        before.startedAt() != null || essential.stream().allMatch(ReportReading::hasExited);
    String reason = report.reason() == null || report.reason().isBlank() ? null : report.reason();
    if (reason != null && reason.startsWith(Task.CUT_OFF)) {
      return after.stoppedFor(Task.StopCode.SERVICE_SCHEDULER_INITIATED, reason);
    } else if (!ran) {
      return after.stoppedFor(
          Task.StopCode.TASK_FAILED_TO_START,
          reason == null || reason.equals(FAILED_TO_START) ? failedToStart(essential) : reason);
    }
    if (reason == null || reason.equals(FAILED_TO_START)) {
      boolean isLost = reason != null && essential.stream().noneMatch(ReportReading::hasExited);
      reason = isLost ? LOST : Task.CONTAINER_EXITED;
    }
    return after.stoppedFor(Task.StopCode.ESSENTIAL_CONTAINER_EXITED, reason);
  }

  /** Adds the reason of the first essential container that has one and never ran. */
  private static String failedToStart(List<Container> essential) {
    return essential.stream()
        .filter(each -> !hasExited(each) && each.reason() != null && !each.reason().isBlank())
        .findFirst()
        .map(each -> "%s: container %s: %s".formatted(FAILED_TO_START, each.name(), each.reason()))
        .orElse(FAILED_TO_START);
  }

  /** Docker also gives an exit code to a container that it could not start. */
  private static boolean hasExited(Container container) {
    return container.exitCode() != null
        && !String.valueOf(container.reason()).startsWith("CannotStartContainerError");
  }

  private Stream<Container> containers(
      Task.Progress progress, Predicate<ContainerDefinition> which) {
    List<String> names =
        definition.containerDefinitions().stream()
            .filter(which)
            .map(ContainerDefinition::name)
            .toList();
    return progress.containers().stream().filter(each -> names.contains(each.name()));
  }
}
