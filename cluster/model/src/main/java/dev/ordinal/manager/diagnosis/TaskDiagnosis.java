package dev.ordinal.manager.diagnosis;

import static dev.ordinal.manager.diagnosis.Phrases.between;
import static dev.ordinal.manager.diagnosis.Phrases.sentence;
import static dev.ordinal.manager.diagnosis.Phrases.shortId;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.attempt.EndCause;
import dev.ordinal.manager.diagnosis.Diagnosis.Cause;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.model.TaskStatus;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the state of one task. */
public final class TaskDiagnosis {
  private static final long PENDING_MILLIS_MAX = 60_000;
  private static final long AT_ONCE_MILLIS = 1_000;

  /** A shell reports a signal as this number plus that of the signal. */
  private static final int SIGNALS = 128;

  private static final int KILLED = SIGNALS + 9;
  private static final int TERMINATED = SIGNALS + 15;

  private final Task task;
  private final Task.Progress progress;
  private final ClusterEvidence cluster;
  private final String name;

  private TaskDiagnosis(Task task, ClusterEvidence cluster) {
    this.task = task;
    this.progress = task.progress();
    this.cluster = cluster;
    this.name = "Task " + shortId(task.id());
  }

  public static Diagnosis of(Task task, ClusterEvidence cluster) {
    TaskDiagnosis diagnosis = new TaskDiagnosis(task, cluster);
    return task.progress().isStopped()
        ? diagnosis.stopped()
        : ServerWords.withImages(diagnosis.live(), task);
  }

  /** Returns the first problem of these tasks. One that has not stopped matters most. */
  public static Optional<Diagnosis> mostTelling(Stream<Task> tasks, ClusterEvidence cluster) {
    return tasks
        .sorted(Comparator.comparing(task -> task.progress().isStopped()))
        .map(task -> of(task, cluster))
        .filter(each -> each.cause().isProblem())
        .findFirst();
  }

  private Diagnosis live() {
    String instance = "instance " + shortId(task.instanceId());
    Optional<Diagnosis> impaired = cluster.impairment(task.instanceId());
    if (impaired.isPresent()) {
      return impaired
          .get()
          .after("%s was last reported %s.".formatted(name, progress.lastStatus()));
    } else if (!cluster.isConnected().test(task.instanceId())) {
      return Diagnosis.of(
          Cause.LOST_AGENT,
          "%s was last reported %s, but the agent of its %s is not connected."
              .formatted(name, progress.lastStatus(), instance),
          "Check that machine%s, and start 'ordinal agent' there.".formatted(hostname()),
          ifGone());
    } else if (progress.hasFailedChecks()) {
      return unhealthy("%s is stopping: %s".formatted(name, reason()));
    } else if (progress.isToStop()) {
      return progress.stopCode() == Task.StopCode.TASK_FAILED_TO_START
          ? uninitialized()
          : Diagnosis.of(Cause.STOPPED, "%s is stopping: %s".formatted(name, reason()));
    } else if (!task.isRunning()) {
      return pending(instance);
    } else if (progress.healthStatus() == HealthStatus.UNHEALTHY) {
      return unhealthy("%s runs on %s, but is unhealthy.".formatted(name, instance));
    }
    String runs = "%s has been running on %s for %s.".formatted(name, instance, ran());
    return withOutput(
        ServerWords.starting(task, runs, cluster.now())
            .orElse(Diagnosis.of(Cause.OK, runs, "Nothing is wrong.")),
        culprit());
  }

  private String hostname() {
    return cluster.instances().apply(task.instanceId()).stream()
        .flatMap(instance -> instance.attributes().stream())
        .filter(attribute -> attribute.name().equals(Capabilities.HOSTNAME))
        .map(attribute -> " (%s)".formatted(attribute.value()))
        .findFirst()
        .orElse("");
  }

  /** Says how the task ends if its agent never returns. */
  private String ifGone() {
    Long seconds = task.limits().lostAfterSeconds();
    boolean isFenced =
        cluster
            .instances()
            .apply(task.instanceId())
            .filter(each -> each.has(Capabilities.FENCING))
            .isPresent();
    if (seconds != null && isFenced) {
      return "That agent stops it after %d s away, and the managers give it up %d s later."
          .formatted(seconds, TaskLimits.LOSS_DELAY.toSeconds());
    }
    String command =
        "If it is gone for good, end its tasks with 'aws ecs deregister-container-instance"
            + " --cluster %s --container-instance %s --force'."
                .formatted(task.clusterName(), task.instanceId());
    return seconds == null && task.entitlement().runsToEnd()
        ? command + " It was launched without a time from 'ordinal cluster limits --lost-after'."
        : command;
  }

  private Diagnosis pending(String instance) {
    String text =
        "%s has been pending on %s for %s."
            .formatted(name, instance, between(task.createdAt(), cluster.now()));
    if (cluster.now().millis() - task.createdAt().millis() < PENDING_MILLIS_MAX) {
      return Diagnosis.of(Cause.STARTING, text);
    }
    String waiting =
        progress.containers().stream()
            .filter(each -> each.lastStatus() == TaskStatus.PENDING)
            .map(Container::name)
            .collect(Collectors.joining(", "));
    return Diagnosis.of(
        Cause.SLOW_START,
        text,
        "Not started yet: %s. An image may be downloading, or a dependency is not ready."
            .formatted(waiting));
  }

  private Diagnosis stopped() {
    String ago =
        between(Objects.requireNonNullElse(progress.stoppedAt(), cluster.now()), cluster.now());
    if (reason().startsWith(Task.FAILED_TO_INITIALIZE)) {
      return uninitialized();
    } else if (progress.hasFailedChecks()) {
      return unhealthy("%s was stopped %s ago: %s".formatted(name, ago, reason()));
    }
    Optional<Container> culprit = culprit();
    if (!progress.hasEndedByItself() || culprit.isEmpty()) {
      String text = "%s was stopped %s ago: %s".formatted(name, ago, reason());
      return withOutput(Diagnosis.of(Cause.STOPPED, text), culprit);
    }
    Diagnosis end = ended(culprit.get());
    if (end.cause() == Cause.LOST_AGENT) {
      end = end.and(Diagnosis.of(Cause.LOST_AGENT, "Its program is not to blame."));
    }
    return withOutput(end, culprit)
        .after("%s stopped %s ago, %s.".formatted(name, ago, lifetime()));
  }

  private Diagnosis uninitialized() {
    String why = reason().replace(Task.FAILED_TO_INITIALIZE, "");
    boolean isSecret = why.contains("secret") || why.contains("environment file");
    return Diagnosis.of(
        isSecret ? Cause.NO_SECRET : Cause.CANNOT_START,
        "%s cannot start: %s".formatted(name, why));
  }

  private Diagnosis unhealthy(String introduction) {
    Optional<Container> failing =
        progress.containers().stream()
            .filter(each -> each.health() == HealthStatus.UNHEALTHY)
            .findFirst();
    String check =
        ServerWords.failure(task)
            .or(() ->
                failing.map(container ->
                    "Container %s fails its health check%s."
                        .formatted(container.name(), checkCommand(container))))
            .orElse("Check that its port accepts connections and its health check passes.");
    return withOutput(
        Diagnosis.of(Cause.UNHEALTHY, introduction, check), failing.or(this::culprit));
  }

  private String checkCommand(Container container) {
    return definition(container)
        .map(ContainerDefinition::healthCheck)
        .map(check -> check.command().stream().skip(1).collect(Collectors.joining(" ", ": ", "")))
        .orElse("");
  }

  /** Explains the end of the container that stopped the task. */
  private Diagnosis ended(Container container) {
    String who = "Container " + container.name();
    String reason = Objects.requireNonNullElse(container.failure(), "");
    Integer code = container.exitCode();
    if (reason.startsWith("CannotPullContainerError")) {
      return Diagnosis.of(
          Cause.NO_IMAGE,
          "%s cannot get its image %s: %s"
              .formatted(who, container.spec().image(), sentence(reason)),
          "Check the image's name and tag, the login, and that the instance reaches its registry.");
    } else if (reason.startsWith("OutOfMemoryError")) {
      String limit = container.spec().memory() == null ? task.memory() : container.spec().memory();
      return Diagnosis.of(
          Cause.OUT_OF_MEMORY,
          "%s ran out of memory%s and was killed."
              .formatted(who, limit == null ? "" : " at its limit of %s MiB".formatted(limit)),
          "Raise 'memory' in the task definition.");
    } else if (code == null) {
      return Diagnosis.of(
          progress.startedAt() == null ? Cause.CANNOT_START : causeOfFailure(),
          "%s %s: %s"
              .formatted(
                  who,
                  progress.startedAt() == null ? "did not start" : "ended",
                  reason.isEmpty() ? reason() : sentence(reason)));
    }
    return Diagnosis.of(
        code == 0 && reason.isEmpty() ? Cause.STOPPED : causeOfFailure(),
        "%s exited with code %d%s%s"
            .formatted(who, code, meaning(code), reason.isEmpty() ? "." : ": " + sentence(reason)));
  }

  /** A program that has ended with its agent or its machine has not crashed. */
  private Cause causeOfFailure() {
    if (AttemptEnd.of(task, cluster.definitions()).cause() != EndCause.MACHINE) {
      return Cause.CRASHED;
    }
    return progress.startedAt() == null ? Cause.CANNOT_START : Cause.LOST_AGENT;
  }

  private static String meaning(int exitCode) {
    return switch (exitCode) {
      case 126 -> " (the command cannot be executed)";
      case 127 -> " (the command was not found)";
      case SIGNALS + 6 -> " (SIGABRT)";
      case KILLED -> " (SIGKILL)";
      case SIGNALS + 11 -> " (SIGSEGV)";
      case TERMINATED -> " (SIGTERM)";
      default -> "";
    };
  }

  /**
   * The container that most likely ended the task. The agent stops the others after it, so their
   * signals and failed dependencies are only consequences.
   */
  private Optional<Container> culprit() {
    return progress.containers().stream()
        .min(
            Comparator.comparing((Container each) -> !matters(each))
                .thenComparingInt(TaskDiagnosis::innocence));
  }

  /** A container that is not essential can end a task only as a dependency of another one. */
  private boolean matters(Container container) {
    return definition(container).map(ContainerDefinition::isEssential).orElse(true)
        || progress.containers().stream().anyMatch(TaskDiagnosis::lacksDependency);
  }

  private static boolean lacksDependency(Container container) {
    return String.valueOf(container.failure()).startsWith("DependencyError");
  }

  private static int innocence(Container container) {
    Integer code = container.exitCode();
    if (lacksDependency(container)) {
      return 2;
    } else if (container.failure() != null) {
      return 0;
    } else if (code == null || code == TERMINATED) {
      return 5;
    }
    return switch (code) {
      case 0 -> 3;
      case KILLED -> 4;
      default -> 1;
    };
  }

  private Optional<ContainerDefinition> definition(Container container) {
    return cluster.definitions().apply(task.taskDefinitionArn()).stream()
        .flatMap(each -> each.containerDefinitions().stream())
        .filter(each -> each.name().equals(container.name()))
        .findFirst();
  }

  /** Only a container that has run has output. */
  private Diagnosis withOutput(Diagnosis found, Optional<Container> container) {
    return new Diagnosis(
        found.cause(),
        found.sentences(),
        container
            .filter(each -> progress.startedAt() != null || each.exitCode() != null)
            .map(each -> new Diagnosis.Output(task.clusterName(), task.id(), each.name()))
            .orElse(null));
  }

  private String reason() {
    return sentence(Objects.requireNonNullElse(progress.stoppedReason(), "No reason is known"));
  }

  private String lifetime() {
    Moment started = progress.startedAt();
    if (started == null) {
      return "before it was running";
    }
    boolean isAtOnce = task.stoppedMillis() - started.millis() < AT_ONCE_MILLIS;
    return isAtOnce ? "right after its start" : "after running for " + ran();
  }

  private String ran() {
    return between(
        Objects.requireNonNullElse(progress.startedAt(), task.createdAt()),
        Objects.requireNonNullElse(progress.stoppedAt(), cluster.now()));
  }
}
