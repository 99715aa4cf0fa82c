package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.trace.SimulatedFault;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A process may end anywhere: nothing is lost, and the group goes on. */
@Tag("long")
@Tag("simulation")
class CrashPointsIT {
  static final List<Recipe> SCRIPTS = List.of(CrashPoints.COMMANDS, CrashPoints.CHANGES);

  @ParameterizedTest
  @FieldSource("SCRIPTS")
  void everyInvariantHoldsWhereverAProcessEnds(Recipe script) {
    List<Recipe> runs = CrashPoints.of(script);
    SweepReport report = Sweep.run(runs.iterator(), 1, _ -> {});
    assertThat(report.violations()).as(new SweepText(report, 0).table()).isEmpty();
    assertThat(report.runs()).isEqualTo(runs.size()).isGreaterThan(1_000);
    assertThat(report.coverage().counts().get("fault " + SimulatedFault.CRASH_AT_A_DISK_STEP))
        .as("processes that ended, some of them twice")
        .isGreaterThan(report.runs());
  }
}
