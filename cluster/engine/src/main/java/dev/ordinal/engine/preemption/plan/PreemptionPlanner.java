package dev.ordinal.engine.preemption.plan;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ordinal.engine.preemption.plan.VictimSearch.Mode;
import dev.ordinal.engine.preemption.plan.VictimSearch.Result;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservation.Purpose;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what is reserved and who is preempted for one request. It keeps those reservations of the
 * owner that will get their resources. For the other tasks it tries three things in turn: it
 * preempts, it overtakes reservations of a lower rank, or it waits.
 */
public final class PreemptionPlanner {
  /** One plan creates or renews at most so many reservations for independent tasks. */
  private static final int SLOTS_MAX = 100;

  /**
   * One plan deletes at most so many reservations, so that it fits into a transaction. If more must
   * go, it does nothing else.
   */
  private static final int DROPPED_MAX = 500;

  /** A waiting reservation tries other instances at this age, and whenever its age has doubled. */
  private static final long MOVE_MILLIS = 600_000;

  private final PendingTasks pending;
  private final ClusterSnapshot snapshot;
  private final Predicate<Instance> accepts;
  private final FailedSearches failed;
  private final NavigableSet<Reservation> before;
  private final List<Reservation> held = new ArrayList<>();
  private List<Allocation> victims = List.of();

  private PreemptionPlanner(
      PendingTasks pending,
      ClusterSnapshot snapshot,
      Predicate<Instance> accepts,
      FailedSearches failed) {
    this.pending = pending;
    this.snapshot = snapshot;
    this.accepts = accepts;
    this.failed = failed;
    this.before = snapshot.reservations().of(pending.owner());
  }

  /**
   * Plans for these pending tasks.
   *
   * @param accepts whether the scheduler would take an instance where a task fits
   */
  public static PreemptionPlan plan(
      PendingTasks pending,
      ClusterSnapshot snapshot,
      Predicate<Instance> accepts,
      FailedSearches failed) {
    PreemptionPlanner planner = new PreemptionPlanner(pending, snapshot, accepts, failed);
    if (!snapshot.policy().isPaused(pending.entitlement().scheduler())) {
      planner.reserve();
    }
    return planner.result();
  }

  private void reserve() {
    if (fillGuarantee()) {
      return;
    }
    int allowed = belowCeiling(snapshot.reservations());
    if (allowed < pending.least()) {
      waitAtCeiling();
      return;
    }
    before.stream()
        .filter(each -> !each.waits() && isValid(each))
        .limit(allowed)
        .forEach(held::add);
    int missing = allowed - held.stream().mapToInt(each -> each.slots().size()).sum();
    if (missing <= 0) {
      return;
    }
    PendingTasks rest =
        pending.withCount(pending.together() ? missing : Math.min(missing, SLOTS_MAX));
    Optional<Result> cleared =
        pending.options().scope() == PreemptionOptions.Scope.NONE
            ? Optional.empty()
            : search(rest, Mode.PREEMPT);
    if (cleared.isPresent()) {
      preempt(cleared.get());
    } else {
      pass(rest)
          .ifPresentOrElse(
              found -> hold(Purpose.WAITING, found.slots()), () -> waitForCapacity(rest));
    }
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
    int most = Math.min(belowCeiling(others), Math.max(pending.least(), SLOTS_MAX));
    int tasks =
        (int)
            IntStream.rangeClosed(1, most)
                .takeWhile(new VictimRule(pending, snapshot, others)::reclaims)
                .count();
    Optional<Result> cleared =
        tasks < pending.least()
            ? Optional.empty()
            : search(pending.withCount(tasks), Mode.PREEMPT, others);
    cleared.ifPresent(this::preempt);
    return cleared.isPresent();
  }

  private void preempt(Result cleared) {
    victims = cleared.leaving();
    hold(Purpose.PREEMPTION, cleared.slots());
  }

  /** Returns how many of the tasks the ceiling of their share admits. */
  private int belowCeiling(Reservations ahead) {
    Entitlement who = pending.entitlement();
    if (!snapshot.policy().counts(who.share())) {
      return pending.count();
    }
    Resources used = snapshot.usage(who.share()).plus(ahead.promisedBefore(who, pending.owner()));
    Quota quota = snapshot.policy().quota(who.share());
    return (int)
        IntStream.rangeClosed(1, pending.count())
            .takeWhile(tasks -> quota.exceededBy(used, pending.amount(tasks)).isEmpty())
            .count();
  }

  /**
   * Reserves a part of the ceiling, so that smaller tasks of the share cannot overtake forever. It
   * does so only if the tasks can start once others have ended.
   */
  private void waitAtCeiling() {
    Optional<Reservation> known =
        before.stream().filter(each -> each.slots().isEmpty() && isForPending(each)).findFirst();
    if (known.isPresent() && !known.get().needsRenewal(snapshot.now())) {
      held.add(known.get());
    } else if (mayWait() && search(pending.withCount(pending.least()), Mode.WAIT).isPresent()) {
      String share = pending.entitlement().share();
      Resources lasting =
          VictimRule.sum(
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

  private Optional<Result> pass(PendingTasks rest) {
    List<String> lower =
        snapshot
            .reservations()
            .waitingBelow(pending.entitlement())
            .flatMap(each -> each.instances().stream())
            .distinct()
            .toList();
    if (lower.isEmpty()) {
      return Optional.empty();
    }
    return rest.least() > 1
        ? search(rest, Mode.PASS)
        : new VictimSearch(rest, snapshot, staying(), Mode.PASS, accepts).among(hosts(lower));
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
        before.stream().filter(each -> each.waits() && isValid(each)).limit(next.count()).toList();
    Optional<Result> moved =
        next.instances().isEmpty() && valid.stream().anyMatch(this::shouldMove)
            ? search(next, Mode.MOVE)
            : Optional.empty();
    if (moved.isPresent()) {
      hold(Purpose.WAITING, moved.get().slots());
      return;
    }
    held.addAll(valid);
    int missing = next.count() - valid.stream().mapToInt(each -> each.slots().size()).sum();
    if (missing > 0) {
      search(next.withCount(missing), Mode.WAIT)
          .ifPresent(found -> hold(Purpose.WAITING, found.slots()));
    }
  }

  /**
   * Returns whether a reservation should try other instances, because the tasks that it waits for
   * may never end. The period between tries doubles, so one period outlasts any task that does end.
   */
  private boolean shouldMove(Reservation waiting) {
    long since = waiting.since().millis();
    return waiting.needsRenewal(snapshot.now())
        && Long.highestOneBit((snapshot.now().millis() - since) / MOVE_MILLIS)
            > Long.highestOneBit((waiting.writtenMillis() - since) / MOVE_MILLIS);
  }

  private Optional<Result> search(PendingTasks wanted, Mode mode) {
    return search(wanted, mode, staying());
  }

  private Optional<Result> search(PendingTasks wanted, Mode mode, Reservations respected) {
    // The failure of another owner says nothing about the room that this one has reserved.
    if (failed.has(wanted, mode, snapshot.now()) && before.stream().allMatch(this::isValid)) {
      return Optional.empty();
    }
    VictimSearch search = new VictimSearch(wanted, snapshot, respected, mode, accepts);
    List<InstanceAllocations> hosts =
        wanted.instances().isEmpty()
            ? snapshot.instances()
            : hosts(wanted.instances().elementSet());
    Optional<Result> found = search.among(hosts);
    if (found.isEmpty()) {
      failed.add(
          search.isSpecific() || !before.isEmpty() ? wanted : wanted.anonymous(),
          mode,
          hosts.size());
    }
    return found;
  }

  private List<InstanceAllocations> hosts(Collection<String> ids) {
    return ids.stream().flatMap(id -> snapshot.instance(id).stream()).toList();
  }

  private Reservations staying() {
    Reservations staying = snapshot.reservations();
    for (Reservation each : unheld()) {
      staying = staying.without(each);
    }
    return staying;
  }

  private List<Reservation> unheld() {
    Set<Reservation> kept = new HashSet<>(held);
    return before.stream().filter(each -> !kept.contains(each)).toList();
  }

  private boolean isForPending(Reservation own) {
    return own.purpose() == Purpose.REPLACEMENT
        || (own.entitlement().equals(pending.entitlement())
            && own.amount().equals(pending.amount(pending.least())));
  }

  /** Returns whether a reservation of the owner suits the tasks, and will get its resources. */
  private boolean isValid(Reservation own) {
    return isForPending(own)
        && own.slots().size() == pending.least()
        && own.slots().stream().allMatch(slot -> slot.holds(pending.need()))
        && own.instances().stream()
            .allMatch(id ->
                (pending.instances().isEmpty() || pending.instances().contains(id))
                    && snapshot.instance(id).filter(host -> willBeFree(own, host)).isPresent());
  }

  private boolean willBeFree(Reservation own, InstanceAllocations host) {
    Moment now = snapshot.now();
    if (host.stopping().stream()
        .anyMatch(task -> task.isOverdue(now) && own.victims().contains(victim(task)))) {
      return false;
    }
    FreeResources free = new FreeResources(host.instance());
    host.tasks().stream()
        .filter(
            task -> pending.reliesOn(task, now) || (own.waits() && pending.mayWaitFor(task, now)))
        .forEach(each -> each.releaseTo(free));
    if (!own.waits()) {
      snapshot
          .reservations()
          .on(host.id())
          .headSet(own, false)
          .forEach(earlier -> earlier.slotsOn(host.id()).forEach(free::take));
    }
    // An agent that only changes its manager is back soon. Moving at once would waste the victims.
    boolean isUsable =
        host.instance().isAgentConnected()
            ? pending.fits(free.instance())
                && (!own.needsRenewal(now) || accepts.test(free.instance()))
            : own.purpose() != Purpose.REPLACEMENT && !own.needsRenewal(now);
    for (Slot slot : own.slotsOn(host.id())) {
      isUsable &= free.hasFree(slot);
      free.take(slot);
    }
    return isUsable;
  }

  private static Reservation.Victim victim(Allocation task) {
    return new Reservation.Victim(task.id(), task.slot().instance());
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
            .map(PreemptionPlanner::victim)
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
      Reservation fresh = reservation(purpose, part, own);
      held.add(
          unheld().stream()
              .filter(each ->
                  each.waits() && fresh.waits() && isForPending(each) && each.slots().equals(part))
              .findFirst()
              .orElse(fresh));
    }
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
        stopped);
  }

  private PreemptionPlan result() {
    // Room that is too small for the next task may serve once another old task has stopped.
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
          List.of());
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
        held, written, dropped, victims.stream().filter(Allocation::isTask).toList());
  }
}
