package dev.ordinal.simulation;

import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.Trace;
import dev.ordinal.simulation.world.World;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run.
 *
 * @param violation null if every invariant held
 */
record SeedRun(Recipe recipe, Figures figures, @Nullable Violation violation) {
  /**
   * Runs {@code recipe} and adds to {@code coverage}; {@code lines}, if not null, gets the trace.
   */
  static SeedRun of(Recipe recipe, Coverage coverage, @Nullable Consumer<String> lines) {
    Trace trace = new Trace(lines);
    World world = recipe.world(trace, coverage);
    if (lines != null) {
      lines.accept(recipe.conditions().toString());
    }
    Violation violation = null;
    try {
      world.run();
    } catch (Violation e) {
      violation = e;
    } catch (RuntimeException e) {
      violation = new Violation("the simulator itself works", e);
    }
    return new SeedRun(recipe, figures(world, trace), violation);
  }

  private static Figures figures(World world, Trace trace) {
    return new Figures(
        trace.digest(),
        trace.events(),
        world.decided(),
        world.served(),
        world.diskSteps(),
        world.ticks());
  }

  /** The name of the violated invariant; empty if there is none. */
  String broken() {
    return violation == null ? "" : violation.invariant();
  }

  /** What was violated and how; empty if nothing was. */
  String message() {
    return violation == null ? "" : String.valueOf(violation.getMessage());
  }
}
