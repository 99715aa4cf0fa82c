package dev.ordinal.simulation.world;

import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Oracle;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.LastingFault;
import dev.ordinal.simulation.trace.SimulatedFault;
import dev.ordinal.simulation.trace.Trace;

/**
 * What the parts of one simulated run share: virtual time, the trace and the oracle. A run first
 * injects faults, and ends with a calm phase, which has no new faults and only short delays.
 */
final class WorldContext {
  /** The longest delay of the calm phase. */
  private static final long CALM_DELAY_MAX = 50;

  private static final long EVENTS_MAX = 1_000_000;

  private final Conditions conditions;
  private final Application application;
  private final Oracle oracle;
  private final Trace trace;
  private final Coverage coverage;
  private final Agenda agenda = new Agenda();
  private final CrashSteps crashSteps;
  private final RarePaths rarePaths;
  private boolean calm;

  WorldContext(
      Conditions conditions,
      Application application,
      Oracle oracle,
      Trace trace,
      Coverage coverage) {
    this.conditions = conditions;
    this.application = application;
    this.oracle = oracle;
    this.trace = trace;
    this.coverage = coverage;
    this.crashSteps = new CrashSteps(conditions.crashPoint());
    this.rarePaths = new RarePaths(coverage);
  }

  Conditions conditions() {
    return conditions;
  }

  Application application() {
    return application;
  }

  /** The virtual time since the run began. */
  long now() {
    return agenda.now();
  }

  /** Schedules {@code event} after {@code delay} of virtual time. */
  void after(long delay, Runnable event) {
    agenda.after(delay, event);
  }

  /** As {@link #after}, but dropped if the calm phase has begun by then. */
  void unlessCalm(long delay, Runnable event) {
    after(
        delay,
        () -> {
          if (!calm) {
            event.run();
          }
        });
  }

  /**
   * Repeats {@code action} until the calm phase. {@code everyTicks} is the mean period; 0: never.
   */
  void repeat(Chance chance, int everyTicks, Runnable action) {
    if (everyTicks > 0) {
      unlessCalm(
          chance.between(1L, 2L * everyTicks) * Conditions.TICK,
          () -> {
            action.run();
            repeat(chance, everyTicks, action);
          });
    }
  }

  /** Runs all events that are due by {@code end}. */
  void runUntil(long end) {
    while (agenda.next(end)) {
      if (trace.events() > EVENTS_MAX) {
        throw new Violation("the work is bounded", "%d events".formatted(trace.events()));
      }
    }
  }

  Oracle oracle() {
    return oracle;
  }

  Trace trace() {
    return trace;
  }

  Coverage coverage() {
    return coverage;
  }

  RarePaths rarePaths() {
    return rarePaths;
  }

  CrashSteps crashSteps() {
    return crashSteps;
  }

  boolean isCalm() {
    return calm;
  }

  /** Begins the calm phase. */
  void calmDown() {
    calm = true;
    trace.surroundings(agenda.now(), 0, "calm");
  }

  /** Draws a delay of at most {@code max}, and a short one in the calm phase. */
  long delay(Chance chance, long max) {
    if (conditions.comparison().steady()) {
      return max;
    }
    return chance.between(0L, calm ? Math.min(max, CALM_DELAY_MAX) : max);
  }

  /** Draws whether a fault of this probability occurs now. None does in the calm phase. */
  boolean strikes(Chance chance, int perMillion) {
    return !calm && chance.happens(perMillion);
  }

  /** Records that {@code member} has got a permanent fault. */
  void fault(int member, LastingFault what) {
    coverage.fault(what);
    trace.surroundings(agenda.now(), member, "for good: " + what);
  }

  /** Records a fault that affects {@code member}; 0 means all members. */
  void fault(int member, SimulatedFault what) {
    coverage.fault(what);
    trace.surroundings(agenda.now(), member, what.toString());
  }
}
