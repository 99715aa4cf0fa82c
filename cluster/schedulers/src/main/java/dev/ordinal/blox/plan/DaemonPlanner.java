package dev.ordinal.blox.plan;

import static java.util.stream.Collectors.groupingBy;

import dev.ordinal.blox.model.DaemonDeployment;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.Rollout;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.ServicePlanner;
import dev.ordinal.services.plan.Situation;
import dev.ordinal.services.plan.Starts;
import dev.ordinal.services.plan.TrackRecord;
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
 * Runs the daemon of an environment as a service with the strategy {@code DAEMON}: once on each
 * instance, never twice. Only a drained instance differs: it loses its daemons last.
 */
public final class DaemonPlanner {
  private final Environment environment;
  private final DaemonDeployment newest;
  private final Function<String, TaskDefinition> definitions;
  private final Situation situation;
  private final Map<String, List<Task>> tasks;
  private final Rollout rollout;
  private final ServiceDemand demand;

  private DaemonPlanner(
      Environment environment,
      Function<String, TaskDefinition> definitions,
      Situation situation,
      List<Task> tasks) {
    this.environment = environment;
    this.newest = environment.present().orElseThrow();
    this.definitions = definitions;
    this.situation = situation;
    this.tasks = tasks.stream().collect(groupingBy(Task::instanceId));
    this.rollout = new Rollout(service(), tasks, situation);
    TaskDefinition definition = definitions.apply(newest.taskDefinition());
    this.demand = new ServiceDemand(Needs.of(definition), rules(environment, definition));
  }

  /** The placement rules: one on each instance that meets the constraints of the definition. */
  public static Rules rules(Environment environment, TaskDefinition definition) {
    Rules asked = PlacementRules.of(environment.group(), definition);
    return new Rules(asked.group(), asked.queries(), true, asked.strategies());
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
    SortedMap<String, Instance> places = new TreeMap<>();
    instances.forEach(instance -> places.put(instance.id(), instance));
    Situation situation = new Situation(places, new TreeSet<>(), health);
    return new DaemonPlanner(environment, definitions, situation, tasks).plan(tasks);
  }

  private DaemonPlan plan(List<Task> all) {
    ServicePlan plan =
        ServicePlanner.plan(
            service(),
            demand,
            all,
            task -> Needs.of(task, definitions.apply(task.taskDefinitionArn())),
            situation);
    SortedMap<String, SortedMap<String, String>> starts = new TreeMap<>();
    SortedSet<String> started = new TreeSet<>();
    for (Starts each : plan.starts()) {
      if (each instanceof Starts.OneOnEach(String deployment, List<String> places)) {
        SortedMap<String, String> origins = new TreeMap<>();
        places.stream()
            .filter(place -> isPossible(place, deployment))
            .forEach(place -> origins.put(place, origin(place)));
        if (!origins.isEmpty()) {
          starts.put(deployment, origins);
          started.addAll(origins.keySet());
        }
      }
    }
    SortedSet<String> places = demand.daemonPlaces(situation.instances().values());
    SortedSet<String> missed = new TreeSet<>(places);
    missed.removeIf(this::isUp);
    return new DaemonPlan(
        starts,
        plan.stops().stream().filter(task -> isDue(task.instanceId(), places)).toList(),
        missed.stream().anyMatch(place -> isAwaited(place, started.contains(place))),
        missed.stream().filter(place -> !hasRoom(place) || hasFailed(place)).toList());
  }

  /** The daemon as a service. A completed deployment needs no older one to fall back on. */
  private ManagedService service() {
    boolean isDeployed = newest.status() == DaemonDeployment.Status.COMPLETED;
    return ManagedService.of(
        new Service(
            environment.name(),
            environment.name(),
            environment.cluster(),
            Service.Status.ACTIVE,
            0,
            newest.taskDefinition(),
            new Service.DeploymentConfiguration(100, 0),
            environment.deployments().stream()
                .limit(isDeployed ? 1 : Long.MAX_VALUE)
                .map(each ->
                    new Deployment(
                        each.id(),
                        Deployment.Status.PRIMARY,
                        each.taskDefinition(),
                        0,
                        each.createdAt(),
                        each.createdAt()))
                .toList(),
            List.of(),
            List.of(),
            null,
            newest.createdAt(),
            List.of(),
            List.of(),
            Service.DAEMON));
  }

  /**
   * Whether a daemon may stop: on a drained instance they do so last, as they serve other tasks.
   */
  private boolean isDue(String place, SortedSet<String> places) {
    Instance instance = situation.instances().get(place);
    return places.contains(place)
        || (instance != null
            && !instance.takesTasks()
            && instance.taskGroups().stream().allMatch(Environment::isDaemon));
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
   * Whether the deployment waits for an instance. It does not wait where there is no room, unless
   * it has not proved healthy yet, nor where the daemon pauses.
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

  /** Whether the newest daemon has room, if need be in place of an older one that runs there. */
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
    return Planner.obstacle(at(place), Needs.of(definition), rules(environment, definition))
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
