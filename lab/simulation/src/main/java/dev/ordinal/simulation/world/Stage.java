package dev.ordinal.simulation.world;

import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Oracle;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.LastingFault;
import dev.ordinal.simulation.trace.SimulatedFault;
import dev.ordinal.simulation.trace.Trace;

/** What all parts of one run share, and whether faults still happen. */
final class Stage {
  /** In calm nothing takes longer than that. */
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

  Stage(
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

  /** Moments since the run began. */
  long now() {
    return agenda.now();
  }

  /** Lets {@code happening} happen in {@code delay} moments. */
  void after(long delay, Runnable happening) {
    agenda.after(delay, happening);
  }

  /** The same, unless it is calm by then. */
  void unlessCalm(long delay, Runnable happening) {
    after(
        delay,
        () -> {
          if (!calm) {
            happening.run();
          }
        });
  }

  /** Does {@code deed} until calm, every so many ticks on average; 0: never. */
  void repeat(Chance chance, int everyTicks, Runnable deed) {
    if (everyTicks > 0) {
      unlessCalm(
          chance.between(1L, 2L * everyTicks) * Conditions.TICK,
          () -> {
            deed.run();
            repeat(chance, everyTicks, deed);
          });
    }
  }

  /** Lets everything happen that is due until {@code end}. */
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

  /** From now on nothing goes wrong and nothing takes long. */
  void calmDown() {
    calm = true;
    trace.surroundings(agenda.now(), 0, "calm");
  }

  /** How long something takes: {@code max} at most, and little in calm. */
  long delay(Chance chance, long max) {
    if (conditions.comparison().steady()) {
      return max;
    }
    return chance.between(0L, calm ? Math.min(max, CALM_DELAY_MAX) : max);
  }

  /** Whether a fault that has this chance happens now; never in calm. */
  boolean strikes(Chance chance, int perMillion) {
    return !calm && chance.happens(perMillion);
  }

  /** From now on, {@code member} has a fault that stays. */
  void fault(int member, LastingFault what) {
    coverage.fault(what);
    trace.surroundings(agenda.now(), member, "for good: " + what);
  }

  /** Something goes wrong around {@code member}; 0 for all. */
  void fault(int member, SimulatedFault what) {
    coverage.fault(what);
    trace.surroundings(agenda.now(), member, what.toString());
  }
}
