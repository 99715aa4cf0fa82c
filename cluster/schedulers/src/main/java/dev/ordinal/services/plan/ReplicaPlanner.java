package dev.ordinal.services.plan;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Suppliers;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Pruner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the desired number of tasks, within the limits for healthy and for existing tasks ("Amazon
 * ECS service definition parameters", deployment configuration). While a deployment fails, missing
 * healthy tasks are replaced from the one before.
 */
final class ReplicaPlanner {
  private static final int WORTH_MAX = 4;

  private final Service service;
  private final UnhealthyTasks unhealthy;
  private final ServiceDemand demand;
  private final Situation situation;
  private final Health health;
  private final Rollout rollout;
  private final long wanted;

  /** The least number of healthy tasks now. */
  private final long least;

  /** Tasks of the newest deployment that may stay where they are. */
  private final List<Task> current = new ArrayList<>();

  /** Tasks on lost instances that have not been told to stop. */
  private final List<Task> lost = new ArrayList<>();

  /** All other tasks that are neither stopping nor unhealthy. */
  private final List<Task> others = new ArrayList<>();

  /** Those of the newest deployment, once the tasks are sorted. */
  private final Supplier<Vacancies> vacancies;

  ReplicaPlanner(
      Service service,
      ServiceDemand demand,
      Situation situation,
      Rollout rollout,
      UnhealthyTasks unhealthy) {
    this.service = service;
    this.unhealthy = unhealthy;
    this.demand = demand;
    this.situation = situation;
    this.health = situation.health();
    this.rollout = rollout;
    this.wanted = service.desiredCount();
    this.least = rollout.isSuspended() ? wanted : service.deploymentConfiguration().least(wanted);
    this.vacancies =
        Suppliers.memoize(() ->
            new Vacancies(
                service, service.deployments().getFirst().id(), situation.homes(), current));
  }

  /**
   * The next step.
   *
   * @param taken returns what a task uses on its instance
   */
  ServicePlan plan(List<Task> tasks, Function<Task, Need> taken) {
    tasks.stream().filter(task -> !task.progress().isToStop()).forEach(this::sort);
    long stopping = count(tasks, this::isStopping);
    long existing = count(tasks, task -> !task.progress().isToStop()) + stopping;
    long spare = service.deploymentConfiguration().most(wanted) - existing;
    long room = Math.max(0, spare);
    int restored = Math.toIntExact(Math.min(room, missing()));
    long lacking = rollout.isHalted() ? 0 : wanted - current.size();
    int fresh = Math.toIntExact(Math.clamp(lacking, 0, room - restored));
    Optional<String> move = room > 0 && existing == wanted ? move() : Optional.empty();
    boolean pauses = (fresh > 0 || move.isPresent()) && pauses();
    List<Starts> starts = new ArrayList<>();
    if (restored > 0) {
      List<Task> standing =
          Stream.concat(
                  current.stream().filter(health::isHealthy), others.stream().filter(this::stands))
              .toList();
      String fallback = rollout.fallback().orElseThrow();
      starts.addAll(
          startsOf(new Vacancies(service, fallback, situation.homes(), standing), restored));
    }
    if (fresh > 0 && !pauses) {
      starts.addAll(startsOf(vacancies.get(), fresh));
    } else if (move.isPresent() && !pauses) {
      starts.add(new Starts.OneOnEach(service.deployments().getFirst().id(), List.of(move.get())));
    }
    List<Task> stops = stops();
    stops.addAll(replaced(lacking, spare + stopping + stops.size()));
    if (stops.isEmpty() && stopping == 0) {
      unhealthyInTheWay(situation.isAtCeiling() && hasPlace() ? 0 : room, taken)
          .ifPresent(stops::add);
    }
    boolean isChanging =
        !starts.isEmpty()
            || !stops.isEmpty()
            || stopping > 0
            || !lost.isEmpty()
            || !unhealthy.isEmpty();
    return new ServicePlan(
        starts,
        stops,
        ServicePlanner.keepEnding(service, wanted, tasks, health)
            ? ServicePlan.State.FAILING
            : pauses ? ServicePlan.State.PAUSING : state(isChanging),
        ServicePlanner.needed(
            service, tasks, situation, isDeployed() ? Optional.empty() : rollout.fallback()));
  }

  private List<Starts> startsOf(Vacancies open, int count) {
    return open.starts(
        count,
        id ->
            Optional.ofNullable(situation.instances().get(id)).filter(this::takesTask).isPresent(),
        id -> others.stream().anyMatch(task -> task.instanceId().equals(id)));
  }

  /** The instance that gets a further task, so that a fuller zone can give one up. */
  private Optional<String> move() {
    return situation.features().rebalances()
            && current.size() == wanted
            && isDeployed()
            && !situation.isAtCeiling()
            && !situation.homes().bind(service)
        ? new ZoneBalance(demand, situation).destination(current)
        : Optional.empty();
  }

  private boolean isMoving() {
    return situation.features().rebalances()
        && current.size() == wanted + 1
        && new ZoneBalance(demand, situation).isMoving(current);
  }

  private void sort(Task task) {
    if (situation.isLost(task)) {
      lost.add(task);
    } else if (!unhealthy.has(task)) {
      (service.isOfNewest(task)
                  && situation.isHome(task)
                  && !situation.features().hasOtherImage(task)
              ? current
              : others)
          .add(task);
    }
  }

  /** Whether the task was told to stop and may still run. It counts towards the maximum. */
  private boolean isStopping(Task task) {
    return task.progress().isToStop() && !task.progress().isStopped() && !situation.isLost(task);
  }

  /**
   * Chooses the unhealthy and lost tasks that healthy ones have replaced. A lost task may return,
   * so it stops earlier only if the maximum keeps a replacement from starting.
   *
   * @param spare how many tasks the maximum allows once the stopping ones have ended
   */
  private List<Task> replaced(long lacking, long spare) {
    if (lost.isEmpty() && unhealthy.isEmpty()) {
      return List.of();
    }
    long healthy = count(current, health::isHealthy) + count(others, health::isHealthy);
    long placeable = Math.max(missing(), hasPlace() ? lacking : 0);
    long count = Math.max(healthy + lost.size() - wanted, placeable > 0 ? placeable - spare : 0);
    return Stream.concat(
            unhealthy.surplus(healthy).stream(), lost.stream().limit(Math.max(0, count)))
        .toList();
  }

  /** One unhealthy task, if no replacement is starting, and none can start while it runs. */
  private Optional<Task> unhealthyInTheWay(long room, Function<Task, Need> taken) {
    if (unhealthy.isEmpty()
        || (room > 0 && hasPlace())
        || Stream.concat(current.stream(), others.stream())
            .anyMatch(task -> !health.isHealthy(task) && !health.isLate(task))) {
      return Optional.empty();
    }
    return unhealthy.next(task ->
        room == 0
            || (!rollout.isHalted()
                && fits(
                    situation
                        .instance(task)
                        .without(taken.apply(task), task.group(), task.gpuIds()))));
  }

  /**
   * Whether the next start must wait. It need not if an instance has joined, as that may solve the
   * problem.
   */
  private boolean pauses() {
    TrackRecord progress = rollout.progress();
    return progress.pauseMillis(service.desiredCount(), situation.now()) > 0
        && !situation.hasJoinedAfter(progress.lastFailureMillis());
  }

  /** The number of missing healthy tasks that must be replaced from the last good deployment. */
  private long missing() {
    long standing = count(current, health::isHealthy) + count(others, this::stands);
    boolean isMissed = rollout.fallback().isPresent() && standing < least && isFailing();
    return isMissed && rollout.fallbackPauseMillis(service.desiredCount()) == 0
        ? least - standing
        : 0;
  }

  /** Whether an older task is ready, or is starting, on an instance where it may stay. */
  private boolean stands(Task task) {
    return situation.isHome(task) && (health.isReady(task) || rollout.isOfFallback(task));
  }

  /** Whether the newest deployment is failing. */
  private boolean isFailing() {
    return rollout.isHalted()
        || rollout.progress().failures() > 0
        || current.stream().anyMatch(health::isLate)
        || (current.size() < wanted && !hasPlace());
  }

  private boolean hasPlace() {
    return situation.instances().values().stream().anyMatch(this::fits);
  }

  private boolean fits(Instance instance) {
    return vacancies.get().allow(instance.id()) && takesTask(instance);
  }

  private boolean takesTask(Instance instance) {
    return Planner.obstacle(instance, demand.need(), demand.rules()) == null;
  }

  private static long count(List<Task> tasks, Predicate<Task> which) {
    return tasks.stream().filter(which).count();
  }

  /** Whether the newest deployment has replaced all others. */
  private boolean isDeployed() {
    return others.isEmpty() && rollout.isComplete(current, wanted);
  }

  private ServicePlan.State state(boolean isChanging) {
    if (isChanging || isMoving()) {
      return ServicePlan.State.CHANGING;
    } else if (isDeployed()) {
      return ServicePlan.State.STEADY;
    } else if (current.size() > wanted || others.stream().anyMatch(situation::isProtected)) {
      return ServicePlan.State.PROTECTED;
    }
    boolean isWaiting =
        !current.stream().allMatch(health::isHealthy) || !others.stream().allMatch(health::isReady);
    return isWaiting ? ServicePlan.State.CHANGING : ServicePlan.State.STUCK;
  }

  private List<Task> stops() {
    List<Task> stops = new ArrayList<>(scaledIn());
    if (rollout.isHalted()) {
      stoppable(current).stream().filter(task -> !health.isReady(task)).forEach(stops::add);
    }
    long healthy = count(current, health::isHealthy) - count(stops, health::isHealthy);
    // A protected task cannot stop in place of a healthy one, so it counts only if it is healthy.
    List<Task> running =
        others.stream()
            .filter(
                task -> situation.isProtected(task) ? health.isHealthy(task) : health.isReady(task))
            .toList();
    List<Task> waiting = stoppable(others).stream().filter(task -> !health.isReady(task)).toList();
    long awaited = Math.max(0, least - healthy - count(running, situation::isHome));
    waiting.stream().filter(task -> !isGood(task)).forEach(stops::add);
    waiting.stream().filter(this::isGood).skip(awaited).forEach(stops::add);
    List<Task> leaving = leaving(running, healthy + running.size() - least);
    List<Task> good = leaving.stream().filter(this::isGood).toList();
    leaving.stream().filter(task -> !isGood(task)).forEach(stops::add);
    long surplus = Math.max(0, healthy + running.size() - (leaving.size() - good.size()) - wanted);
    good.stream().limit(surplus).forEach(stops::add);
    good.stream().skip(surplus).filter(situation::isReached).limit(makingWay()).forEach(stops::add);
    return stops;
  }

  /**
   * Chooses the tasks of the newest deployment that exceed the desired count. A protected one
   * counts only if it is healthy, as a healthy task would stop in its place.
   */
  private List<Task> scaledIn() {
    if (current.size() <= wanted || isMoving()) {
      return List.of();
    }
    List<Task> counted =
        current.stream()
            .filter(task -> !situation.isProtected(task) || health.isHealthy(task))
            .toList();
    long surplus = counted.size() - wanted;
    return demand.isDivided() ? leavingProviders(counted, surplus) : leaving(counted, surplus);
  }

  /**
   * Chooses the tasks of low worth, then those beyond the portions of their providers, and then any
   * in place of protected ones.
   */
  private List<Task> leavingProviders(List<Task> tasks, long count) {
    long most = Math.clamp(count, 0, ServicePlan.STOPS_MAX);
    long ofLowWorth = count(stoppable(tasks), task -> worth(task) < WORTH_MAX);
    List<Task> stops = new ArrayList<>(leaving(tasks, Math.min(most, ofLowWorth)));
    stops.addAll(beyondPortions(without(tasks, stops)).limit(most - stops.size()).toList());
    stops.addAll(leaving(without(tasks, stops), most - stops.size()));
    return stops;
  }

  private static List<Task> without(List<Task> tasks, List<Task> some) {
    Set<String> ids = some.stream().map(Task::id).collect(toSet());
    return tasks.stream().filter(task -> !ids.contains(task.id())).toList();
  }

  /** Chooses the tasks that their capacity providers have too many. */
  private Stream<Task> beyondPortions(List<Task> tasks) {
    Map<String, Integer> portions = new HashMap<>();
    CapacityProviderStrategy.divide(demand.providers(), List.of(), service.desiredCount())
        .forEach(each -> portions.put(each.provider(), each.count()));
    return tasks.stream()
        .collect(
            groupingBy(
                task -> String.valueOf(task.setup().capacityProviderName()),
                TreeMap::new,
                toList()))
        .entrySet()
        .stream()
        .flatMap(each ->
            leaving(
                each.getValue(),
                (long) each.getValue().size() - portions.getOrDefault(each.getKey(), 0))
                .stream());
  }

  private List<Task> stoppable(List<Task> tasks) {
    return tasks.stream().filter(task -> !situation.isProtected(task)).toList();
  }

  /** How many good tasks may stop for the newest deployment; fewer after a failure. */
  private long makingWay() {
    return rollout.isHalted() || rollout.progress().failures() > 0
        ? rollout.atOnce()
        : Long.MAX_VALUE;
  }

  /** Whether the task stays while the newest deployment fails. */
  private boolean isGood(Task task) {
    return rollout.isOfFallback(task) && situation.isHome(task);
  }

  /** Chooses up to {@code count} unprotected tasks to stop, the least valuable first. */
  private List<Task> leaving(List<Task> tasks, long count) {
    List<Task> leaving = new ArrayList<>();
    if (count <= 0) {
      return leaving;
    }
    List<Task> staying = new ArrayList<>(stoppable(tasks));
    staying.sort(Comparator.comparing(Task::taskArn));
    Pruner pruner =
        new Pruner(
            situation.instances().values(),
            demand.rules().strategies(),
            demand.need(),
            tasks.stream().filter(situation::isHome).map(Task::instanceId).toList());
    long most = Math.min(count, ServicePlan.STOPS_MAX);
    for (List<Task> equals :
        staying.stream().collect(groupingBy(this::worth, TreeMap::new, toList())).values()) {
      equals.stream()
          .filter(task -> !situation.isHome(task))
          .limit(most - leaving.size())
          .forEach(leaving::add);
      leaving.addAll(pruned(equals, most - leaving.size(), pruner));
    }
    return leaving;
  }

  /** Chooses up to {@code count} equally valuable tasks, those that suit the strategies least. */
  private List<Task> pruned(List<Task> equals, long count, Pruner pruner) {
    NavigableMap<String, Deque<Task>> byInstance =
        equals.stream()
            .filter(situation::isHome)
            .collect(groupingBy(Task::instanceId, TreeMap::new, toCollection(ArrayDeque::new)));
    List<Task> pruned = new ArrayList<>();
    while (pruned.size() < count && !byInstance.isEmpty()) {
      String instance = pruner.next(byInstance.navigableKeySet());
      Deque<Task> there = Objects.requireNonNull(byInstance.get(instance));
      pruned.add(there.removeFirst());
      if (there.isEmpty()) {
        byInstance.remove(instance);
      }
    }
    return pruned;
  }

  /**
   * Tasks whose machine may be lost are worth least: another may have replaced them. Then come
   * those that are not ready, those that are not healthy yet, and those that cannot stay.
   */
  private int worth(Task task) {
    boolean isHealthy = health.isHealthy(task);
    if (service.isOfNewest(task) && !situation.isReached(task)) {
      return -1;
    } else if (!health.isReady(task)) {
      return 0;
    } else if (!isHealthy && !rollout.isOfFallback(task)) {
      return 1;
    } else if (!situation.isHome(task)) {
      return 2;
    }
    return isHealthy ? WORTH_MAX : 3;
  }
}
