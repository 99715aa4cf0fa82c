package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code -Dsweep.first=N -Dsweep.seeds=1} repeats one seed. */
@Tag("cluster")
class ClusterSweepIT {

  private static final int FAILURES_MAX = 10;
  private static final int PROGRESS_SEEDS = 50;

  @Test
  void someSeedsBreakNoRule() {
    sweep(SeededRun::run, Long.getLong("sweep.first", 1), Integer.getInteger("sweep.seeds", 4));
  }

  @Test
  @Tag("long")
  void aThousandSeedsBreakNoRule() {
    sweep(SeededRun::run, 1, 1_000);
  }

  @Test
  void someContestsBreakNoRule() {
    sweep(ContestRun::run, Long.getLong("sweep.first", 1), Integer.getInteger("sweep.seeds", 2));
  }

  /** In these seeds, several owners want the room of one victim that is slow to stop. */
  @ParameterizedTest
  @ValueSource(longs = {151, 185, 206})
  void aReservationDoesNotKeepChangingHands(long seed) {
    assertThat(ContestRun.run(seed).transactions()).isLessThan(2_000);
  }

  @Test
  @Tag("long")
  void aThousandContestsBreakNoRule() {
    sweep(ContestRun::run, 1, 1_000);
  }

  @Test
  void someSeedsLoseNoWork() {
    sweep(AttemptRun::run, Long.getLong("sweep.first", 1), Integer.getInteger("sweep.seeds", 2));
  }

  @Test
  @Tag("long")
  void aThousandSeedsLoseNoWork() {
    sweep(AttemptRun::run, 1, 1_000);
  }

  private static void sweep(LongFunction<SeededRun.Summary> run, long first, int seeds) {
    List<SeededRun.Summary> passed = new ArrayList<>();
    List<Long> failed = new ArrayList<>();
    for (long seed = first; seed < first + seeds && failed.size() < FAILURES_MAX; seed++) {
      try {
        passed.add(run.apply(seed));
      } catch (AssertionError | RuntimeException failure) {
        failed.add(seed);
        System.out.printf("seed %s fails: %s%n", seed, Throwables.getStackTraceAsString(failure));
      }
      if (seed % PROGRESS_SEEDS == 0 || seed == first + seeds - 1) {
        print(passed);
      }
    }
    assertThat(failed)
        .as(
            "failed seeds; repeat one with: .ci/check ClusterSweepIT -Dsweep.seeds=1 -Dsweep.first=SEED")
        .isEmpty();
  }

  private static void print(List<SeededRun.Summary> runs) {
    System.out.printf(
        "%s seeds passed: %s transactions, %s tasks, %s faults and restarts, %s virtual minutes%n",
        runs.size(),
        runs.stream().mapToLong(SeededRun.Summary::transactions).sum(),
        runs.stream().mapToLong(SeededRun.Summary::tasks).sum(),
        runs.stream().mapToLong(SeededRun.Summary::faults).sum(),
        runs.stream()
            .map(SeededRun.Summary::time)
            .reduce(Duration.ZERO, Duration::plus)
            .toMinutes());
  }
}
