package dev.ordinal.bench.faults;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GapsTest {
  private static final long SECOND = 1_000_000_000L;

  private final Gaps gaps = new Gaps(0);

  @Test
  void theLongestGapSinceTheResetCounts() {
    gaps.event(9 * SECOND);
    gaps.reset();
    gaps.event(11 * SECOND);
    gaps.event(12 * SECOND);

    assertThat(gaps.longestSeconds(11 * SECOND)).isEqualTo(2);
  }

  @Test
  void aStreamThatHasNotResumedHasNoFinitePause() {
    gaps.event(SECOND);

    assertThat(gaps.longestSeconds(2 * SECOND)).isInfinite();
  }
}
