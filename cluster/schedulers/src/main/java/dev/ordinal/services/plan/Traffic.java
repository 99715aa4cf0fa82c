package dev.ordinal.services.plan;

import static java.util.stream.Collectors.toCollection;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.services.plan.TargetPlan.Candidate;
import dev.ordinal.services.plan.TargetPlan.Stop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Plans the targets of a service, so that requests go only to tasks that are ready, and a task
 * stops only after it has finished its requests. A task becomes a target if its revision has a load
 * balancer, a service registry or an alias. While no target is ready, unhealthy tasks get the
 * requests.
 */
public final class Traffic {
  /** The attribute with an instance's IP address. */
  public static final String ADDRESS = Attribute.ADDRESS;

  /** A task should accept connections after this long, or after its grace period if longer. */
  private static final long STARTUP_MILLIS = 60_000;

  private final ManagedService service;
  private final Duration draining;
  private final Predicate<Task> isOnHost;
  private final Predicate<Task> hasAliases;

  /** By task ID. */
  private final SortedMap<String, Target> targets = new TreeMap<>();

  private final List<Candidate> ready = new ArrayList<>();
  private final List<Task> unknown = new ArrayList<>();
  private final List<Target> drained = new ArrayList<>();
  private final List<Stop> stops = new ArrayList<>();
  private boolean hasReadyTarget;

  /**
   * @param targets the current targets of the service
   * @param draining how long a task may finish its requests
   * @param isOnHost whether a task has the network mode {@code host}
   * @param hasAliases whether Service Connect leads to a task
   */
  public Traffic(
      ManagedService service,
      Collection<Target> targets,
      Duration draining,
      Predicate<Task> isOnHost,
      Predicate<Task> hasAliases) {
    this.hasAliases = hasAliases;
    this.service = service;
    this.draining = draining;
    this.isOnHost = isOnHost;
    targets.forEach(target -> this.targets.put(target.task(), target));
  }

  /**
   * Returns the tasks as the planner must see them. Draining tasks count as stopping, and tasks
   * that wait to become the target of a load balancer as not running.
   */
  public List<Task> asServed(List<Task> tasks) {
    return tasks.stream().map(this::served).toList();
  }

  /** Whether no target waits for the end of its draining time. */
  public boolean isNoneDraining() {
    return targets.values().stream().allMatch(Target::isRegistered);
  }

  private Task served(Task task) {
    Target target = targets.get(task.id());
    if (target != null) {
      // A lost task has no requests to finish. The planner decides again whether it stops.
      boolean stays =
          target.isRegistered() || service.details().lostInstances().contains(task.instanceId());
      return stays ? task : task.with(task.progress().toStop(""));
    }
    boolean waits = task.isRunning() && !revision(task).loadBalancers().isEmpty();
    return waits ? task.with(task.progress().withLastStatus(TaskStatus.PENDING)) : task;
  }

  private ServiceRevision.Template revision(Task task) {
    return service.revisionOf(task).template();
  }

  /**
   * Plans the next step. Call this only once.
   *
   * @param tasks of the service
   * @param unwanted those to stop
   */
  public TargetPlan plan(List<Task> tasks, List<Task> unwanted, Situation situation) {
    SortedSet<String> leaving = unwanted.stream().map(Task::id).collect(toCollection(TreeSet::new));
    SortedMap<String, Target> gone = new TreeMap<>(targets);
    hasReadyTarget = tasks.stream().anyMatch(task -> isReadyTarget(task, situation));
    for (Task task : tasks) {
      if (task.progress().isToStop()) {
        continue;
      }
      Target target = gone.remove(task.id());
      boolean leaves = leaving.contains(task.id());
      if (situation.isLost(task)) {
        if (target != null && (leaves || !isLastResort(target, task, situation))) {
          gone.put(task.id(), target);
        }
        if (leaves) {
          stop(task, situation);
        }
      } else if (target == null && !leaves) {
        admit(task, situation);
      } else if (target != null && !target.isRegistered() && isKept(task, situation)) {
        // It was protected while it drained. The next pass registers it again.
        gone.put(task.id(), target);
      } else if (target == null || isDone(target, situation.now())) {
        stop(task, situation);
      } else if (target.isRegistered() && leaves) {
        drained.add(target.draining(situation.now()));
      } else if (target.isRegistered() && !isValid(target, task, situation)) {
        gone.put(task.id(), target);
      }
    }
    return new TargetPlan(ready, unknown, drained, List.copyOf(gone.values()), stops);
  }

  private boolean isReadyTarget(Task task, Situation situation) {
    Target target = targets.get(task.id());
    return target != null
        && target.isRegistered()
        && !task.progress().isToStop()
        && !situation.isLost(task)
        && situation.health().isReady(task);
  }

  /** A task on a full disk may still answer. So it stays a target until another one is ready. */
  private boolean isLastResort(Target target, Task lost, Situation situation) {
    return !hasReadyTarget
        && target.isRegistered()
        && situation.isImpaired().test(lost.instanceId());
  }

  /** If all checks fail, the tasks may still answer some requests. Without targets, none would. */
  private boolean mayServe(Task task, Health health) {
    return health.isReady(task)
        || (!hasReadyTarget
            && health.isUnhealthy(task, service.settings().grace())
            && !UnhealthyTasks.isOnTrial(service, task, health));
  }

  /** Whether protection keeps the task from being stopped. */
  private boolean isKept(Task task, Situation situation) {
    return service.service().isActive()
        && situation.isProtected(task)
        && !situation.health().isUnhealthy(task, service.settings().grace());
  }

  /**
   * Whether the task may still serve, and is still reached at {@code target}. A container that
   * restarts has no health at first, and can get other host ports.
   */
  private boolean isValid(Target target, Task task, Situation situation) {
    Endpoints endpoints = new Endpoints(task, revision(task), isOnHost.test(task));
    boolean hasMoved =
        endpoints.isBound()
            && endpoints
                .target(situation.instances().get(task.instanceId()))
                .filter(present -> !isSamePlace(target, present))
                .isPresent();
    return mayServe(task, situation.health()) && !hasMoved;
  }

  /** Release 0.2.0 stored no named ports. */
  private static boolean isSamePlace(Target stored, Target present) {
    return stored.address().equals(present.address())
        && stored.port() == present.port()
        && (stored.ports().isEmpty() || stored.ports().equals(present.ports()));
  }

  private void stop(Task task, Situation situation) {
    if (situation.health().isUnhealthy(task, service.settings().grace())) {
      boolean isOfServer = ServerChecks.failure(task).isPresent();
      stops.add(
          new Stop(
              task, isOfServer ? Health.FAILED_BALANCER_CHECKS : Health.FAILED_CONTAINER_CHECKS));
    } else if (!isKept(task, situation)) {
      String reason = "%s (deployment %s)".formatted(Task.STOPPED_BY_SCHEDULER, task.startedBy());
      stops.add(
          new Stop(task, situation.isLost(task) ? reason + ": its instance is lost" : reason));
    }
  }

  private void admit(Task task, Situation situation) {
    ServiceRevision.Template revision = revision(task);
    if (!(revision.hasTargets() || hasAliases.test(task)) || !mayServe(task, situation.health())) {
      return;
    }
    Endpoints endpoints = new Endpoints(task, revision, isOnHost.test(task));
    if (!endpoints.isBound()) {
      return;
    }
    Optional<Target> target = endpoints.target(situation.instances().get(task.instanceId()));
    if (target.isEmpty()) {
      unknown.add(task);
      return;
    }
    long startupMillis = Math.max(STARTUP_MILLIS, service.settings().grace().toMillis());
    boolean isOverdue = situation.health().ranMillis(task) > startupMillis;
    ready.add(new Candidate(task, target.get(), endpoints.balancedPorts(), isOverdue));
  }

  private boolean isDone(Target target, Moment now) {
    Moment since = target.drainingSince();
    return since != null && now.millis() - since.millis() >= draining.toMillis();
  }

  /**
   * Chooses those of the candidates that refuse connections that have failed. Only a circuit
   * breaker needs that verdict; without one a task may take as long as it needs.
   */
  public List<Stop> failed(List<Candidate> refusing) {
    boolean isMonitored = service.settings().breaker().enable() && service.latest().isInProgress();
    return refusing.stream()
        .filter(
            each -> isMonitored && each.isOverdue() && service.service().isOfNewest(each.task()))
        .map(each -> new Stop(each.task(), Health.FAILED_BALANCER_CHECKS))
        .toList();
  }
}
