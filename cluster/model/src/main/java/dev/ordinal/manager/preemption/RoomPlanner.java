package dev.ordinal.manager.preemption;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.preemption.Reservation.Purpose;
import dev.ordinal.manager.preemption.RoomSearch.Found;
import dev.ordinal.manager.preemption.RoomSearch.Mode;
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
 * Decides what is reserved and who is preempted for one claim. It keeps the owner's reservations
 * that will get their room. For the other tasks it preempts, or passes lower reservations, or
 * waits.
 */
public final class RoomPlanner {
  /** Independent tasks get and renew their room in steps of so many. */
  private static final int SLOTS_MAX = 100;

  /** A plan must fit into a transaction. With more to drop, it leaves all else to the next. */
  private static final int DROPPED_MAX = 500;

  /** A waiting reservation tries other instances at this age, and whenever its age has doubled. */
  private static final long MOVE_MILLIS = 600_000;

  private final RoomClaim claim;
  private final ClusterFacts facts;
  private final Predicate<Instance> accepts;
  private final FailedSearches failed;
  private final NavigableSet<Reservation> before;
  private final List<Reservation> held = new ArrayList<>();
  private List<Occupant> victims = List.of();

  private RoomPlanner(
      RoomClaim claim, ClusterFacts facts, Predicate<Instance> accepts, FailedSearches failed) {
    this.claim = claim;
    this.facts = facts;
    this.accepts = accepts;
    this.failed = failed;
    this.before = facts.reservations().of(claim.owner());
  }

  /**
   * Plans a claim.
   *
   * @param accepts whether the scheduler would take an instance where a task fits
   */
  public static RoomPlan plan(
      RoomClaim claim, ClusterFacts facts, Predicate<Instance> accepts, FailedSearches failed) {
    RoomPlanner planner = new RoomPlanner(claim, facts, accepts, failed);
    if (!facts.policy().isPaused(claim.entitlement().scheduler())) {
      planner.reserve();
    }
    return planner.result();
  }

  private void reserve() {
    if (fillGuarantee()) {
      return;
    }
    int allowed = belowCeiling(facts.reservations());
    if (allowed < claim.least()) {
      waitAtCeiling();
      return;
    }
    before.stream()
        .filter(each -> !each.waits() && isSound(each))
        .limit(allowed)
        .forEach(held::add);
    int missing = allowed - held.stream().mapToInt(each -> each.slots().size()).sum();
    if (missing <= 0) {
      return;
    }
    RoomClaim rest = claim.withCount(claim.together() ? missing : Math.min(missing, SLOTS_MAX));
    Optional<Found> cleared =
        claim.means().reach() == Means.Reach.NONE ? Optional.empty() : search(rest, Mode.PREEMPT);
    if (cleared.isPresent()) {
      preempt(cleared.get());
    } else {
      pass(rest)
          .ifPresentOrElse(found -> hold(Purpose.WAITING, found.slots()), () -> waitForRoom(rest));
    }
  }

  /**
   * Passes the yielding reservations of the share with the tasks that its guarantee covers. Returns
   * whether they got room.
   */
  private boolean fillGuarantee() {
    String share = claim.entitlement().share();
    if (claim.means().reach() != Means.Reach.ALL
        || !facts.policy().counts(share)
        || !before.stream().allMatch(Reservation::waits)) {
      return false;
    }
    Reservations others = staying();
    List<Reservation> yielding =
        others.all().stream()
            .filter(each -> each.entitlement().share().equals(share) && each.yieldsAt(facts.now()))
            .toList();
    if (yielding.isEmpty()) {
      return false;
    }
    for (Reservation each : yielding) {
      others = others.without(each);
    }
    int most = Math.min(belowCeiling(others), Math.max(claim.least(), SLOTS_MAX));
    int tasks =
        (int)
            IntStream.rangeClosed(1, most)
                .takeWhile(new VictimRule(claim, facts, others)::reclaims)
                .count();
    Optional<Found> cleared =
        tasks < claim.least()
            ? Optional.empty()
            : search(claim.withCount(tasks), Mode.PREEMPT, others);
    cleared.ifPresent(this::preempt);
    return cleared.isPresent();
  }

  private void preempt(Found cleared) {
    victims = cleared.leaving();
    hold(Purpose.PREEMPTION, cleared.slots());
  }

  /** How many of the tasks the ceiling of their share admits. */
  private int belowCeiling(Reservations ahead) {
    Entitlement who = claim.entitlement();
    if (!facts.policy().counts(who.share())) {
      return claim.count();
    }
    Resources used = facts.usage(who.share()).plus(ahead.promisedBefore(who, claim.owner()));
    Quota quota = facts.policy().quota(who.share());
    return (int)
        IntStream.rangeClosed(1, claim.count())
            .takeWhile(tasks -> quota.exceededBy(used, claim.amount(tasks)).isEmpty())
            .count();
  }

  /**
   * Keeps smaller tasks of the share from passing, if the claim can start once others have ended.
   */
  private void waitAtCeiling() {
    Optional<Reservation> known =
        before.stream().filter(each -> each.slots().isEmpty() && isForClaim(each)).findFirst();
    if (known.isPresent() && !known.get().needsRenewal(facts.now())) {
      held.add(known.get());
    } else if (mayWait() && search(claim.withCount(claim.least()), Mode.WAIT).isPresent()) {
      String share = claim.entitlement().share();
      Resources lasting =
          VictimRule.sum(
              facts.instances().stream()
                  .flatMap(each -> each.tasks().stream())
                  .filter(task ->
                      task.entitlement().share().equals(share)
                          && !claim.awaits(task, facts.now())));
      if (facts.policy().quota(share).exceededBy(lasting, claim.amount(claim.least())).isEmpty()) {
        held.add(known.orElseGet(() -> reservation(Purpose.WAITING, List.of(), List.of())));
      } else {
        failed.add(claim.withCount(claim.least()), Mode.WAIT, facts.instances().size());
      }
    }
  }

  /** An owner that waits already was patient enough by the clock of some scheduler. */
  private boolean mayWait() {
    return claim.means().waits() || before.stream().anyMatch(Reservation::waits);
  }

  private Optional<Found> pass(RoomClaim rest) {
    List<String> lower =
        facts
            .reservations()
            .waitingBelow(claim.entitlement())
            .flatMap(each -> each.instances().stream())
            .distinct()
            .toList();
    if (lower.isEmpty()) {
      return Optional.empty();
    }
    return rest.least() > 1
        ? search(rest, Mode.PASS)
        : new RoomSearch(rest, facts, staying(), Mode.PASS, accepts).among(hosts(lower));
  }

  /** Tasks that may go anywhere wait one at a time, so that little room stands idle. */
  private void waitForRoom(RoomClaim rest) {
    if (!mayWait()) {
      return;
    }
    RoomClaim next = rest.instances().isEmpty() ? rest.withCount(rest.least()) : rest;
    List<Reservation> sound =
        before.stream().filter(each -> each.waits() && isSound(each)).limit(next.count()).toList();
    Optional<Found> moved =
        next.instances().isEmpty() && sound.stream().anyMatch(this::shouldMove)
            ? search(next, Mode.MOVE)
            : Optional.empty();
    if (moved.isPresent()) {
      hold(Purpose.WAITING, moved.get().slots());
      return;
    }
    held.addAll(sound);
    int missing = next.count() - sound.stream().mapToInt(each -> each.slots().size()).sum();
    if (missing > 0) {
      search(next.withCount(missing), Mode.WAIT)
          .ifPresent(found -> hold(Purpose.WAITING, found.slots()));
    }
  }

  /**
   * A task in its slots may never end. The periods double, so one of them outlasts any finite task.
   */
  private boolean shouldMove(Reservation waiting) {
    long since = waiting.since().millis();
    return waiting.needsRenewal(facts.now())
        && Long.highestOneBit((facts.now().millis() - since) / MOVE_MILLIS)
            > Long.highestOneBit((waiting.writtenMillis() - since) / MOVE_MILLIS);
  }

  private Optional<Found> search(RoomClaim wanted, Mode mode) {
    return search(wanted, mode, staying());
  }

  private Optional<Found> search(RoomClaim wanted, Mode mode, Reservations respected) {
    // The failure of another owner says nothing about the room that this one has reserved.
    if (failed.has(wanted, mode, facts.now()) && before.stream().allMatch(this::isSound)) {
      return Optional.empty();
    }
    RoomSearch search = new RoomSearch(wanted, facts, respected, mode, accepts);
    List<Occupancy> hosts =
        wanted.instances().isEmpty() ? facts.instances() : hosts(wanted.instances().elementSet());
    Optional<Found> found = search.among(hosts);
    if (found.isEmpty()) {
      failed.add(
          search.isSpecific() || !before.isEmpty() ? wanted : wanted.anonymous(),
          mode,
          hosts.size());
    }
    return found;
  }

  private List<Occupancy> hosts(Collection<String> ids) {
    return ids.stream().flatMap(id -> facts.instance(id).stream()).toList();
  }

  private Reservations staying() {
    Reservations staying = facts.reservations();
    for (Reservation each : unheld()) {
      staying = staying.without(each);
    }
    return staying;
  }

  private List<Reservation> unheld() {
    Set<Reservation> kept = new HashSet<>(held);
    return before.stream().filter(each -> !kept.contains(each)).toList();
  }

  private boolean isForClaim(Reservation own) {
    return own.purpose() == Purpose.REPLACEMENT
        || (own.entitlement().equals(claim.entitlement())
            && own.amount().equals(claim.amount(claim.least())));
  }

  /** Whether a reservation of the owner suits the tasks, and will get its room. */
  private boolean isSound(Reservation own) {
    return isForClaim(own)
        && own.slots().size() == claim.least()
        && own.slots().stream().allMatch(slot -> slot.holds(claim.need()))
        && own.instances().stream()
            .allMatch(id ->
                (claim.instances().isEmpty() || claim.instances().contains(id))
                    && facts.instance(id).filter(host -> getsRoom(own, host)).isPresent());
  }

  private boolean getsRoom(Reservation own, Occupancy host) {
    Moment now = facts.now();
    if (host.stopping().stream()
        .anyMatch(task -> task.isOverdue(now) && own.victims().contains(victim(task)))) {
      return false;
    }
    Space space = new Space(host.instance());
    host.tasks().stream()
        .filter(task -> claim.countsOn(task, now) || (own.waits() && claim.awaits(task, now)))
        .forEach(space::leave);
    if (!own.waits()) {
      facts
          .reservations()
          .on(host.id())
          .headSet(own, false)
          .forEach(earlier -> earlier.slotsOn(host.id()).forEach(space::take));
    }
    // An agent that only changes its manager is back soon. Moving at once would waste the victims.
    boolean isUsable =
        host.instance().isAgentConnected()
            ? claim.fits(space.instance())
                && (!own.needsRenewal(now) || accepts.test(space.instance()))
            : own.purpose() != Purpose.REPLACEMENT && !own.needsRenewal(now);
    for (Slot slot : own.slotsOn(host.id())) {
      isUsable &= space.hasFree(slot);
      space.take(slot);
    }
    return isUsable;
  }

  private static Reservation.Victim victim(Occupant task) {
    return new Reservation.Victim(task.id(), task.slot().instance());
  }

  /** Each victim is listed once, if possible by a reservation on its instance. */
  private void hold(Purpose purpose, List<Slot> slots) {
    List<List<Slot>> parts = Lists.partition(slots, claim.least());
    List<Reservation.Victim> unlisted =
        victims.stream()
            .filter(Occupant::isTask)
            .map(RoomPlanner::victim)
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
                  each.waits() && fresh.waits() && isForClaim(each) && each.slots().equals(part))
              .findFirst()
              .orElse(fresh));
    }
  }

  private Reservation reservation(
      Purpose purpose, List<Slot> slots, List<Reservation.Victim> stopped) {
    String origin = claim.owner() + "/" + facts.order() + "/" + held.size();
    Moment since =
        before.stream()
            .map(Reservation::since)
            .min(Comparator.comparingLong(Moment::millis))
            .orElse(facts.now());
    return new Reservation(
        Hashing.murmur3_128().hashUnencodedChars(origin).toString(),
        claim.owner(),
        claim.entitlement(),
        purpose,
        since,
        Reservation.expiry(facts.now()),
        claim.amount(claim.least()),
        slots,
        stopped);
  }

  private RoomPlan result() {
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
      return new RoomPlan(
          held.stream().filter(before::contains).toList(),
          List.of(),
          dropped.subList(0, DROPPED_MAX),
          List.of());
    }
    victims.stream()
        .filter(each -> !each.isTask())
        .flatMap(taken ->
            facts.reservations().of(taken.group()).stream()
                .filter(each -> each.id().equals(taken.id())))
        .distinct()
        .forEach(dropped::add);
    List<Reservation> written =
        Stream.concat(
                held.stream().filter(each -> !before.contains(each)),
                held.stream().filter(each -> each.needsRenewal(facts.now())).limit(SLOTS_MAX))
            .map(each -> each.renewed(facts.now()))
            .toList();
    return new RoomPlan(held, written, dropped, victims.stream().filter(Occupant::isTask).toList());
  }
}
