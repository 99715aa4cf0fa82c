package dev.ordinal.testkit.reference;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dsweep.first=N -Dsweep.seeds=1} repeats one seed. */
@Tag("cluster")
class ReferenceSweepIT {
  private static final int PROGRESS_SEEDS = 50;

  @Test
  void theProductAgreesWithTheReferenceOnSomeSeeds() {
    sweep(Long.getLong("sweep.first", 3), Integer.getInteger("sweep.seeds", 4));
  }

  @Test
  @Tag("long")
  void theProductAgreesWithTheReferenceOnTwoThousandSeeds() {
    sweep(1, 2_000);
  }

  private static void sweep(long first, int seeds) {
    long comparisons = 0;
    for (int done = 1; done <= seeds; done++) {
      comparisons += Scenario.of(first + done - 1).check().comparisons();
      if (done % PROGRESS_SEEDS == 0 || done == seeds) {
        System.out.printf(
            "%d seeds passed, with %d checks of the order between schedulers%n", done, comparisons);
      }
    }
  }
}
