package dev.ordinal.placer.fit;

import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Needs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Seats the tasks of a gang in their order, each on the best machine that is left. For equal tasks
 * that finds a solution if there is one. For others it backtracks, but not without end.
 */
final class MachineSearch {
  private static final int BACKTRACKS_MAX = 1024;

  /** Names are indexed only once a search has passed this many machines on which they are taken. */
  private static final int MISSES_WITHOUT_INDEX = 32;

  private final Fleet fleet;
  private final Gang gang;
  private final Trial trial;
  private final Where where;
  private final Affinity affinity;
  private final boolean isUniform;
  private final List<Seat> seats = new ArrayList<>(1);

  /** The values of the label that tasks have, if they must be apart. */
  private final Set<Object> taken = new HashSet<>();

  /** The value of the label that all tasks must have; null: any. */
  private @Nullable String common;

  private int backtracks;
  private int misses;

  MachineSearch(Fleet fleet, Gang gang, Trial trial, Where where) {
    this.fleet = fleet;
    this.gang = gang;
    this.trial = trial;
    this.where = where;
    this.affinity = gang.affinity();
    this.isUniform = gang.kinds().size() == 1;
  }

  /** Null if it finds no solution. The caller undoes the trial. */
  @Nullable List<Seat> run() {
    if (affinity.kind() != Affinity.Kind.TOGETHER) {
      return seatFrom(0) ? seats : null;
    }
    if (affinity.label().isEmpty()) {
      Machine machine = best(0, this::fitsAll);
      for (int i = 0; machine != null && i < gang.size(); i++) {
        seat(i, machine);
      }
      return machine == null ? null : seats;
    }
    for (String value : values()) {
      common = value;
      if (seatFrom(0)) {
        return seats;
      }
    }
    return null;
  }

  /** Whether a solution may exist although it found none. */
  boolean hasGivenUp() {
    return backtracks > BACKTRACKS_MAX;
  }

  private Set<String> values() {
    Set<String> values = new LinkedHashSet<>();
    for (Machine machine : where.preferred().apply(0)) {
      Stream.ofNullable(machine.labels().get(affinity.label())).forEach(values::add);
    }
    View view = where.index();
    if (view != null) {
      trial.show();
      values.addAll(
          fleet
              .index(IndexSpec.of(gang.tasks().getFirst(), view, affinity).withoutNames())
              .values());
    }
    return values;
  }

  private boolean seatFrom(int task) {
    Set<Machine> tried = new HashSet<>();
    for (Machine machine;
        (machine = best(task, each -> !tried.contains(each) && fits(task, each))) != null; ) {
      int mark = trial.mark();
      seat(task, machine);
      Object value = machine.valueOf(affinity.label());
      if (affinity.kind() == Affinity.Kind.APART) {
        taken.add(Objects.requireNonNull(value));
      }
      if (task + 1 == gang.size() || seatFrom(task + 1)) {
        return true;
      }
      taken.remove(value);
      seats.removeLast();
      trial.undoTo(mark);
      if (isUniform || ++backtracks > BACKTRACKS_MAX) {
        return false;
      }
      tried.add(machine);
    }
    return false;
  }

  private void seat(int task, Machine machine) {
    int mark = trial.mark();
    boolean _ = trial.takeLocal(gang.tasks().get(task), machine, gang.size() > 1);
    seats.add(new Seat(machine, trial.picksSince(mark)));
  }

  private @Nullable Machine best(int task, Predicate<Machine> accepts) {
    for (Machine machine : where.preferred().apply(task)) {
      if (accepts.test(machine)) {
        return machine;
      }
    }
    View view = where.index();
    if (view == null) {
      return null;
    }
    trial.show();
    Needs needs = gang.tasks().get(task);
    IndexSpec spec = IndexSpec.of(needs, view, affinity);
    if (spec.hasNames() && !fleet.hasIndex(spec)) {
      misses = 0;
      Machine found =
          first(
              spec.withoutNames(),
              needs,
              each -> accepts.test(each) || ++misses > MISSES_WITHOUT_INDEX);
      if (misses <= MISSES_WITHOUT_INDEX) {
        return found;
      }
    }
    return first(spec, needs, accepts);
  }

  private @Nullable Machine first(IndexSpec spec, Needs needs, Predicate<Machine> accepts) {
    return fleet.index(spec).first(needs.thresholds(), common, taken, accepts);
  }

  private boolean fits(int task, Machine machine) {
    int mark = trial.mark();
    boolean fits = take(task, machine);
    trial.undoTo(mark);
    return fits;
  }

  private boolean fitsAll(Machine machine) {
    int mark = trial.mark();
    boolean fits = IntStream.range(0, gang.size()).allMatch(task -> take(task, machine));
    trial.undoTo(mark);
    return fits;
  }

  private boolean take(int task, Machine machine) {
    Needs needs = gang.tasks().get(task);
    Object value = machine.valueOf(affinity.label());
    return value != null
        && (common == null || common.equals(value))
        && !taken.contains(value)
        && machine.valueOf(needs.strategy().over()) != null
        && needs.eligible().admits(machine)
        && trial.takeLocal(needs, machine, gang.size() > 1);
  }
}
