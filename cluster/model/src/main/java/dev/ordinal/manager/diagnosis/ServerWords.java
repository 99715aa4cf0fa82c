package dev.ordinal.manager.diagnosis;

import dev.ordinal.manager.diagnosis.Diagnosis.Cause;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.OutdatedImage;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains servers that fail their checks from outside, and images that could not be pulled. */
final class ServerWords {
  private static final long STARTUP_MILLIS = 60_000;

  private ServerWords() {}

  /** Empty if the task does not fail such a check. */
  static Optional<String> failure(Task task) {
    String advice =
        " That is the default check behind a load balancer. The label %s sets another."
            .formatted(DockerLabels.HEALTH_CHECK);
    return ServerChecks.failure(task)
        .map(why ->
            "Its server fails its health check: %s.%s"
                .formatted(why, ServerChecks.hasDefault(task) ? advice : ""));
  }

  /** A running task whose server has not passed its first check. */
  static Optional<Diagnosis> starting(Task task, String introduction, Moment now) {
    Moment started = Objects.requireNonNullElse(task.progress().startedAt(), now);
    Cause cause =
        now.millis() - started.millis() < STARTUP_MILLIS ? Cause.STARTING : Cause.SLOW_START;
    return ServerChecks.failure(task)
        .map(why ->
            Diagnosis.of(cause, introduction, "Its server is not ready: %s.".formatted(why)));
  }

  static Diagnosis withImages(Diagnosis found, Task task) {
    List<String> findings =
        OutdatedImage.of(task).map(each -> "It " + Phrases.sentence(each.description())).toList();
    return findings.isEmpty() ? found : found.despite(findings);
  }

  /** Of the service's primary deployment. */
  static Optional<Diagnosis> outdated(ManagedService managed, List<Task> tasks) {
    Stream<OutdatedImage> all = OutdatedImage.in(managed.service(), tasks).stream();
    boolean isHeld = managed.latest().status() == ServiceDeployment.Status.IN_PROGRESS;
    return all.findFirst()
        .map(first ->
            Diagnosis.of(
                Cause.NO_IMAGE,
                "Task %s %s"
                    .formatted(
                        Phrases.shortId(first.task().id()), Phrases.sentence(first.description())),
                (isHeld ? "The deployment cannot complete with it. " : "")
                    + "Check the registry and its login, and then force a new deployment."));
  }
}
