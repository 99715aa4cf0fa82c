package dev.ordinal.manager.diagnosis;

import static dev.ordinal.manager.diagnosis.Phrases.between;
import static dev.ordinal.manager.diagnosis.Phrases.count;
import static dev.ordinal.manager.diagnosis.Phrases.definition;
import static dev.ordinal.manager.diagnosis.Phrases.shortId;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.diagnosis.Diagnosis.Cause;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains the state of a service: every problem that it has now, the most important first. */
public final class ServiceDiagnosis {
  /** A task that has run for this long no longer counts as part of a crash loop. */
  private static final long STABLE_MILLIS = 40_000;

  /** Failures that a service has recovered from are mentioned for this long. */
  private static final long RECENT_MILLIS = 3_600_000;

  private static final int NAMED_MAX = 3;

  private final ManagedService managed;
  private final Service service;
  private final List<Task> tasks;
  private final ServiceStanding standing;
  private final ClusterEvidence cluster;
  private final List<Task> live;

  /** The live tasks of the primary deployment, without lost ones. */
  private final List<Task> current;

  private final int desired;

  /**
   * Prepares a diagnosis.
   *
   * @param tasks of the service, including stopped ones
   */
  public ServiceDiagnosis(ServiceStanding standing, List<Task> tasks, ClusterEvidence cluster) {
    this.managed = standing.managed();
    this.service = managed.service();
    this.tasks = List.copyOf(tasks);
    this.standing = standing;
    this.cluster = cluster;
    this.live = tasks.stream().filter(task -> !task.progress().isToStop()).toList();
    this.current = live.stream().filter(service::isOfNewest).filter(task -> !isLost(task)).toList();
    this.desired = standing.desired();
  }

  private boolean isLost(Task task) {
    return !cluster.isConnected().test(task.instanceId())
        && managed.details().lostInstances().contains(task.instanceId());
  }

  public ServiceStanding standing() {
    return standing;
  }

  public Diagnosis diagnose() {
    if (standing.state() == ServiceStanding.State.DRAINING) {
      long left = tasks.stream().filter(task -> !task.progress().isStopped()).count();
      return Diagnosis.of(
          Cause.DELETED,
          "Service %s was deleted, and has %s left."
              .formatted(service.serviceName(), count(left, "task")));
    }
    return Stream.of(
            noScheduler(),
            failedDeployment(),
            lostAgents(),
            unplaced(),
            failing(),
            unwell(),
            ServerWords.outdated(managed, live),
            blocked(),
            stuckDrain())
        .flatMap(Optional::stream)
        .reduce(Diagnosis::and)
        .orElseGet(this::well)
        .after(summary());
  }

  private String summary() {
    long primary = current.stream().filter(Task::isRunning).count();
    long older = standing.running() - primary;
    return "Service %s runs %d of %s of %s%s."
        .formatted(
            service.serviceName(),
            primary,
            count(desired, "task"),
            definition(service.taskDefinition()),
            older == 0 ? "" : ", and %d of other deployments".formatted(older));
  }

  private Optional<Diagnosis> noScheduler() {
    return cluster.hasScheduler()
        ? Optional.empty()
        : Optional.of(
            Diagnosis.of(
                Cause.NO_SCHEDULER,
                "No service scheduler is running, so no task is started or replaced. Start one with"
                    + " 'ordinal scheduler'."));
  }

  private Optional<Diagnosis> failedDeployment() {
    ServiceDeployment latest = managed.latest();
    if (!latest.hasFailed()) {
      return Optional.empty();
    }
    String failed =
        "The deployment of %s was stopped by %s."
            .formatted(
                definition(latest.target().template().taskDefinition()),
                latest.outcome().cause() == ServiceDeployment.Cause.USER
                    ? "a user"
                    : "the circuit breaker");
    if (managed.isHalted()) {
      String next = "It starts no more tasks. Update the service to deploy again.";
      return Optional.of(Diagnosis.of(Cause.DEPLOYMENT_FAILED, failed + " " + next));
    }
    String back =
        switch (latest.status()) {
          case ROLLBACK_SUCCESSFUL -> "The service was rolled back to %s.";
          case ROLLBACK_FAILED -> "The rollback to %s failed too.";
          case ROLLBACK_IN_PROGRESS, IN_PROGRESS, SUCCESSFUL, STOPPED ->
              "The service is rolling back to %s.";
        };
    Diagnosis rollback =
        Diagnosis.of(
            Cause.ROLLED_BACK, failed + " " + back.formatted(definition(service.taskDefinition())));
    return Optional.of(
        failures(latest.id()).findFirst().map(this::failure).map(rollback::and).orElse(rollback));
  }

  /** A stopping task matters only while tasks are missing, as its replacement may wait for it. */
  private Optional<Diagnosis> lostAgents() {
    List<Task> unknown =
        Stream.concat(live.stream(), stopping().filter(_ -> current.size() < desired))
            .filter(task -> !cluster.isConnected().test(task.instanceId()))
            .toList();
    String state = "The state of %s is unknown".formatted(count(unknown.size(), "task"));
    return unknown.stream()
        .findFirst()
        .map(Task::instanceId)
        .map(id ->
            cluster
                .impairment(id)
                .map(found -> found.after(state + "."))
                .orElse(
                    Diagnosis.of(
                        Cause.LOST_AGENT,
                        "%s: the agent of instance %s is not connected."
                            .formatted(state, shortId(id)),
                        "Check that machine, and start 'ordinal agent' there.")));
  }

  private Stream<Task> stopping() {
    return tasks.stream()
        .filter(task -> task.progress().isToStop() && !task.progress().isStopped());
  }

  /** Placement takes an impaired instance for a disconnected one, so this names some of them. */
  private Optional<Diagnosis> unplaced() {
    return Optional.ofNullable(standing.waitReason())
        .filter(WaitReason.NoPlace.class::isInstance)
        .map(reason ->
            cluster.impaired().stream()
                .filter(id -> live.stream().noneMatch(task -> task.instanceId().equals(id)))
                .limit(NAMED_MAX)
                .flatMap(id -> cluster.impairment(id).stream())
                .reduce(Diagnosis.of(reason), Diagnosis::and));
  }

  private Optional<Diagnosis> stuckDrain() {
    return live.stream()
        .filter(_ -> standing.waitReason() != null && !service.isDaemon())
        .filter(task -> cluster.isDraining(task.instanceId()))
        .findFirst()
        .map(task ->
            Diagnosis.of(
                Cause.BLOCKED,
                "Instance %s cannot finish draining until task %s is replaced."
                    .formatted(shortId(task.instanceId()), shortId(task.id()))));
  }

  /** The last failure of the primary deployment, unless a later task has proved stable. */
  private Optional<Diagnosis> failing() {
    List<Task> failures = failures(managed.revision().id()).toList();

    boolean isCrashing = standing.state() == ServiceStanding.State.CRASHING;
    return failures.stream()
        .findFirst()
        .filter(last -> isCrashing || !hasRecovered(last))
        .map(last ->
            failure(last)
                .after("%s of this deployment failed.".formatted(count(failures.size(), "task")))
                .and(placeOf(failures)));
  }

  /** Names the instance of the last failure, if most failures were there. */
  private static Diagnosis placeOf(List<Task> failures) {
    String instance = failures.getFirst().instanceId();
    long there = failures.stream().filter(task -> task.instanceId().equals(instance)).count();
    return there > 2 * (failures.size() - there)
        ? Diagnosis.of(
            Cause.CRASHED,
            "%s failed on instance %s.".formatted(count(there, "task"), shortId(instance)))
        : Diagnosis.of(Cause.CRASHED);
  }

  private boolean hasRecovered(Task failed) {
    List<Task> stable = current.stream().filter(this::isStable).toList();
    return stable.size() >= desired
        || stable.stream().anyMatch(task -> task.createdAt().millis() >= failed.stoppedMillis());
  }

  private Diagnosis failure(Task task) {
    Diagnosis end = TaskDiagnosis.of(task, cluster);
    return end.cause().isProblem()
        ? end
        : new Diagnosis(Cause.CRASHED, end.sentences(), end.output())
            .and(Diagnosis.of(Cause.CRASHED, "The command of a service must keep running."));
  }

  /** The newest first. */
  private Stream<Task> failures(String deployment) {
    return tasks.stream()
        .filter(task -> deployment.equals(task.startedBy()) && AttemptEnd.hasEndedUnasked(task))
        .sorted(Comparator.comparingLong(Task::stoppedMillis).reversed());
  }

  private boolean isStable(Task task) {
    Moment started = task.progress().startedAt();
    return started != null
        && task.progress().healthStatus() != HealthStatus.UNHEALTHY
        && cluster.now().millis() - started.millis() >= STABLE_MILLIS;
  }

  /** One task that is unhealthy or does not start, and has not stopped yet. */
  private Optional<Diagnosis> unwell() {
    return tasks.stream()
        .filter(task -> !task.progress().isStopped())
        .filter(task ->
            !task.isRunning()
                || task.progress().healthStatus() == HealthStatus.UNHEALTHY
                || ServerChecks.failure(task).isPresent())
        .map(task -> TaskDiagnosis.of(task, cluster))
        .filter(each -> each.cause().isProblem() && each.cause() != Cause.LOST_AGENT)
        .findFirst();
  }

  /** Any other reason to wait. A failed task says more than that, so it comes first. */
  private Optional<Diagnosis> blocked() {
    return Optional.ofNullable(standing.waitReason())
        .filter(reason -> !(reason instanceof WaitReason.NoPlace))
        .map(Diagnosis::of);
  }

  private Diagnosis well() {
    long stopping = stopping().filter(task -> !isLost(task)).count();
    if (stopping > 0
        && current.size() < desired
        && live.size() + stopping >= service.deploymentConfiguration().most(desired)) {
      return Diagnosis.of(
          standing.state() == ServiceStanding.State.DEPLOYING ? Cause.DEPLOYING : Cause.SCALING,
          "It waits for %s to stop, because maximumPercent allows no further one."
              .formatted(count(stopping, "task")));
    } else if (standing.state() == ServiceStanding.State.DEPLOYING) {
      return Diagnosis.of(
          Cause.DEPLOYING,
          "Its deployment began %s ago, and completes when the new tasks are healthy."
              .formatted(between(managed.latest().since(), cluster.now())),
          "Nothing is wrong so far.");
    } else if (standing.running() != desired || standing.pending() > 0) {
      return Diagnosis.of(
          Cause.SCALING, "Tasks are starting or stopping. Nothing is wrong so far.");
    }
    Diagnosis well = Diagnosis.of(Cause.OK, "Nothing is wrong now.");
    return failures(managed.revision().id())
        .findFirst()
        .filter(last -> cluster.now().millis() - last.stoppedMillis() < RECENT_MILLIS)
        .map(last -> well.and(failure(last).after("It has recovered from a failure.")))
        .orElse(Diagnosis.of(Cause.OK, "Nothing is wrong."));
  }
}
