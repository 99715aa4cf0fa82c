package dev.ordinal.batch.protocol;

import com.google.common.collect.Sets;
import dev.ordinal.batch.UnitLauncher;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.Allocation;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.engine.preemption.plan.SuccessorPlanner;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Suspends and moves the jobs of one plan, and reserves their capacity for its successors. The
 * reservations commit no later than the stops, so no other scheduler sees that capacity as free.
 */
final class Handover {
  /** A plan may search in vain for this many shapes. Each search may look at all instances. */
  private static final int FAILURES_MAX = 100;

  private static final int ROUNDS_MAX = 10;

  private final ClusterStore store;
  private final String cluster;
  private final ClusterSnapshot snapshot;
  private final Refusals refusals;

  /** Holds the IDs of the jobs that the plan has started on free capacity. */
  private final Set<String> started;

  /** Holds the steps that reserve, by the ID of their job. */
  private final Map<String, Step> reserving = new LinkedHashMap<>();

  private final List<Step> stopping = new ArrayList<>();

  /** Holds the IDs of the jobs that a step names as its successor. */
  private final Set<String> named = new HashSet<>();

  /** A step replaces the reservations of a unit. Without a new one, it stops its tasks. */
  private record Step(Decision decision, @Nullable Reservation reservation) {}

  Handover(ClusterStore store, String cluster, Moment now, Refusals refusals, Set<String> started) {
    this.started = started;
    this.store = store;
    this.cluster = cluster;
    this.snapshot = Preemption.snapshot(store.latest(), cluster, now);
    this.refusals = refusals;
  }

  /**
   * Decides who gets which capacity.
   *
   * @param starts those that have found no free capacity
   * @param earlier the scheduler's tasks that are stopping already
   */
  void plan(
      List<Decision> suspensions, List<Decision> moves, List<Decision> starts, List<Task> earlier) {
    List<Decision> suspending = new ArrayList<>(suspensions);
    List<Decision> moving = new ArrayList<>(moves);
    // A job that is refused stays, so the others must be planned again without its capacity.
    for (int round = 1; !planRound(suspending, moving, starts, earlier); round++) {
      if (round == ROUNDS_MAX) {
        Stream.concat(
                moving.stream(), suspending.stream().filter(each -> each.successor().isPresent()))
            .forEach(each ->
                refusals.add(
                    each.id(),
                    Refusal.Cause.LIMIT,
                    "Too many items of the plan depend on others that lack room."));
        moving.clear();
        suspending.removeIf(each -> each.successor().isPresent());
      }
    }
    Stream.concat(moving.stream(), suspending.stream())
        .forEach(each -> stopping.add(new Step(each, null)));
    stopping.forEach(step -> step.decision.successor().ifPresent(named::add));
  }

  /** Removes the suspensions and moves that are refused, and returns whether there was none. */
  private boolean planRound(
      List<Decision> suspensions, List<Decision> moves, List<Decision> starts, List<Task> earlier) {
    SuccessorPlanner planner = planner(suspensions, moves, starts, earlier);
    if (!reserveAll(planner, moves)) {
      return false;
    }
    Set<Shape> failed = new HashSet<>();
    for (Decision start : starts) {
      boolean searches = start.instances().isEmpty();
      boolean isHopeless =
          searches && (failed.size() >= FAILURES_MAX || failed.contains(start.unit().shape()));
      if (!isHopeless && !reserve(planner, start) && searches) {
        failed.add(start.unit().shape());
      }
    }
    List<Decision> inVain =
        Stream.concat(suspensions.stream(), moves.stream())
            .filter(each ->
                each.successor()
                    .filter(id -> !started.contains(id) && !reserving.containsKey(id))
                    .isPresent())
            .toList();
    inVain.forEach(each -> refusals.addLostSuccessor(each.id(), each.item().getSuccessor()));
    suspensions.removeIf(each -> refusals.of(each.id()).isPresent());
    moves.removeIf(each -> refusals.of(each.id()).isPresent());
    return inVain.isEmpty();
  }

  private SuccessorPlanner planner(
      List<Decision> suspensions, List<Decision> moves, List<Decision> starts, List<Task> earlier) {
    List<Task> leaving = new ArrayList<>(earlier);
    Stream.concat(suspensions.stream(), moves.stream())
        .forEach(each -> leaving.addAll(each.status().live()));
    return new SuccessorPlanner(
        snapshot,
        leaving,
        Stream.of(suspensions, moves, starts)
            .flatMap(List::stream)
            .map(each -> each.unit().owner())
            .toList());
  }

  /** Removes the moves that lack capacity, and returns whether there was none. */
  private boolean reserveAll(SuccessorPlanner planner, List<Decision> moves) {
    reserving.clear();
    for (Decision move : moves) {
      if (!reserve(planner, move)) {
        refusals.add(
            move.id(),
            Refusal.Cause.NO_ROOM,
            "These instances or its ceiling lack room, so it stays where it is.");
      }
    }
    return !moves.removeIf(move -> !reserving.containsKey(move.id()));
  }

  private boolean reserve(SuccessorPlanner planner, Decision successor) {
    Optional<Reservation> found =
        planner.reserve(successor.request().asSuccessor(), successor.instances());
    found.ifPresent(room -> reserving.put(successor.id(), new Step(successor, room)));
    return found.isPresent();
  }

  /** Returns the IDs of the jobs that get a reservation. */
  Set<String> successors() {
    return reserving.keySet();
  }

  /** Returns the IDs of all jobs that it changes. */
  Set<String> jobs() {
    return Sets.union(
        successors(),
        stopping.stream().map(step -> step.decision.id()).collect(Collectors.toSet()));
  }

  /** Commits in one transaction, unless the steps are too many for that. */
  void commit() {
    // The starts come first, because the other steps may depend on them.
    List<Step> steps =
        Stream.concat(
                reserving.values().stream()
                    .sorted(Comparator.comparing(step -> step.decision.status().isPlaced())),
                stopping.stream())
            .toList();
    for (int done = 0; done < steps.size(); ) {
      List<Step> rest = steps.subList(done, steps.size());
      Set<String> stale = new HashSet<>();
      done +=
          store.change(draft -> {
            stale.clear();
            return draft.changeSome(
                rest,
                (part, step) -> {
                  String id = step.decision.id();
                  if (Stream.of(id, step.decision.item().getSuccessor())
                          .anyMatch(each -> stale.contains(each) || refusals.of(each).isPresent())
                      || !holds(part, step)) {
                    stale.add(id);
                  } else {
                    write(part, step);
                  }
                });
          });
      stale.forEach(refusals::addConflict);
    }
  }

  /** Tells for whom each job was stopped. Without a named successor, those are all of the plan. */
  void tell(PlanMemory memory) {
    for (Step step : stopping) {
      String id = step.decision.id();
      if (refusals.of(id).isEmpty()) {
        step.decision
            .successor()
            .map(Stream::of)
            .orElseGet(() -> successors().stream())
            .filter(each -> !each.equals(id))
            .limit(PlanMemory.SUCCESSORS_MAX)
            .forEach(each -> memory.noteSuspension(id, each));
      }
    }
  }

  private boolean holds(Draft draft, Step step) {
    UnitStatus status = step.decision.status();
    return UnitLauncher.goesOn(draft, status.unit())
        && (status.phase() != UnitStatus.Phase.RUNNING
            || status.live().stream().allMatch(task -> canStop(draft, task)))
        && (step.reservation == null
            || (hasSameReservations(draft, status)
                && keepsTarget(draft, step.decision, step.reservation)));
  }

  /**
   * A job gives up its capacity only if no other task has come to its target, or its successor's.
   */
  private boolean keepsTarget(Draft draft, Decision job, Reservation target) {
    return !(job.status().isPlaced() || named.contains(job.id()))
        || target.instances().stream().allMatch(id -> hasNoNewTask(draft, id));
  }

  private boolean hasNoNewTask(Draft draft, String instance) {
    Set<String> known =
        snapshot.instance(instance).orElseThrow().tasks().stream()
            .map(Allocation::id)
            .collect(Collectors.toSet());
    return draft
        .view()
        .scan(Keys.PLACED.under(cluster, instance))
        .allMatch(row -> known.contains(Keys.last(row.key())));
  }

  private boolean canStop(Draft draft, Task task) {
    return draft.protection(cluster, task.id(), snapshot.now()).isEmpty()
        && draft
            .task(cluster, task.id())
            .filter(now -> now.value().progress().isToStop() == task.progress().isToStop())
            .isPresent();
  }

  /** Returns false if another copy of the scheduler has reserved for the unit. */
  private boolean hasSameReservations(Draft draft, UnitStatus status) {
    String owner = status.unit().owner();
    List<String> known =
        snapshot.reservations().of(owner).stream()
            .filter(each -> each.waits() || status.reservation() != null)
            .map(Reservation::id)
            .toList();
    return draft
        .view()
        .scan(ReservationRows.rowsOf(cluster, owner))
        .allMatch(row -> known.contains(Keys.last(row.key())));
  }

  private void write(Draft draft, Step step) {
    JobUnit unit = step.decision.unit();
    Reservation held = step.decision.status().reservation();
    if (step.reservation != null) {
      snapshot
          .reservations()
          .of(unit.owner())
          .forEach(each -> ReservationWrites.delete(draft, cluster, each));
      ReservationWrites.put(draft, cluster, step.reservation);
    } else if (held != null && step.decision.item().getAction() == Item.Action.SUSPEND) {
      ReservationWrites.delete(draft, cluster, held);
    } else {
      String reason = Preemptor.suspending(unit.job().entitlement()).reason();
      step.decision.status().live().forEach(task -> draft.stop(cluster, task.id(), reason));
    }
  }
}
