package dev.ordinal.services;

import dev.ordinal.common.Internal;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.engine.quota.QuotaCheck;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.Starts;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Asks for preemption and reservations for services and daemons, and releases what they no longer
 * need. For one thread.
 */
@Internal
public final class ServicePreemption {
  private final Engine engine;

  /** Holds the queue of each cluster in which a group has been blocked. */
  private final Map<String, BlockedGroups> byCluster = new HashMap<>();

  public ServicePreemption(Engine engine) {
    this.engine = engine;
  }

  /** Returns the place of a group among the waiting work of its cluster. */
  public Arrival arrival(String cluster, String group) {
    return Optional.ofNullable(byCluster.get(cluster))
        .flatMap(blocked -> blocked.arrival(group))
        .orElseGet(() -> Arrival.at(new Moment(engine.clock().millis())));
  }

  /** Reserves for tasks that may go anywhere, unless one can start. Returns whether none can. */
  boolean reserve(TaskTemplate tasks, int count, Predicate<Catalog> isWanted) {
    Need need = Needs.of(tasks.definition());
    boolean isBlocked =
        isRefused(tasks, need)
            || new Planner(fleet(tasks), engine.chance())
                .choose(need, tasks.rules(), Choice.by(new Strategy.FirstFit()), List.of())
                .isEmpty();
    note(
        new PreemptionRequest(tasks.rules().group(), tasks, count, false, Where.BEST, isWanted),
        isBlocked);
    return isBlocked;
  }

  /** Reserves for a daemon on these instances. Returns whether it is blocked on any. */
  public boolean reserveOn(
      TaskTemplate tasks, List<String> instances, Predicate<Catalog> isWanted) {
    Need need = Needs.of(tasks.definition());
    String group = tasks.rules().group();
    Fleet fleet = fleet(tasks);
    List<Instance> lacking =
        instances.stream()
            .flatMap(id -> fleet.instance(id).stream())
            .filter(each -> !each.taskGroups().contains(group))
            .toList();
    boolean isBlocked =
        (!lacking.isEmpty() && isRefused(tasks, need))
            || lacking.stream()
                .anyMatch(each -> Planner.obstacle(each, need, tasks.rules()) != null);
    note(
        new PreemptionRequest(
            group,
            tasks,
            lacking.size(),
            false,
            new Where.On(lacking.stream().map(Instance::id).toList()),
            isWanted),
        isBlocked);
    return isBlocked;
  }

  private Fleet fleet(TaskTemplate tasks) {
    return ReservationRows.fleetFor(
        engine.store().latest(), tasks.cluster(), tasks.rules().group());
  }

  private boolean isRefused(TaskTemplate tasks, Need need) {
    Catalog seen = engine.store().latest();
    return new QuotaCheck(seen, tasks.cluster(), ReservationRows.in(seen, tasks.cluster()))
        .refusal(tasks.entitlement(), tasks.rules().group(), Resources.of(need), Resources.NONE)
        .isPresent();
  }

  /** A group waits from its first blocked task until it has nothing left to start. */
  private void note(PreemptionRequest request, boolean isBlocked) {
    TaskTemplate tasks = request.template();
    String scheduler = tasks.entitlement().scheduler();
    BlockedGroups queue =
        byCluster.computeIfAbsent(
            tasks.cluster(), cluster -> new BlockedGroups(engine.dispatcher(cluster, scheduler)));
    if (!isBlocked && queue.arrival(request.owner()).isEmpty()) {
      return;
    }

    WaitingWork work =
        new WaitingWork(
            request.owner(),
            request.shape(),
            request.count(),
            arrival(tasks.cluster(), request.owner()));
    queue.put(work);
    if (isBlocked) {
      boolean isAtCeiling = isRefused(tasks, work.shape().need());
      queue.reserve(
          Turn.lacking(isAtCeiling ? Turn.Shortage.QUOTA : Turn.Shortage.ROOM, work), request);
    }
  }

  /** Releases the reservations that a service does not need for this plan. */
  void trim(Catalog seen, Service service, ServicePlan plan, List<Task> tasks) {
    Name group = new Name(service.clusterName(), service.group());
    int starts = plan.starts().stream().mapToInt(Starts::count).sum();
    if (service.isActive() && service.isDaemon()) {
      trimDaemon(seen, group.cluster(), ServiceRecords.demand(seen, service).rules(), starts > 0);
      return;
    }
    long staying =
        tasks.stream()
            .filter(task ->
                !task.progress().isToStop()
                    && (service.isOfNewest(task) || plan.state() == ServicePlan.State.HALTED))
            .count();
    long lacking = service.isActive() ? Math.max(starts, service.desiredCount() - staying) : 0;
    Map<Reservation.Purpose, Integer> counts = new EnumMap<>(Reservation.Purpose.class);
    trim(seen, group, starts > 0, each -> counts.merge(each.purpose(), 1, Integer::sum) <= lacking);
  }

  /** Releases a daemon's reservations on the instances that have it, or that its rules exclude. */
  public void trimDaemon(Catalog seen, String cluster, Rules rules, boolean isStarting) {
    Fleet fleet = seen.fleet(cluster);
    trim(
        seen,
        new Name(cluster, rules.group()),
        isStarting,
        each ->
            each.instances().stream()
                .flatMap(id -> fleet.instance(id).stream())
                .allMatch(instance ->
                    !instance.taskGroups().contains(rules.group())
                        && rules.queries().stream().allMatch(query -> query.matches(instance))));
  }

  /** Releases all reservations of a group that is gone. */
  public void release(Catalog seen, Name group) {
    trim(seen, group, false, _ -> false);
  }

  /** A group that starts nothing keeps only its reservations for replacements. */
  private void trim(Catalog seen, Name group, boolean isStarting, Predicate<Reservation> isNeeded) {
    if (!isStarting) {
      Optional.ofNullable(byCluster.get(group.cluster()))
          .ifPresent(blocked -> blocked.remove(group.name()));
    }
    List<Reservation> unwanted = new ArrayList<>();
    for (Reservation each : ReservationRows.in(seen, group.cluster()).of(group.name())) {
      if ((!isStarting && each.purpose() != Reservation.Purpose.REPLACEMENT)
          || !isNeeded.test(each)) {
        unwanted.add(each);
      }
    }
    ReservationWrites.deleteAll(engine.store(), group.cluster(), unwanted);
  }
}
