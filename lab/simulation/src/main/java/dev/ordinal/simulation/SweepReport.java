package dev.ordinal.simulation;

import dev.ordinal.simulation.trace.Coverage;
import java.util.List;

/**
 * The result of a sweep.
 *
 * @param violations by seed
 * @param smallest the smallest run found for each kind of violation
 */
record SweepReport(
    long runs,
    Figures figures,
    List<SeedRun> violations,
    List<SeedRun> smallest,
    Coverage coverage) {
  SweepReport {
    violations = List.copyOf(violations);
    smallest = List.copyOf(smallest);
  }
}
