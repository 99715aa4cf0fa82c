package dev.ordinal.services.plan;

import dev.ordinal.manager.model.CircuitBreaker;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.ServiceDeployment.Cause;
import dev.ordinal.manager.model.ServiceDeployment.Failures;
import dev.ordinal.manager.model.ServiceDeployment.Status;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Counts the failed tasks of the deployment in progress, and trips its circuit breaker.
 *
 * <p>The record of a stopped task never changes again. So the order ID of its last change tells
 * whether it has been counted, whichever scheduler did that. A decision holds only for the service
 * that it was made for, which the caller must check when it stores the result.
 *
 * @param version returns the order ID of a task's last change
 * @param exists whether the task definition with this ARN has not been deleted
 */
public record DeploymentMonitor(
    Health health, ToLongFunction<Task> version, Predicate<String> exists) {
  private static final String EXCEEDED = "the circuit breaker threshold was exceeded.";

  /**
   * A change of a service.
   *
   * @param events what to report about it, the oldest first
   */
  public record Decision(ManagedService service, List<String> events) {
    public Decision {
      events = List.copyOf(events);
    }
  }

  /**
   * Returns what the latest failures change; empty: nothing.
   *
   * @param tasks of the service, including stopped ones
   * @param desiredCount for a daemon, the number of its instances
   */
  public Optional<Decision> review(ManagedService service, List<Task> tasks, long desiredCount) {
    if (!service.service().isActive() || !service.latest().isInProgress()) {
      return Optional.empty();
    }
    Failures before = service.latest().failures();
    Failures after = counted(service, tasks);
    CircuitBreaker breaker = service.settings().breaker();
    if (breaker.enable() && breaker.failureCount(after) >= breaker.threshold(desiredCount)) {
      return Optional.of(trip(service.with(after), breaker));
    }
    boolean isSame = after.total() == before.total() && after.consecutive() == before.consecutive();
    return isSame ? Optional.empty() : Optional.of(new Decision(service.with(after), List.of()));
  }

  private Failures counted(ManagedService service, List<Task> tasks) {
    ServiceDeployment latest = service.latest();
    Failures before = latest.failures();
    // The tasks that a rollback returns to say nothing about the rollback.
    long since = latest.status() == Status.IN_PROGRESS ? 0 : latest.since().millis();
    List<Task> own =
        tasks.stream()
            .filter(task -> service.service().isOfNewest(task) && created(task) >= since)
            .toList();
    List<Task> failed = own.stream().filter(health::hasFailed).toList();
    List<Task> fresh =
        failed.stream()
            .filter(task -> version.applyAsLong(task) > before.countedThrough())
            .toList();
    long lastHealthy =
        own.stream()
            .filter(health::hasProvedItself)
            .mapToLong(DeploymentMonitor::created)
            .reduce(before.lastHealthyMillis(), Math::max);
    int consecutive =
        lastHealthy > before.lastHealthyMillis()
            ? createdAfter(failed, lastHealthy)
            : before.consecutive() + createdAfter(fresh, lastHealthy);
    return new Failures(
        before.total() + fresh.size(),
        consecutive,
        fresh.stream().mapToLong(version).reduce(before.countedThrough(), Math::max),
        lastHealthy);
  }

  private static long created(Task task) {
    return task.createdAt().millis();
  }

  private static int createdAfter(List<Task> tasks, long millis) {
    return Math.toIntExact(tasks.stream().filter(task -> created(task) > millis).count());
  }

  private Decision trip(ManagedService service, CircuitBreaker breaker) {
    // The wording of ECS, which tools search for.
    String failed =
        "(deployment %s) deployment failed: tasks failed to start."
            .formatted(service.revision().id());
    if (service.latest().status() == Status.ROLLBACK_IN_PROGRESS) {
      String reason = "The rollback failed because " + EXCEEDED;
      return new Decision(service.rollbackFailed(reason, health.now()), List.of(failed));
    }
    String halted =
        "(deployment %s) starts no more tasks. Update the service to deploy again."
            .formatted(service.revision().id());
    if (!breaker.rollback()) {
      String reason = "Service deployment stopped because " + EXCEEDED;
      return new Decision(
          service.stopped(Cause.CIRCUIT_BREAKER, reason, health.now()), List.of(failed, halted));
    }
    Optional<ServiceRevision> earlier = service.rollbackTarget(exists);
    if (earlier.isEmpty()) {
      String reason = "No rollback candidate was found to run the rollback.";
      return new Decision(service.rollbackFailed(reason, health.now()), List.of(failed, halted));
    }
    String reason = "Service deployment rolled back because " + EXCEEDED;
    return new Decision(
        service.rollingBack(earlier.get(), Cause.CIRCUIT_BREAKER, reason, health.now()),
        List.of(failed, "rolling back to deployment %s.".formatted(earlier.get().id())));
  }

  /**
   * Returns the service with its deployment or rollback completed; empty if there is nothing to
   * complete. A rollback that has failed keeps trying, and so may still succeed.
   */
  public Optional<Decision> complete(ManagedService service, ServicePlan plan) {
    Status status = service.latest().status();
    boolean isOpen = service.latest().isInProgress() || status == Status.ROLLBACK_FAILED;
    if (!isOpen || plan.state() != ServicePlan.State.STEADY) {
      return Optional.empty();
    }
    return Optional.of(
        new Decision(
            service.completed(health.now()).with(service.service().needing(plan.needed())),
            List.of("(deployment %s) deployment completed.".formatted(service.revision().id()))));
  }
}
