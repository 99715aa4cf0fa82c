package dev.ordinal.blox.plan;

import static java.util.stream.Collectors.groupingBy;

import dev.ordinal.blox.model.DaemonDeployment;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.Rollout;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.ServicePlanner;
import dev.ordinal.services.plan.Situation;
import dev.ordinal.services.plan.Starts;
import dev.ordinal.services.plan.TrackRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Asks {@link ServicePlanner} for the next step of an environment, and reports it in the terms of
 * Blox: whether the deployment is under way, and where it has failed.
 */
public final class EnvironmentReview {
  private final Environment environment;
  private final DaemonDeployment newest;
  private final Function<String, TaskDefinition> definitions;
  private final Situation situation;
  private final Map<String, List<Task>> tasks;
  private final Rollout rollout;
  private final ServiceDemand demand;
  private final ManagedService service;

  /** The instances that should run the daemon. */
  private final SortedSet<String> wanted;

  private EnvironmentReview(
      Environment environment,
      Function<String, TaskDefinition> definitions,
      List<Instance> instances,
      List<Task> tasks,
      Health health) {
    this.environment = environment;
    this.newest = environment.present().orElseThrow();
    this.definitions = definitions;
    this.service = EnvironmentService.of(environment);
    this.tasks = tasks.stream().collect(groupingBy(Task::instanceId));

    TaskDefinition definition = definitions.apply(newest.taskDefinition());
    this.demand =
        new ServiceDemand(Needs.of(definition), EnvironmentService.rules(environment, definition));
    this.wanted = demand.daemonPlaces(instances);
    this.situation = EnvironmentService.situation(instances, wanted, health);
    this.rollout = new Rollout(service, tasks, situation);
  }

  /**
   * The next step.
   *
   * @param definitions finds the definitions of all deployments and tasks by ARN
   * @param instances of the cluster, without deregistered ones
   * @param tasks of the environment, including stopped ones
   */
  public static DaemonPlan plan(
      Environment environment,
      Function<String, TaskDefinition> definitions,
      List<Instance> instances,
      List<Task> tasks,
      Health health) {
    return new EnvironmentReview(environment, definitions, instances, tasks, health).plan(tasks);
  }

  private DaemonPlan plan(List<Task> all) {
    ServicePlan plan =
        ServicePlanner.plan(
            service,
            demand,
            all,
            task -> Needs.of(task, definitions.apply(task.taskDefinitionArn())),
            situation);
    SortedMap<String, SortedMap<String, String>> starts = new TreeMap<>();
    SortedSet<String> started = new TreeSet<>();
    List<String> crowded = new ArrayList<>();
    for (Starts each : plan.starts()) {
      if (each instanceof Starts.OneOnEach(String deployment, List<String> places)) {
        SortedMap<String, String> origins = new TreeMap<>();
        places.stream()
            .filter(place -> isPossible(place, deployment))
            .forEach(place -> origins.put(place, origin(place)));
        places.stream()
            .filter(place -> deployment.equals(newest.id()) && !origins.containsKey(place))
            .forEach(crowded::add);
        if (!origins.isEmpty()) {
          starts.put(deployment, origins);
          started.addAll(origins.keySet());
        }
      }
    }
    SortedSet<String> missed = new TreeSet<>(wanted);
    missed.removeIf(this::isUp);
    List<String> failed =
        missed.stream().filter(place -> !hasRoom(place) || hasFailed(place)).toList();
    return new DaemonPlan(
        starts,
        crowded,
        plan.stops(),
        missed.stream().anyMatch(place -> isAwaited(place, started.contains(place))),
        failed,
        failed.isEmpty() ? null : reason(failed));
  }

  private WaitReason reason(List<String> failed) {
    List<Instance> full =
        failed.stream().filter(place -> !hasRoom(place)).map(this::withoutDaemon).toList();
    return full.isEmpty()
        ? new WaitReason.Failing()
        : WaitReason.NoPlace.of(full, demand.need(), demand.rules());
  }

  private Instance withoutDaemon(String place) {
    Instance instance = at(place);
    for (Task task : present(place)) {
      instance =
          instance.without(
              Needs.of(task, definitions.apply(task.taskDefinitionArn())),
              task.group(),
              task.gpuIds());
    }
    return instance;
  }

  private Instance at(String place) {
    return Objects.requireNonNull(situation.instances().get(place));
  }

  private List<Task> present(String place) {
    return tasks.getOrDefault(place, List.of()).stream()
        .filter(task -> !task.progress().isStopped())
        .toList();
  }

  /**
   * Whether the daemon runs. While there is an older one to fall back on, it must also be healthy.
   */
  private boolean isUp(String place) {
    return present(place).stream()
        .filter(task -> newest.id().equals(task.startedBy()) && !task.progress().isToStop())
        .filter(situation.health()::isReady)
        .anyMatch(task -> rollout.fallback().isEmpty() || situation.health().isHealthy(task));
  }

  /**
   * Whether the deployment waits for an instance. It does not wait where there is no capacity,
   * unless it has not proved healthy yet, nor where the daemon pauses.
   */
  private boolean isAwaited(String place, boolean isStarting) {
    boolean isNew = rollout.fallback().isPresent() && !rollout.progress().isProven();
    return (isStarting || !present(place).isEmpty())
        && at(place).isAgentConnected()
        && (hasRoom(place) || isNew);
  }

  private boolean hasFailed(String place) {
    return TrackRecord.of(newest.id(), tasks.getOrDefault(place, List.of()), situation.health())
            .failures()
        > 0;
  }

  /**
   * Whether the newest daemon has capacity, if need be in place of an older one that runs there.
   */
  private boolean hasRoom(String place) {
    List<Task> present = present(place);
    return present.isEmpty()
        ? isPossible(place, newest.id())
        : present.stream()
            .filter(task -> !newest.id().equals(task.startedBy()) && !task.progress().isToStop())
            .filter(Task::isRunning)
            .allMatch(task ->
                Rollout.fits(
                    at(place),
                    Needs.of(task, definitions.apply(task.taskDefinitionArn())),
                    task.gpuIds(),
                    demand.need()));
  }

  /** Whether a daemon of deployment {@code id} could start on an instance without one. */
  private boolean isPossible(String place, String id) {
    TaskDefinition definition =
        environment.deployments().stream()
            .filter(each -> each.id().equals(id))
            .map(each -> definitions.apply(each.taskDefinition()))
            .findFirst()
            .orElseThrow();
    return Planner.obstacle(
            at(place), Needs.of(definition), EnvironmentService.rules(environment, definition))
        == null;
  }

  /**
   * The text from which the new task's ID is derived: it contains the number of earlier tasks and
   * the last one.
   */
  private String origin(String place) {
    List<Task> there = tasks.getOrDefault(place, List.of());
    String last =
        there.stream()
            .max(
                Comparator.comparingLong((Task task) -> task.createdAt().millis())
                    .thenComparing(Task::taskArn))
            .map(Task::taskArn)
            .orElse("");
    return "%s/%s/%d/%s".formatted(newest.id(), place, there.size(), last);
  }
}
