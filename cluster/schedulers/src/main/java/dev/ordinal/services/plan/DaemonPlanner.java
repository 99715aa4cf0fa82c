package dev.ordinal.services.plan;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;

import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Keeps exactly one task of a service on each of its instances. As there are never two, an old task
 * ends before the new one starts. One instance goes first. Once its new task has proved healthy,
 * the others follow, as many at a time as may be missing. On a draining instance it stops last.
 */
final class DaemonPlanner {
  private static final Need NOTHING = new Need(0, 0, List.of(), List.of());

  private final Service service;
  private final Need need;
  private final Situation situation;
  private final Rollout rollout;

  /** The IDs of the instances that may run it. */
  private final SortedSet<String> allowed;

  /** Those of them that are there, which should run it. */
  private final SortedSet<String> places;

  /** Tasks of the newest deployment, one on each instance. */
  private final List<Task> current = new ArrayList<>();

  /** Tasks of older deployments that run on the right instances, or are starting there again. */
  private final List<Task> older = new ArrayList<>();

  private final List<Task> stops = new ArrayList<>();

  DaemonPlanner(Service service, ServiceDemand demand, Situation situation, Rollout rollout) {
    this.service = service;
    this.need = demand.need();
    this.situation = situation;
    this.rollout = rollout;
    this.allowed = demand.daemonPlaces(situation.instances().values());
    this.places = new TreeSet<>(allowed);
    places.removeAll(situation.givenUp());
  }

  /**
   * The next step.
   *
   * @param taken returns what a task uses on its instance
   */
  ServicePlan plan(List<Task> tasks, Function<Task, Need> taken) {
    sort(tasks);
    stops.removeIf(situation::isProtected);
    List<Task> running = older.stream().filter(situation.health()::isReady).toList();
    List<Task> ready =
        running.stream()
            .filter(task -> situation.isReached(task) && !situation.isProtected(task))
            .filter(task ->
                Rollout.fits(situation.instance(task), taken.apply(task), task.gpuIds(), need))
            .toList();
    long healthy = current.stream().filter(situation.health()::isHealthy).count();
    long spare = healthy + running.size() - service.deploymentConfiguration().least(places.size());

    SortedSet<String> empty = new TreeSet<>(places);
    tasks.stream()
        .filter(task -> !task.progress().isStopped())
        .forEach(task -> empty.remove(task.instanceId()));
    List<Starts> starts = starts(empty, tasks);
    stops.addAll(rollout.givingWay(ready, spare, isStarting(starts)));
    boolean isChanging =
        !starts.isEmpty() || !stops.isEmpty() || tasks.stream().anyMatch(situation::isEnding);
    return new ServicePlan(
        starts,
        stops,
        ServicePlanner.keepEnding(service, places.size(), tasks, situation.health())
            ? ServicePlan.State.FAILING
            : isChanging ? ServicePlan.State.CHANGING : state(empty.isEmpty(), spare, ready),
        ServicePlanner.needed(
            service, tasks, situation, isDeployed() ? Optional.empty() : rollout.fallback()));
  }

  private void sort(List<Task> tasks) {
    SortedSet<String> taken = new TreeSet<>();
    List<Task> wanted =
        tasks.stream()
            .filter(task -> !task.progress().isToStop())
            .sorted(Comparator.comparing(Task::isRunning).reversed().thenComparing(Task::taskArn))
            .collect(toCollection(ArrayList::new));
    // A lost instance may come back with its task running.
    wanted.removeIf(task -> isLost(task.instanceId()));
    // The other tasks of a draining instance may need the daemon, for example for their logs.
    wanted.removeIf(task -> situation.busy().contains(task.instanceId()));
    for (Task task : wanted) {
      String instance = task.instanceId();
      boolean isReady = situation.health().isReady(task);
      if (!places.contains(instance)) {
        stops.add(task);
      } else if (service.isOfNewest(task)
          && (isReady || !rollout.isHalted())
          && taken.add(instance)) {
        current.add(task);
      } else if (!service.isOfNewest(task) && (isReady || rollout.isOfFallback(task))) {
        older.add(task);
      } else {
        stops.add(task);
      }
    }
  }

  private boolean isLost(String instance) {
    return allowed.contains(instance) && !places.contains(instance);
  }

  /**
   * Chooses a deployment for each instance by itself, as a task that fails on one may run on
   * others.
   */
  private List<Starts> starts(SortedSet<String> empty, List<Task> tasks) {
    Map<String, List<Task>> there = tasks.stream().collect(groupingBy(Task::instanceId));
    SortedMap<String, List<String>> starts = new TreeMap<>();
    for (String place : empty) {
      rollout
          .next(there.getOrDefault(place, List.of()), hasRoom(place))
          .ifPresent(next -> starts.computeIfAbsent(next, _ -> new ArrayList<>()).add(place));
    }
    return starts.entrySet().stream()
        .<Starts>map(each -> new Starts.OneOnEach(each.getKey(), each.getValue()))
        .toList();
  }

  /** Whether {@code starts} has a task of the newest deployment, on an instance with capacity. */
  private boolean isStarting(List<Starts> starts) {
    String newest = service.deployments().getFirst().id();
    return starts.stream()
        .anyMatch(each ->
            each instanceof Starts.OneOnEach(String deployment, List<String> places)
                && deployment.equals(newest)
                && places.stream().anyMatch(this::hasRoom));
  }

  private boolean hasRoom(String place) {
    Instance instance = situation.instances().get(place);
    return instance != null && Rollout.fits(instance, NOTHING, List.of(), need);
  }

  /** Whether the newest deployment has replaced all others. */
  private boolean isDeployed() {
    return older.isEmpty() && rollout.isComplete(current, places.size());
  }

  /** The state of the service if there is nothing to start or stop. */
  private ServicePlan.State state(boolean isFull, long spare, List<Task> ready) {
    boolean isWaiting = !current.stream().allMatch(situation.health()::isHealthy);
    if (isDeployed()) {
      return ServicePlan.State.STEADY;
    } else if (!isFull || rollout.progress().failures() > 0) {
      return ServicePlan.State.PAUSING;
    } else if (isWaiting || older.isEmpty()) {
      return ServicePlan.State.CHANGING;
    }
    if (older.stream().allMatch(situation::isProtected)) {
      return ServicePlan.State.PROTECTED;
    } else if (spare <= 0) {
      return ServicePlan.State.STUCK;
    }
    if (!ready.isEmpty()) {
      return ServicePlan.State.PAUSING;
    }
    return older.stream().anyMatch(situation::isReached)
        ? ServicePlan.State.CROWDED
        : ServicePlan.State.CHANGING;
  }
}
