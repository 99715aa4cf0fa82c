package dev.ordinal.experiment.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrawsTest {
  private static final int COUNT = 100_000;

  private final SplittableRandom draws = new SplittableRandom(7);

  @Test
  void sizesOfJobsAreAtLeastOneAndHaveTheirMean() {
    int[] sizes = IntStream.range(0, COUNT).map(_ -> Draws.geometric(draws, 10)).toArray();
    assertThat(IntStream.of(sizes).min()).hasValue(1);
    assertThat(IntStream.of(sizes).average().orElseThrow()).isCloseTo(10, within(0.2));
  }

  @Test
  void aMeanOfOneTaskIsAlwaysOneTask() {
    assertThat(IntStream.range(0, 100).map(_ -> Draws.geometric(draws, 1))).containsOnly(1);
  }

  @Test
  void livesHaveTheirMean() {
    double meanMicros =
        IntStream.range(0, COUNT)
            .mapToLong(_ -> Draws.exponentialMicros(draws, 3))
            .average()
            .orElseThrow();
    assertThat(meanMicros).isCloseTo(3e6, within(5e4));
  }
}
