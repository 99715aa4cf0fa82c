package dev.ordinal.simulation;

import dev.ordinal.simulation.trace.Coverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Executes many independent runs in parallel. */
final class Sweep {
  /** The sweep stops after this many violations. */
  private static final int VIOLATIONS_MAX = 10;

  private static final int PROGRESS_EVERY = 500;

  private final Iterator<Recipe> recipes;
  private final Consumer<String> progress;
  private final Coverage coverage = new Coverage();
  private final List<SeedRun> violations = new ArrayList<>();
  private @Nullable RuntimeException broken;
  private long runs;
  private Figures figures = Figures.NONE;

  private Sweep(Iterator<Recipe> recipes, Consumer<String> progress) {
    this.recipes = recipes;
    this.progress = progress;
  }

  /**
   * Runs all {@code recipes}, or stops early after several violations. One of each kind is made
   * smaller. {@code progress} receives the progress now and then.
   */
  static SweepReport run(Iterator<Recipe> recipes, int threads, Consumer<String> progress) {
    Sweep sweep = new Sweep(recipes, progress);
    try (var workers =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("sim-", 0).factory())) {
      for (int i = 0; i < threads; i++) {
        workers.execute(sweep::work);
      }
    }
    return sweep.report();
  }

  private void work() {
    Coverage own = new Coverage();
    for (Recipe recipe = take(); recipe != null; recipe = take()) {
      try {
        done(SeedRun.of(recipe, own, null));
      } catch (RuntimeException e) {
        giveUp(new IllegalStateException(recipe.command() + " could not begin", e));
      }
    }
    synchronized (this) {
      coverage.add(own);
    }
  }

  private synchronized @Nullable Recipe take() {
    boolean enough = broken != null || violations.size() >= VIOLATIONS_MAX;
    return enough || !recipes.hasNext() ? null : recipes.next();
  }

  private synchronized void giveUp(RuntimeException why) {
    broken = why;
  }

  private synchronized void done(SeedRun run) {
    runs++;
    figures = figures.plus(run.figures());
    if (run.violation() != null) {
      violations.add(run);
    }
    if (runs % PROGRESS_EVERY == 0) {
      progress.accept("%d runs".formatted(runs));
    }
  }

  private synchronized SweepReport report() {
    if (broken != null) {
      throw broken;
    }
    violations.sort(Comparator.comparingLong(run -> run.recipe().seed()));
    Map<String, SeedRun> kinds = new TreeMap<>();
    for (SeedRun run : violations) {
      kinds.computeIfAbsent(run.broken(), _ -> Shrinker.shrink(run, progress));
    }
    List<SeedRun> smallest = List.copyOf(kinds.values());
    return new SweepReport(runs, figures, violations, smallest, coverage);
  }
}
