package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.fit.Fit;
import dev.ordinal.placer.fit.Fitting;
import dev.ordinal.placer.fit.Gang;
import dev.ordinal.placer.fit.Machine;
import dev.ordinal.placer.fit.Pick;
import dev.ordinal.placer.fit.Pools;
import dev.ordinal.placer.fit.Sight;
import dev.ordinal.placer.fit.View;
import dev.ordinal.placer.fit.Where;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Ask;
import dev.ordinal.placer.request.Needs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One call's searches in one round: where it fits, or else what it should reserve. */
final class Attempt {
  private final Pools pools;
  private final Reservations reservations;
  private final Plan plan;
  private final Call call;
  private final Gang gang;
  private final Fitting fitting;

  /** By task, the machines that it has reserved; empty if it has reserved nothing. */
  private final List<List<Machine>> own = new ArrayList<>(0);

  private boolean hasLifted;

  Attempt(Pools pools, Reservations reservations, Plan plan, Call call, Gang gang) {
    this.pools = pools;
    this.reservations = reservations;
    this.plan = plan;
    this.call = call;
    this.gang = gang;
    this.fitting = new Fitting(pools, gang);
    Claim claim = call.claim;
    for (int i = 0; claim != null && i < gang.size(); i++) {
      own.add(Stream.ofNullable(claim.machine(i, gang.tasks().get(i), fitting.fleet())).toList());
    }
  }

  /** Where it fits now. It takes what a lower priority has reserved only if it must. */
  Fit fit() {
    Fit fit = fitting.find(freeSight(), _ -> true, new Where(this::preferred, View.FREE));
    // The index of what is free does not show what a call has reserved itself.
    boolean ownsMore = call.claim != null && (gang.size() > 1 || gang.spansMachines());
    if (fit instanceof Fit.Found || !(ownsMore || reservations.hasLowerPriorityThan(call))) {
      return fit;
    }
    hasLifted = true;
    Sight above =
        reservations.sight(View.FREE, call, plan, other -> other.priority < call.priority);
    return fitting.find(above, _ -> true, new Where(this::preferred, View.UNRESERVED));
  }

  /** Whether {@link #fit} has counted on the reservations of lower priorities. */
  boolean hasLifted() {
    return hasLifted;
  }

  private Sight freeSight() {
    return reservations.sight(View.FREE, call, plan, _ -> false);
  }

  private List<Machine> own(int task) {
    return own.isEmpty() ? List.of() : own.get(task);
  }

  private List<Machine> preferred(int task) {
    List<Key> keys = call.request.tasks().get(task).preferred();
    return keys.isEmpty()
        ? own(task)
        : Stream.concat(
                own(task).stream(),
                keys.stream().flatMap(key -> Stream.ofNullable(fitting.fleet().machine(key))))
            .toList();
  }

  /**
   * By task, what it should reserve: all that it has reserved so far, and all that it lacks now.
   * Null if some of that is reserved ahead of it, or closed.
   */
  @Nullable List<List<Pick>> toReserve(long now) {
    Claim claim = call.claim;
    Set<Key> held = new HashSet<>(claim == null ? List.of() : claim.keys());
    Predicate<Ask<Key>> isClaimed = ask -> ask.candidates().stream().anyMatch(held::contains);
    while (fitting.find(freeSight(), isClaimed.negate(), null)
        instanceof Fit.LacksShared(var ask)) {
      held.addAll(ask.candidates());
    }
    if (claim != null) {
      call.stall.measure(claim.keys().stream().mapToDouble(pools::shortfall).sum(), now);
    }
    boolean needsMachines =
        own.stream().anyMatch(machines -> !machines.isEmpty())
            || gang.shared().stream().noneMatch(isClaimed)
            || fitting.find(freeSight(), _ -> false, new Where(this::own, View.FREE))
                instanceof Fit.Lack;
    Sight sight =
        reservations.sight(
            View.RESERVABLE, call, plan, other -> Call.ORDER.compare(other, call) > 0);
    Fit fit =
        claim != null && call.stall.wantsMove ? move(claim, sight, isClaimed, needsMachines) : null;
    call.stall.wantsMove = false;
    if (fit == null) {
      fit = needsMachines ? withMachines(sight, isClaimed) : fitting.find(sight, isClaimed, null);
    }
    return fit instanceof Fit.Found found
        ? IntStream.range(0, gang.size())
            .mapToObj(task -> holdable(found.picks(task), sight))
            .toList()
        : null;
  }

  /** A name cannot be reserved, so the call holds each as soon as it is free. */
  private List<Pick> holdable(List<Pick> picks, Sight sight) {
    return picks.stream()
        .filter(
            pick -> pick.isName() ? pools.isNameFree(pick.key(), sight) : !pick.size().isEmpty())
        .toList();
  }

  /** Other machines, or else other devices or shared pools, that do better; null if none do. */
  private @Nullable Fit move(
      Claim claim, Sight sight, Predicate<Ask<Key>> isClaimed, boolean needsMachines) {
    List<Key> lacking = claim.keys().stream().filter(key -> pools.shortfall(key) > 0).toList();
    Predicate<Key> isBetter =
        key -> !sight.keeps().test(key) && pools.hasTurnedOverSince(key, call.stall.gainedAt());
    Set<Machine> stalled = stalled();
    if (!stalled.isEmpty()
        && fitting.find(sight, isClaimed, instead(stalled)) instanceof Fit.Found moved) {
      call.stall.moveFrom(
          Stream.concat(lacking.stream(), stalled.stream().map(Machine::key)).toList());
      return moved;
    }
    Where same = needsMachines ? new Where(this::own, null) : null;
    if (lacking.isEmpty()) {
      return null;
    }
    for (Predicate<Key> first : List.of(isBetter.and(key -> !call.stall.hasLeft(key)), isBetter)) {
      Sight swapping =
          sight.keeping(first.or(key -> sight.keeps().test(key) && !lacking.contains(key)));
      if (fitting.find(swapping, isClaimed, same) instanceof Fit.Found swapped
          && takesAny(swapped, first)) {
        call.stall.moveFrom(lacking);
        return swapped;
      }
    }
    return null;
  }

  private boolean takesAny(Fit.Found fit, Predicate<Key> wanted) {
    return IntStream.range(0, gang.size())
        .anyMatch(task -> fit.picks(task).stream().map(Pick::key).anyMatch(wanted));
  }

  private Fit withMachines(Sight sight, Predicate<Ask<Key>> isClaimed) {
    Fit fit = fitting.find(sight, isClaimed, new Where(this::own, View.RESERVABLE));
    return fit instanceof Fit.LacksMachines && reservations.hasCallBehind(call)
        ? fitting.find(sight, isClaimed, new Where(this::own, View.EMPTY))
        : fit;
  }

  /** Its machines on which something is not free yet. */
  private Set<Machine> stalled() {
    Set<Machine> stalled = new LinkedHashSet<>();
    Map<Machine, List<Needs>> tasks = new LinkedHashMap<>();
    for (int i = 0; i < gang.size(); i++) {
      for (Machine machine : own(i)) {
        tasks.computeIfAbsent(machine, _ -> new ArrayList<>()).add(gang.tasks().get(i));
      }
    }
    tasks.forEach((machine, needs) -> {
      Fitting there = new Fitting(pools, new Gang(gang.prefixes(), needs, Affinity.NONE));
      if (there.find(freeSight(), _ -> false, new Where(_ -> List.of(machine), null))
          instanceof Fit.Lack) {
        stalled.add(machine);
      }
    });
    return stalled;
  }

  /** Its other machines, and those that have turned over while it gained nothing. */
  private Where instead(Set<Machine> stalled) {
    List<Machine> better =
        fitting.turnedOverSince(call.stall.gainedAt()).stream()
            .sorted(Comparator.comparing(machine -> call.stall.hasLeft(machine.key())))
            .toList();
    return new Where(
        task ->
            Stream.concat(own(task).stream(), better.stream())
                .filter(each -> !stalled.contains(each))
                .toList(),
        null);
  }
}
