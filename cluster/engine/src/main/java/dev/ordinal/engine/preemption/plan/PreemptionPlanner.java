package dev.ordinal.engine.preemption.plan;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ordinal.engine.preemption.plan.SearchSpace.Mode;
import dev.ordinal.engine.preemption.plan.SlotFinder.Result;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservation.Purpose;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what is reserved and who is preempted for one request. It keeps those reservations of the
 * owner that will get their resources. For the other tasks it tries three things in turn: it
 * preempts, it overtakes reservations of a lower rank, or it waits.
 */
public final class PreemptionPlanner {
  /** One plan creates or renews at most this many reservations for independent tasks. */
  private static final int SLOTS_MAX = 100;

  /**
   * One plan deletes at most this many reservations, so that it fits into a transaction. If more
   * must go, it does nothing else.
   */
  private static final int DROPPED_MAX = 500;

  private final PendingTasks pending;
  private final ClusterSnapshot snapshot;
  private final SchedulerChoice choice;
  private final SlotFinder finder;
  private final ReservationCheck check;
  private final FailedSearches failed;
  private final NavigableSet<Reservation> before;
  private final List<Reservation> held = new ArrayList<>();
  private List<Allocation> victims = List.of();

  private PreemptionPlanner(
      PendingTasks pending,
      ClusterSnapshot snapshot,
      SchedulerChoice choice,
      FailedSearches failed) {
    this.pending = pending;
    this.snapshot = snapshot;
    this.choice = choice;
    this.failed = failed;
    this.check = new ReservationCheck(pending, snapshot, choice);
    this.before = snapshot.reservations().of(pending.owner());
    // The failure of another owner says nothing about the capacity that this one has reserved.
    this.finder =
        new SlotFinder(snapshot, choice, failed, () -> before.stream().allMatch(check::isValid));
  }

  /** Plans for these pending tasks. */
  public static PreemptionPlan plan(
      PendingTasks pending,
      ClusterSnapshot snapshot,
      SchedulerChoice choice,
      FailedSearches failed) {
    PreemptionPlanner planner = new PreemptionPlanner(pending, snapshot, choice, failed);
    if (!snapshot.policy().isPaused(pending.entitlement().scheduler())) {
      planner.reserve();
    }
    return planner.result();
  }

  private void reserve() {
    if (fillGuarantee()) {
      return;
    }
    Headroom headroom = Headroom.of(pending, snapshot, snapshot.reservations());
    List<Reservation> valid =
        before.stream().filter(each -> !each.waits() && check.isValid(each)).toList();
    int allowed = (valid.isEmpty() ? headroom : headroom.afterStops(snapshot)).tasks();
    valid.stream().limit(allowed / pending.least()).forEach(held::add);
    int served = held.size() * pending.least();
    if (served >= pending.count()
        || preempt(next(pending.count() - served), staying(), headroom.afterStarting(served))) {
      return;
    }
    if (allowed < pending.least()) {
      waitAtCeiling();
    } else if (served < allowed) {
      PendingTasks rest = next(allowed - served);
      finder
          .pass(rest, staying())
          .ifPresentOrElse(
              found -> hold(Purpose.WAITING, found.slots()), () -> waitForCapacity(rest));
    }
  }

  private PendingTasks next(int missing) {
    return pending.withCount(pending.together() ? missing : Math.min(missing, SLOTS_MAX));
  }

  /**
   * Lets the tasks within the share's guarantee overtake the share's reservations that yield now.
   * Returns whether they got resources.
   */
  private boolean fillGuarantee() {
    String share = pending.entitlement().share();
    if (pending.options().scope() != PreemptionOptions.Scope.ALL
        || !snapshot.policy().counts(share)
        || !before.stream().allMatch(Reservation::waits)) {
      return false;
    }
    Reservations others = staying();
    List<Reservation> yielding =
        others.all().stream()
            .filter(
                each -> each.entitlement().share().equals(share) && each.yieldsAt(snapshot.now()))
            .toList();
    if (yielding.isEmpty()) {
      return false;
    }
    for (Reservation each : yielding) {
      others = others.without(each);
    }
    Headroom headroom = Headroom.of(pending, snapshot, others);
    Resources used = new ShareUsage(snapshot, others).of(ShareUsage.Scope.of(pending));
    int tasks =
        (int)
            IntStream.rangeClosed(1, next(headroom.tasks()).count())
                .takeWhile(
                    count -> snapshot.policy().quota(share).covers(used, pending.amount(count)))
                .count();
    return tasks >= pending.least() && preempt(pending.withCount(tasks), others, headroom);
  }

  /** Returns whether tasks got resources. */
  private boolean preempt(PendingTasks wanted, Reservations respected, Headroom headroom) {
    Optional<Result> cleared = finder.preempt(wanted, respected, headroom);
    cleared.ifPresent(found -> {
      victims = found.leaving();
      hold(Purpose.PREEMPTION, found.slots());
    });
    return cleared.isPresent();
  }

  /**
   * Reserves a part of the ceiling, so that smaller tasks of the share cannot overtake forever. It
   * does so only if the tasks can start once others have ended.
   */
  private void waitAtCeiling() {
    Optional<Reservation> known =
        before.stream()
            .filter(each -> each.slots().isEmpty() && check.isForPending(each))
            .findFirst();
    if (known.isPresent() && !known.get().needsRenewal(snapshot.now())) {
      held.add(known.get());
    } else if (mayWait() && search(pending.withCount(pending.least()), Mode.WAIT).isPresent()) {
      String share = pending.entitlement().share();
      Resources lasting =
          Allocation.sum(
              snapshot.instances().stream()
                  .flatMap(each -> each.tasks().stream())
                  .filter(task ->
                      task.entitlement().share().equals(share)
                          && !pending.mayWaitFor(task, snapshot.now())));
      if (snapshot
          .policy()
          .quota(share)
          .exceededBy(lasting, pending.amount(pending.least()))
          .isEmpty()) {
        held.add(known.orElseGet(() -> reservation(Purpose.WAITING, List.of(), List.of())));
      } else {
        failed.add(pending.withCount(pending.least()), Mode.WAIT, snapshot.instances().size());
      }
    }
  }

  /**
   * Returns whether the tasks may reserve what running tasks use. An owner with a waiting
   * reservation always may, because its scheduler may have restarted and lost the time waited.
   */
  private boolean mayWait() {
    return pending.options().waits() || before.stream().anyMatch(Reservation::waits);
  }

  /**
   * Reserves what running tasks use. Tasks that may go anywhere reserve one at a time, so that
   * little capacity stands idle.
   */
  private void waitForCapacity(PendingTasks rest) {
    if (!mayWait()) {
      return;
    }
    PendingTasks next = rest.instances().isEmpty() ? rest.withCount(rest.least()) : rest;
    List<Reservation> valid =
        before.stream()
            .filter(each -> each.waits() && check.isValid(each))
            .limit(next.count())
            .toList();
    if (next.instances().isEmpty()) {
      waitAnywhere(next, valid.stream().findFirst());
      return;
    }
    held.addAll(valid);
    int missing = next.count() - valid.stream().mapToInt(each -> each.slots().size()).sum();
    if (missing > 0) {
      search(next.withCount(missing), Mode.WAIT)
          .ifPresent(found -> hold(Purpose.WAITING, found.slots()));
    }
  }

  /** Each renewal estimates the start again, because tasks end before their limits. */
  private void waitAnywhere(PendingTasks next, Optional<Reservation> valid) {
    if (valid.isPresent() && !valid.get().needsRenewal(snapshot.now())) {
      held.add(valid.get());
      return;
    }
    Optional<List<Slot>> awaited =
        valid.isEmpty()
            ? search(next, Mode.WAIT).map(Result::slots)
            : valid
                .filter(this::shouldMove)
                .flatMap(_ -> search(next, Mode.MOVE))
                .map(Result::slots)
                .or(() -> valid.map(Reservation::slots));
    if (awaited.isPresent()) {
      EarliestStart earliest = new EarliestStart(next, snapshot, staying(), choice);
      List<Slot> slots = earliest.slots().orElse(awaited.get());
      keep(
          reservation(Purpose.WAITING, slots, List.of())
              .with(earliest.estimate(slots).orElse(null)));
    }
  }

  private boolean shouldMove(Reservation waiting) {
    return waiting.needsRenewal(snapshot.now())
        && snapshot.now().millis() >= waiting.moveAfter(waiting.writtenMillis());
  }

  private Optional<Result> search(PendingTasks wanted, Mode mode) {
    return finder.await(wanted, staying(), mode);
  }

  private Reservations staying() {
    Reservations staying = snapshot.reservations();
    for (Reservation each : unheld()) {
      staying = staying.without(each);
    }
    return staying;
  }

  private List<Reservation> unheld() {
    Set<Reservation> rest = new TreeSet<>(before);
    held.forEach(rest::remove);
    return List.copyOf(rest);
  }

  /**
   * Creates the reservations for these slots. Each victim is listed once, if possible by a
   * reservation on its instance.
   */
  private void hold(Purpose purpose, List<Slot> slots) {
    List<List<Slot>> parts = Lists.partition(slots, pending.least());
    List<Reservation.Victim> unlisted =
        victims.stream()
            .filter(Allocation::isTask)
            .map(Allocation::asVictim)
            .collect(Collectors.toCollection(ArrayList::new));
    for (int index = 0; index < parts.size(); index++) {
      List<Slot> part = parts.get(index);
      List<Reservation.Victim> own = List.copyOf(unlisted);
      if (index < parts.size() - 1) {
        String instance = part.getFirst().instance();
        boolean isLastThere = !parts.get(index + 1).getFirst().instance().equals(instance);
        own =
            own.stream()
                .filter(each -> each.instance().equals(instance))
                .limit(isLastThere ? own.size() : 1)
                .toList();
      }
      unlisted.removeAll(own);
      keep(reservation(purpose, part, own));
    }
  }

  /** Holds a new reservation, or an equal waiting one that the owner has already. */
  private void keep(Reservation fresh) {
    held.add(
        unheld().stream()
            .filter(each -> each.waits() && fresh.waits() && check.isForPending(each))
            .filter(each ->
                each.slots().equals(fresh.slots())
                    && Objects.equals(each.estimate(), fresh.estimate()))
            .findFirst()
            .orElse(fresh));
  }

  private Reservation reservation(
      Purpose purpose, List<Slot> slots, List<Reservation.Victim> stopped) {
    String origin = pending.owner() + "/" + snapshot.order() + "/" + held.size();
    Moment since =
        before.stream()
            .map(Reservation::since)
            .min(Comparator.comparingLong(Moment::millis))
            .orElse(snapshot.now());
    return new Reservation(
        Hashing.murmur3_128().hashUnencodedChars(origin).toString(),
        pending.owner(),
        pending.entitlement(),
        purpose,
        since,
        Reservation.expiry(snapshot.now()),
        pending.amount(pending.least()),
        slots,
        stopped,
        null);
  }

  private PreemptionPlan result() {
    // Capacity that is too small for the next task may serve once another old task has stopped.
    Set<String> cleared =
        held.stream()
            .filter(each -> each.purpose() == Purpose.PREEMPTION)
            .flatMap(each -> each.instances().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    unheld().stream()
        .filter(each ->
            each.purpose() == Purpose.REPLACEMENT
                && Collections.disjoint(cleared, each.instances()))
        .forEach(held::add);
    List<Reservation> dropped = new ArrayList<>(unheld());
    if (dropped.size() > DROPPED_MAX) {
      return new PreemptionPlan(
          held.stream().filter(before::contains).toList(),
          List.of(),
          dropped.subList(0, DROPPED_MAX),
          List.of(),
          finder.objections());
    }
    victims.stream()
        .filter(each -> !each.isTask())
        .flatMap(taken ->
            snapshot.reservations().of(taken.group()).stream()
                .filter(each -> each.id().equals(taken.id())))
        .distinct()
        .forEach(dropped::add);
    List<Reservation> written =
        Stream.concat(
                held.stream().filter(each -> !before.contains(each)),
                held.stream().filter(each -> each.needsRenewal(snapshot.now())).limit(SLOTS_MAX))
            .map(each -> each.renewed(snapshot.now()))
            .toList();
    return new PreemptionPlan(
        held,
        written,
        dropped,
        victims.stream().filter(Allocation::isTask).toList(),
        finder.objections());
  }
}
