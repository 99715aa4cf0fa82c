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
import dev.ordinal.proto.scheduler.v1.Refusal;
import java.util.ArrayList;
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
 * Suspends and moves the jobs of one plan, and reserves their room for its successors. The
 * reservations commit no later than the stops, so no other scheduler sees that room as free.
 */
final class Handover {
  /** A plan may search in vain for so many shapes. Each search may look at all instances. */
  private static final int FAILURES_MAX = 100;

  private static final int ROUNDS_MAX = 10;

  private final ClusterStore store;
  private final String cluster;
  private final ClusterSnapshot snapshot;
  private final Refusals refusals;

  /** Holds the steps that reserve, by the ID of their job. */
  private final Map<String, Step> reserving = new LinkedHashMap<>();

  private final List<Step> stopping = new ArrayList<>();

  /** A step replaces the reservations of a unit. Without a new one, it stops its tasks. */
  private record Step(Decision decision, @Nullable Reservation reservation) {}

  Handover(ClusterStore store, String cluster, Moment now, Refusals refusals) {
    this.store = store;
    this.cluster = cluster;
    this.snapshot = Preemption.snapshot(store.latest(), cluster, now);
    this.refusals = refusals;
  }

  /**
   * Decides who gets which room.
   *
   * @param starts those that have found no free room
   * @param earlier the scheduler's tasks that are stopping already
   */
  void plan(
      List<Decision> suspensions, List<Decision> moves, List<Decision> starts, List<Task> earlier) {
    List<Decision> moving = new ArrayList<>(moves);
    SuccessorPlanner planner = planner(suspensions, moving, starts, earlier);
    // A job that cannot move stays, so the others must be planned again without its room.
    for (int round = 1; !reserveAll(planner, moving); round++) {
      if (round == ROUNDS_MAX) {
        moving.forEach(move ->
            refusals.add(
                move.id(),
                Refusal.Cause.LIMIT,
                "Too many moves of the plan depend on others that lack room."));
        moving.clear();
      }
      planner = planner(suspensions, moving, starts, earlier);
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
    Stream.concat(suspensions.stream(), moving.stream())
        .forEach(each -> stopping.add(new Step(each, null)));
  }

  private SuccessorPlanner planner(
      List<Decision> suspensions, List<Decision> moves, List<Decision> starts, List<Task> earlier) {
    List<Task> leaving = new ArrayList<>(earlier);
    Stream.concat(suspensions.stream(), moves.stream())
        .forEach(each -> leaving.addAll(each.status().live()));
    return new SuccessorPlanner(
        snapshot,
        leaving,
        Stream.concat(moves.stream(), starts.stream()).map(each -> each.unit().owner()).toList());
  }

  /** Removes the moves that lack room, and returns whether there was none. */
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
    List<Step> steps = Stream.concat(reserving.values().stream(), stopping.stream()).toList();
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
                  if (stale.contains(id) || refusals.of(id).isPresent() || !holds(part, step)) {
                    stale.add(id);
                  } else {
                    write(part, step);
                  }
                });
          });
      stale.forEach(refusals::addConflict);
    }
  }

  private boolean holds(Draft draft, Step step) {
    UnitStatus status = step.decision.status();
    return UnitLauncher.goesOn(draft, status.unit())
        && (status.phase() != UnitStatus.Phase.RUNNING
            || status.live().stream().allMatch(task -> canStop(draft, task)))
        && (step.reservation == null
            || (hasSameReservations(draft, status) && keepsTarget(draft, step.decision)));
  }

  /** A job that has room gives it up only if no other task has come to its target meanwhile. */
  private boolean keepsTarget(Draft draft, Decision move) {
    return !move.status().isPlaced()
        || move.instances().stream().distinct().allMatch(id -> hasNoNewTask(draft, id));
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
    if (step.reservation != null) {
      snapshot
          .reservations()
          .of(unit.owner())
          .forEach(each -> ReservationWrites.delete(draft, cluster, each));
      ReservationWrites.put(draft, cluster, step.reservation);
    } else {
      String reason = Preemptor.suspending(unit.job().entitlement()).reason();
      step.decision.status().live().forEach(task -> draft.stop(cluster, task.id(), reason));
    }
  }
}
