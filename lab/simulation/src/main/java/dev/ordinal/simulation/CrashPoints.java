package dev.ordinal.simulation;

import dev.ordinal.simulation.trace.Coverage;
import java.util.ArrayList;
import java.util.List;

/**
 * Repeats a short run without other faults, each time with a crash at another place: before every
 * step of a disk, with none, one or both of the pending writes durable, and again before each of
 * the next steps, which belong to the recovery (Pillai et al., "All File Systems Are Not Created
 * Equal", 2014, §3).
 */
final class CrashPoints {
  private static final int WRITES_UNDER_WAY_MAX = 2;
  private static final int RECOVERY_STEPS = 3;

  /** Three members process commands. */
  static final Recipe COMMANDS =
      Recipe.of(10)
          .withoutFaults()
          .with("members", 3)
          .with("fused", 0)
          .with("delayMax", 300)
          .with("syncMax", 1_000)
          .with("reportMax", 300)
          .with("applyMax", 300)
          .with("flush", 300_000)
          .with("clients", 4)
          .with("thinkMax", 8_000)
          .with("lastingMax", 4)
          .with("safetyTicks", 60);

  /** The same with changes of members and handovers. */
  static final Recipe CHANGES =
      COMMANDS.with("spares", 1).with("change", 12).with("transfer", 20).with("safetyTicks", 80);

  private CrashPoints() {}

  /** Returns all variants of {@code script}, each with another crash. */
  static List<Recipe> of(Recipe script) {
    long steps = SeedRun.of(script, new Coverage(), null).figures().diskSteps();
    List<Recipe> recipes = new ArrayList<>();
    for (int step = 1; step <= steps; step++) {
      Recipe crash = script.with("crashStep", step);
      for (int kept = 0; kept <= WRITES_UNDER_WAY_MAX; kept++) {
        recipes.add(crash.with("crashKeeps", kept));
      }
      for (int next = 1; next <= RECOVERY_STEPS; next++) {
        recipes.add(crash.with("crashAgain", next));
      }
    }
    return recipes;
  }
}
