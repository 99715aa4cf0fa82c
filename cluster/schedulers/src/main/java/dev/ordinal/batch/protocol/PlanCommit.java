package dev.ordinal.batch.protocol;

import com.google.common.collect.ListMultimap;
import dev.ordinal.batch.UnitLauncher;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.queue.CatalogView;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.PolicyPlanner;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.PlanResult;
import dev.ordinal.proto.scheduler.v1.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Carries out one plan; {@link #run} shows the steps. */
final class PlanCommit {
  private final Engine engine;
  private final StateFeed feed;
  private final Dispatcher dispatcher;
  private final PlanLimits limits;
  private final Plan plan;
  private final Moment now;
  private final Refusals refusals = new Refusals();

  /** Holds the starts that have no room so far, by their owner. */
  private final Map<String, Blocked> blocked = new LinkedHashMap<>();

  private record Blocked(Decision start, Turn turn) {}

  PlanCommit(Engine engine, StateFeed feed, Dispatcher dispatcher, PlanLimits limits, Plan plan) {
    this.engine = engine;
    this.feed = feed;
    this.dispatcher = dispatcher;
    this.limits = limits;
    this.plan = plan;
    this.now = new Moment(engine.clock().millis());
  }

  PlanResult run() {
    ListMultimap<Item.Action, Decision> items =
        new PlanAdmission(feed, limits, now, refusals).admit(plan);
    release(items.get(Item.Action.SUSPEND));
    launch(items.get(Item.Action.START));
    handOver(
        items.get(Item.Action.SUSPEND).stream()
            .filter(each -> each.status().phase() == UnitStatus.Phase.RUNNING)
            .toList(),
        items.get(Item.Action.MOVE));
    boolean hasReserved = !blocked.isEmpty() && preempt();
    blocked
        .values()
        .forEach(each -> refusals.add(each.start.id(), each.turn.reason().orElseThrow()));
    // A start that has passed the reservation of a lower rank finds its room at the next try.
    return refusals.result(plan, now, hasReserved && !blocked.isEmpty());
  }

  private Reservations reservations() {
    return ReservationRows.in(engine.store().latest(), feed.cluster());
  }

  /**
   * Ends the reservations of suspended jobs, and the waiting ones of starts that the plan does not
   * repeat.
   */
  private void release(List<Decision> suspensions) {
    Reservations all = reservations();
    QueueSpec queue = JobUnit.queueOf(feed.scheduler());
    Set<String> holders = queue.holders(all);
    plan.getItemsList().stream()
        .filter(item -> item.getAction() == Item.Action.START)
        .forEach(item -> holders.remove(queue.ownerPrefix() + item.getJob()));
    ReservationWrites.deleteAll(
        engine.store(),
        feed.cluster(),
        Stream.concat(
                holders.stream()
                    .flatMap(owner -> all.of(owner).stream())
                    .filter(Reservation::waits),
                suspensions.stream()
                    .flatMap(each -> Stream.ofNullable(each.status().reservation())))
            .toList());
  }

  /** Starts the jobs for which room is free. */
  private void launch(List<Decision> starts) {
    if (starts.isEmpty()) {
      return;
    }
    PolicyPlanner planner =
        new PolicyPlanner(
            CatalogView.of(engine.store().latest(), feed.cluster(), now), engine.chance());
    // A policy keeps its own order, so each start counts as the oldest of its rank and share.
    Map<Entitlement, Arrival> oldest = new HashMap<>();
    feed.units()
        .backlog()
        .head(true)
        .work()
        .forEach(work -> oldest.putIfAbsent(work.entitlement(), work.arrival()));
    List<UnitLauncher.Start> placed = new ArrayList<>();
    for (Decision start : starts) {
      JobUnit unit = start.unit();
      Turn turn =
          planner.next(
              unit.entry(
                  oldest.getOrDefault(unit.job().entitlement(), unit.resolved().arrival()),
                  start.instances()));
      if (turn.isBlocked()) {
        blocked.put(unit.owner(), new Blocked(start, turn));
      } else {
        placed.add(
            new UnitLauncher.Start(
                unit, start.instances().isEmpty() ? turn.places() : start.instances()));
      }
    }
    Set<String> started = new UnitLauncher(engine, engine.clock(), feed.cluster()).launch(placed);
    placed.stream()
        .map(each -> each.unit().id())
        .filter(id -> !started.contains(id))
        .forEach(refusals::addConflict);
  }

  private void handOver(List<Decision> suspensions, List<Decision> moves) {
    List<Task> stopping = feed.units().stopping();
    boolean freesRoom = !suspensions.isEmpty() || !moves.isEmpty() || !stopping.isEmpty();
    Handover handover = new Handover(engine.store(), feed.cluster(), now, refusals);
    handover.plan(
        suspensions,
        moves,
        blocked.values().stream()
            .filter(each ->
                each.turn.needsRoom()
                    ? freesRoom
                    : each.start.status().phase() == UnitStatus.Phase.STOPPING)
            .map(Blocked::start)
            .toList(),
        stopping);
    blocked.values().removeIf(each -> handover.successors().contains(each.start.id()));
    if (handover.successors().isEmpty() || limits.handovers().tryTake(1)) {
      handover.commit();
    } else {
      handover
          .jobs()
          .forEach(id ->
              refusals.add(
                  id,
                  Refusal.Cause.LIMIT,
                  "At most %d plans a second hand over room, on average."
                      .formatted(PlanLimits.HANDOVERS_A_SECOND)));
    }
  }

  /**
   * Reserves and preempts as for any waiting work, and returns whether that has changed anything.
   */
  private boolean preempt() {
    boolean hasChanged =
        dispatcher.reserve(
            JobUnit.queueOf(feed.scheduler()),
            blocked.values().stream().map(Blocked::turn).toList(),
            work ->
                Optional.ofNullable(blocked.get(work.owner())).map(each -> each.start.request()));
    Reservations all = reservations();
    blocked.keySet().removeIf(owner -> !all.of(owner).stream().allMatch(Reservation::waits));
    return hasChanged;
  }

  /** Returns the shapes that would take any room which rivals and ceilings leave them. */
  Set<Shape> asked() {
    return blocked.values().stream()
        .filter(
            each -> each.start.instances().isEmpty() || each.turn.shortage() != Turn.Shortage.ROOM)
        .map(each -> each.turn.work().shape())
        .collect(Collectors.toSet());
  }

  /** Returns why jobs wait after this plan, by their names. */
  SequencedMap<String, String> reasons() {
    SequencedMap<String, String> reasons = new LinkedHashMap<>();
    for (Item item : plan.getItemsList()) {
      reason(item)
          .ifPresent(text ->
              feed.units()
                  .unit(item.getJob())
                  .ifPresent(status -> reasons.putIfAbsent(status.unit().job().name(), text)));
    }
    return reasons;
  }

  private Optional<String> reason(Item item) {
    if (!item.getReason().isEmpty()) {
      return Optional.of("Scheduler " + feed.scheduler() + " says: " + item.getReason());
    }
    return refusals
        .of(item.getJob())
        .filter(
            each -> item.getAction() == Item.Action.START && each.getCause() != Refusal.Cause.STALE)
        .map(each -> "Scheduler " + feed.scheduler() + " could not start it. " + each.getMessage());
  }
}
