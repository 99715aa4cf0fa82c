package dev.ordinal.chaos.isolation;

import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.Trace;
import dev.ordinal.simulation.world.World;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of one seed.
 *
 * @param summary its clients and machines, and what was measured
 * @param wrong what did not hold; empty if everything did
 */
public record IsolationRun(long seed, String summary, String wrong) {
  /** Runs {@code seed}; {@code lines}, if not null, gets everything that happens. */
  public static IsolationRun of(long seed, @Nullable Consumer<String> lines) {
    Chance chance = Chance.of(seed);
    Scene scene = new Scene(seed, chance.split());
    Checks checks = new Checks(scene);
    Store store = new Store(scene, chance.split(), checks);
    Conditions conditions = scene.hardware().conditions(Scene.DURATION);
    String wrong = "";
    try {
      new World(conditions, store, chance.split(), new Trace(lines), new Coverage()).run();
      checks.finish();
    } catch (Violation e) {
      wrong = String.valueOf(e.getMessage());
    }
    return new IsolationRun(seed, "%s%n  %s".formatted(scene, checks.figures()), wrong);
  }

  /** The summary, and after a violation the command that repeats it. */
  public String text() {
    String text = "seed %d: %s".formatted(seed, summary);
    return wrong.isEmpty()
        ? text
        : "%s%n  WRONG %s%n  replay: ./ordinal sim system --greedy --seed %d"
            .formatted(text, wrong, seed);
  }
}
