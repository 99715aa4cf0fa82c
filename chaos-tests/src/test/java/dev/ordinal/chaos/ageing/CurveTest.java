package dev.ordinal.chaos.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CurveTest {
  @Test
  void steadyGrowthIsNotLevel() {
    assertThat(files(period -> 100 + 10 * period).levelsOff()).isFalse();
  }

  @Test
  void growthThatEndsInTheFirstQuarterIsLevel() {
    assertThat(files(period -> 100 * Math.min(period, 8)).levelsOff()).isTrue();
  }

  @Test
  void aSawtoothAndASinglePeakAreLevel() {
    assertThat(files(period -> 100 + 100 * (period % 3)).levelsOff()).isTrue();
    assertThat(files(period -> period == 30 ? 5_000 : 100).levelsOff()).isTrue();
  }

  @Test
  void barsStartAtZero() {
    assertThat(files(period -> period <= 16 ? 100 : 700).bars())
        .isEqualTo("▂".repeat(16) + "█".repeat(16));
  }

  private static Curve files(IntToDoubleFunction byPeriod) {
    return new Curve(
        Gauge.FILES,
        IntStream.rangeClosed(1, Life.PERIODS)
            .mapToObj(period -> new Curve.Point(period, byPeriod.applyAsDouble(period)))
            .toList());
  }
}
