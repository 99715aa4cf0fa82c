package dev.ordinal.services.plan;

import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses which unhealthy tasks of a service stop. Checks often fail together for a cause outside
 * the tasks, such as a slow database. New tasks would fail too, and the old ones may recover.
 */
final class UnhealthyTasks {
  /** How long one daemon's replacement can hold up that of the next. */
  private static final long TURN_MILLIS = 120_000;

  private final ManagedService managed;
  private final Situation situation;
  private final List<Task> tasks;

  /** The oldest first. */
  private final List<Task> unhealthy;

  /** Among these tasks of the service, which include stopped ones. */
  UnhealthyTasks(ManagedService managed, List<Task> tasks, Situation situation) {
    this.managed = managed;
    this.situation = situation;
    this.tasks = tasks;
    this.unhealthy =
        tasks.stream()
            .filter(this::has)
            .sorted(
                Comparator.comparingLong((Task task) -> task.createdAt().millis())
                    .thenComparing(Task::taskArn))
            .toList();
  }

  boolean has(Task task) {
    return !task.progress().isToStop()
        && situation.health().isUnhealthy(task, managed.settings().grace())
        && !situation.isLost(task);
  }

  boolean isEmpty() {
    return unhealthy.isEmpty();
  }

  /**
   * Those that are not needed beside this many healthy tasks. The oldest stay up to the desired
   * count. Those on trial stay only up to the minimum, so that their failures show early.
   */
  List<Task> surplus(long healthy) {
    Service service = managed.service();
    long wanted = service.desiredCount();
    boolean isReplacing = service.deployments().size() > 1 && !managed.isHalted();
    long least = isReplacing ? service.deploymentConfiguration().least(wanted) : 0;
    List<Task> surplus = new ArrayList<>();
    long kept = healthy;
    for (Task task : unhealthy) {
      if (kept < (isOnTrial(task) ? least : wanted)) {
        kept++;
      } else {
        surplus.add(task);
      }
    }
    return surplus;
  }

  /** The one that stops before its replacement, among those whose end {@code helps}. */
  Optional<Task> next(Predicate<Task> helps) {
    return Stream.concat(unhealthy.stream().filter(this::isOnTrial), unhealthy.stream())
        .filter(situation::isReached)
        .filter(helps)
        .findFirst();
  }

  /**
   * A daemon must stop before its replacement. One does so at a time, except for those on trial,
   * and for old ones once the newest deployment works.
   */
  List<Task> ofDaemon() {
    if (unhealthy.isEmpty()) {
      return unhealthy;
    }
    Service service = managed.service();
    boolean works =
        tasks.stream().filter(service::isOfNewest).anyMatch(situation.health()::isHealthy);
    List<Task> atOnce =
        unhealthy.stream()
            .filter(task -> service.isOfNewest(task) ? isOnTrial(task) : works)
            .toList();
    if (!atOnce.isEmpty()) {
      return atOnce;
    }
    SortedSet<String> served =
        tasks.stream()
            .filter(situation.health()::isHealthy)
            .map(Task::instanceId)
            .collect(Collectors.toCollection(TreeSet::new));
    boolean isWaiting =
        tasks.stream()
            .anyMatch(task -> isBeingReplaced(task) && !served.contains(task.instanceId()));
    return next(_ -> !isWaiting).stream().toList();
  }

  private boolean isBeingReplaced(Task task) {
    return situation.isEnding(task)
        || (task.progress().hasFailedChecks()
            && situation.now().millis() - task.stoppedMillis() < TURN_MILLIS);
  }

  private boolean isOnTrial(Task task) {
    return isOnTrial(managed, task, situation.health());
  }

  /**
   * Whether the task is young, and of a revision that has never completed its deployment. The age
   * matters because a deployment that lacks capacity can stay open for months.
   */
  static boolean isOnTrial(ManagedService managed, Task task, Health health) {
    return managed.service().isOfNewest(task)
        && health.ranMillis(task) - managed.settings().grace().toMillis()
            < ServicePlanner.LATELY_MILLIS
        && (managed.isHalted()
            || managed.latest().status() == ServiceDeployment.Status.IN_PROGRESS);
  }
}
