package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordinal.experiment.cell.CellRun;
import dev.ordinal.experiment.cell.ClassFigures;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the architectures of schedulers in short runs. */
@Tag("experiment")
class ArchitecturesIT {
  private static final int JOBS = 800;
  private static final int SEED = 1;

  @Test
  void withSharedStateBatchJobsDoNotWaitForServices() {
    assertThat(batch(Architecture.SHARED_STATE, 10).waited().mean())
        .isCloseTo(batch(Architecture.SHARED_STATE, 0.1).waited().mean(), within(0.01));
    assertThat(batch(Architecture.MULTI_PATH, 10).waited().mean()).isGreaterThan(1);
  }

  @Test
  void offersLeaveBatchJobsWithCrumbsWhileAServiceIsDecided() {
    ClassFigures offered = batch(Architecture.OFFERS, 10);
    ClassFigures shared = batch(Architecture.SHARED_STATE, 10);
    assertThat(offered.conflictFraction()).isZero();
    assertThat(offered.placedAfter().mean()).isGreaterThan(2 * shared.placedAfter().mean());
  }

  private static ClassFigures batch(Architecture architecture, double serviceSeconds) {
    List<ClassFigures> classes = CellRun.of(architecture.setup(serviceSeconds, JOBS), SEED);
    return classes.getFirst();
  }
}
