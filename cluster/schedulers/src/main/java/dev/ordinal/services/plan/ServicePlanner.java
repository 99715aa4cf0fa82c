package dev.ordinal.services.plan;

import static java.util.stream.Collectors.toCollection;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Need;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Plans the steps that bring a service to the requested state. */
public final class ServicePlanner {
  static final long LATELY_MILLIS = 600_000;

  private ServicePlanner() {}

  /**
   * The next step for an active service.
   *
   * @param tasks of the service, including stopped ones
   * @param taken returns what a task uses on its instance
   */
  public static ServicePlan plan(
      ManagedService managed,
      ServiceDemand demand,
      List<Task> tasks,
      Function<Task, Need> taken,
      Situation situation) {
    Service service = managed.service();
    Rollout rollout = new Rollout(managed, tasks, situation);
    UnhealthyTasks unhealthy = new UnhealthyTasks(managed, tasks, situation);
    ServicePlan plan =
        service.isDaemon()
            ? new DaemonPlanner(service, demand, situation, rollout).plan(tasks, taken)
            : new ReplicaPlanner(service, demand, situation, rollout, unhealthy).plan(tasks, taken);
    List<Task> daemons = service.isDaemon() ? unhealthy.ofDaemon() : List.of();
    return new ServicePlan(
        plan.starts(),
        Stream.concat(daemons.stream(), plan.stops().stream()).toList(),
        managed.isHalted() ? ServicePlan.State.HALTED : plan.state(),
        plan.needed());
  }

  /** The next step for a service that was deleted. Protection does not keep its tasks. */
  public static ServicePlan end(List<Task> tasks, Situation situation) {
    boolean isOver =
        tasks.stream().allMatch(task -> task.progress().isToStop() && !situation.isEnding(task));
    return new ServicePlan(
        List.of(),
        tasks.stream().filter(task -> !task.progress().isToStop()).toList(),
        isOver ? ServicePlan.State.OVER : ServicePlan.State.CHANGING,
        new TreeSet<>());
  }

  /**
   * Whether tasks of the newest deployment keep ending, or failing their health checks. In the last
   * ten minutes, and since the service was changed, at least two have ended, and more than half of
   * the desired count. Tasks that ran for longer do not count, as they all end when a machine
   * restarts.
   */
  static boolean keepEnding(Service service, long wanted, List<Task> tasks, Health health) {
    long since =
        Math.max(
            service.deployments().getFirst().updatedAt().millis(),
            health.now().millis() - LATELY_MILLIS);
    return tasks.stream()
            .filter(task -> service.isOfNewest(task) && AttemptEnd.hasEndedUnasked(task))
            .filter(task -> task.stoppedMillis() >= since)
            .filter(task -> health.ranMillis(task) < LATELY_MILLIS)
            .count()
        > Math.max(1, wanted / 2);
  }

  /** The IDs of older deployments that still have tasks, and of the one to fall back on. */
  static SortedSet<String> needed(
      Service service, List<Task> tasks, Situation situation, Optional<String> fallback) {
    Stream<String> present =
        tasks.stream()
            .filter(task ->
                task.progress().isToStop()
                    ? situation.isEnding(task)
                    : situation.isHome(task) || situation.isReached(task))
            .filter(task -> !service.isOfNewest(task))
            .map(task -> String.valueOf(task.startedBy()));
    return Stream.concat(present, fallback.stream()).collect(toCollection(TreeSet::new));
  }
}
