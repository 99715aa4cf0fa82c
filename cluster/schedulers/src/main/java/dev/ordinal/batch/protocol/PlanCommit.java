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
import dev.ordinal.manager.catalog.PlanReasons;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Carries out one plan; {@link #run} shows the steps. */
final class PlanCommit {
  private final Engine engine;
  private final StateFeed feed;
  private final Dispatcher dispatcher;
  private final PlanLimits limits;
  private final Plan plan;
  private final Moment now;
  private final Refusals refusals = new Refusals();

  /** Holds the starts that have no capacity so far, by their owner. */
  private final Map<String, Blocked> blocked = new LinkedHashMap<>();

  /** Holds the IDs of the jobs that have started on free capacity. */
  private final Set<String> started = new HashSet<>();

  /** Holds the IDs of the jobs that were refused because a rival comes first. */
  private final Set<String> outranked = new HashSet<>();

  record Blocked(Decision start, Turn turn) {}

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
    items.get(Item.Action.SUSPEND).stream()
        .filter(each -> each.successor().isEmpty())
        .forEach(this::release);
    launch(items.get(Item.Action.START));
    List<Decision> restarts =
        items.get(Item.Action.START).stream()
            .filter(each -> each.status().phase() == UnitStatus.Phase.STOPPING)
            .toList();
    List<Decision> suspensions =
        items.get(Item.Action.SUSPEND).stream()
            .filter(each ->
                each.status().phase() == UnitStatus.Phase.RUNNING || each.successor().isPresent())
            .toList();
    refuseIfRivalComesFirst(restarts);
    refuseIfRivalComesFirst(items.get(Item.Action.MOVE));
    handOver(
        suspensions,
        items.get(Item.Action.MOVE).stream()
            .filter(each -> !outranked.contains(each.id()))
            .toList());
    launch(items.get(Item.Action.WAIT).stream().filter(each -> each.item().getQueues()).toList());
    boolean hasReserved = !blocked.isEmpty() && preempt();
    blocked
        .values()
        .forEach(each -> refusals.add(each.start.id(), each.turn.reason().orElseThrow()));
    // A start that has passed the reservation of a lower rank finds its capacity at the next try.
    return refusals.result(plan, now, hasReserved && !blocked.isEmpty());
  }

  /** Ends the waiting reservations of the starts that the plan does not repeat. */
  void releaseUnasked() {
    Reservations all = ReservationRows.in(feed.seen(), feed.cluster());
    QueueSpec queue = JobUnit.queueOf(feed.scheduler());
    Set<String> holders = queue.holders(all);
    plan.getItemsList().stream()
        .filter(PlanCommit::wantsRoom)
        .forEach(item -> holders.remove(queue.ownerPrefix() + item.getJob()));
    ReservationWrites.deleteAll(
        engine.store(),
        feed.cluster(),
        holders.stream()
            .flatMap(owner -> all.of(owner).stream())
            .filter(Reservation::waits)
            .toList());
  }

  private static boolean wantsRoom(Item item) {
    return item.getAction() == Item.Action.START || item.getQueues();
  }

  /** Suspends a job that has only reserved its capacity so far. */
  private void release(Decision suspension) {
    Reservation room = suspension.status().reservation();
    if (room != null
        && !engine
            .store()
            .changeIf(
                seen -> UnitLauncher.goesOn(seen, suspension.unit()),
                draft -> ReservationWrites.delete(draft, feed.cluster(), room))) {
      refusals.addConflict(suspension.id());
    }
  }

  private PolicyPlanner planner() {
    return new PolicyPlanner(
        CatalogView.of(engine.store().latest(), feed.cluster(), now), engine.chance());
  }

  /** Refuses the jobs that would reserve free capacity which a rival is about to take. */
  private void refuseIfRivalComesFirst(List<Decision> leaving) {
    PolicyPlanner planner = planner();
    for (Decision each : leaving) {
      Turn turn =
          planner.next(
              each.unit().entry(each.unit().resolved().arrival(), each.instances()).afterStops());
      if (turn.shortage() == Turn.Shortage.RIVAL) {
        blocked.remove(each.unit().owner());
        refusals.add(each.id(), turn.reason().orElseThrow());
        outranked.add(each.id());
      }
    }
  }

  /** Starts the jobs for which capacity is free. */
  private void launch(List<Decision> starts) {
    if (starts.isEmpty()) {
      return;
    }
    PolicyPlanner planner = planner();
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
    started.addAll(new UnitLauncher(engine, engine.clock(), feed.cluster()).launch(placed));
    placed.stream()
        .map(each -> each.unit().id())
        .filter(id -> !started.contains(id))
        .forEach(refusals::addConflict);
  }

  private void handOver(List<Decision> suspensions, List<Decision> moves) {
    List<Task> stopping = feed.units().stopping();
    boolean freesRoom = !suspensions.isEmpty() || !moves.isEmpty() || !stopping.isEmpty();
    Handover handover = new Handover(engine.store(), feed.cluster(), now, refusals, started);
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
      handover.tell(feed.units().memory());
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
    PlanPreemption requests = new PlanPreemption(engine.store(), feed, limits, plan, blocked);
    boolean hasChanged =
        dispatcher.reserve(
            JobUnit.queueOf(feed.scheduler()),
            blocked.values().stream().map(Blocked::turn).toList(),
            requests);
    requests.finish().forEach(blocked::remove);
    return hasChanged;
  }

  /** Returns the shapes that would take any capacity which rivals and ceilings leave them. */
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
    if (!plan.getReason().isEmpty()) {
      reasons.put(PlanReasons.OTHERS, quoted(plan.getReason()));
    }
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
      return Optional.of(quoted(item.getReason()));
    }
    return refusals
        .of(item.getJob())
        .filter(each -> wantsRoom(item) && each.getCause() != Refusal.Cause.STALE)
        .map(each -> "Scheduler " + feed.scheduler() + " could not start it. " + each.getMessage());
  }

  private String quoted(String reason) {
    return "Scheduler " + feed.scheduler() + " says: " + reason;
  }
}
