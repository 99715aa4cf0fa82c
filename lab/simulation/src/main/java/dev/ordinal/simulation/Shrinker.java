package dev.ordinal.simulation;

import dev.ordinal.simulation.conditions.NamedConditions;
import dev.ordinal.simulation.trace.Coverage;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds a smaller run with the same violation. It removes kinds of faults, members, clients,
 * operations and time, one after the other, as long as some luck still violates the same invariant.
 * Then it looks for the luck that needs the fewest events.
 */
final class Shrinker {
  /** Conditions that can be reduced without becoming 0. Those that shorten runs come first. */
  private static final List<String> AMOUNTS =
      List.of("safetyTicks", "operationsMax", "clients", "members");

  private static final int LUCKS_A_CHANGE = 10;
  private static final int LUCKS_IN_THE_END = 200;
  private static final int PASSES = 2;
  private static final int PROGRESS_EVERY = 100;

  private final Consumer<String> progress;
  private SeedRun smallest;
  private int runs;

  private Shrinker(SeedRun violating, Consumer<String> progress) {
    this.smallest = violating;
    this.progress = progress;
  }

  /**
   * Returns the smallest run found with the violation of {@code violating}, perhaps that run
   * itself.
   */
  static SeedRun shrink(SeedRun violating, Consumer<String> progress) {
    Shrinker shrinker = new Shrinker(violating, progress);
    shrinker.simplify();
    shrinker.shorten();
    return shrinker.smallest;
  }

  private void simplify() {
    for (int pass = 1; pass <= PASSES; pass++) {
      AMOUNTS.forEach(this::lower);
      valuesNow().keySet().stream().filter(name -> !AMOUNTS.contains(name)).forEach(this::drop);
    }
  }

  /** Reduces a condition by halving it, then in single steps. */
  private void lower(String amount) {
    long value = valueOf(amount);
    while (value > 1 && isViolatedWith(smallest.recipe().with(amount, value / 2))) {
      value = valueOf(amount);
    }
    while (value > 1 && isViolatedWith(smallest.recipe().with(amount, value - 1))) {
      value = valueOf(amount);
    }
  }

  /** Tries a condition with 0. If that is not possible, the run ends with another error. */
  private void drop(String condition) {
    if (valueOf(condition) != 0) {
      isViolatedWith(smallest.recipe().with(condition, 0));
    }
  }

  private long valueOf(String condition) {
    return valuesNow().getOrDefault(condition, 0L);
  }

  private Map<String, Long> valuesNow() {
    return NamedConditions.valuesOf(smallest.recipe().conditions());
  }

  private boolean isViolatedWith(Recipe simpler) {
    if (isViolated(simpler)) {
      return true;
    }
    for (int luck = 1; luck <= LUCKS_A_CHANGE; luck++) {
      if (isViolated(simpler.withLuck(luck))) {
        return true;
      }
    }
    return false;
  }

  private void shorten() {
    Recipe simplest = smallest.recipe();
    for (int luck = 1; luck <= LUCKS_IN_THE_END; luck++) {
      SeedRun shortest = smallest;
      if (isViolated(simplest.withLuck(luck))
          && smallest.figures().events() >= shortest.figures().events()) {
        smallest = shortest;
      }
    }
  }

  /** Whether {@code recipe} violates the same invariant; if so, it becomes the smallest run. */
  private boolean isViolated(Recipe recipe) {
    runs++;
    if (runs % PROGRESS_EVERY == 0) {
      progress.accept("seed %d: %d runs to simplify it".formatted(smallest.recipe().seed(), runs));
    }
    SeedRun run = SeedRun.of(recipe, new Coverage(), null);
    if (!run.broken().equals(smallest.broken())) {
      return false;
    }
    smallest = run;
    return true;
  }
}
