package dev.ordinal.client.internal.call;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AdaptiveTimeoutTest {
  private final SlowestAnswer slowest = new SlowestAnswer();
  private final AdaptiveTimeout timeout = new AdaptiveTimeout(() -> ofSeconds(3), slowest);

  @Test
  void itDoublesWithEachAttemptInVainUpToABound() {
    for (int seconds : new int[] {3, 6, 12, 24, 24}) {
      assertThat(timeout.at(0)).isEqualTo(ofSeconds(seconds));
      timeout.failed(nanos(seconds));
      timeout.failed(nanos(seconds));
    }
  }

  @Test
  void itDoublesWhenAnOverloadedLeaderRefusesAtOnce() {
    timeout.refused(0);
    timeout.refused(0);
    assertThat(timeout.at(0)).isEqualTo(ofSeconds(12));
  }

  @Test
  void aFastAnswerAfterAFailoverRestoresIt() {
    timeout.failed(nanos(3));
    timeout.answered(nanos(3), nanos(4));
    assertThat(timeout.at(nanos(4))).isEqualTo(ofSeconds(3));
  }

  @Test
  void aQuickPartOfAnAnswerLeavesTimeForASlowOne() {
    timeout.failed(nanos(3));
    timeout.partlyAnswered(nanos(3), nanos(3));
    assertThat(timeout.at(nanos(3))).isEqualTo(ofSeconds(6));
  }

  @Test
  void aSlowAnswerCountsForOtherCallsTooAndForAMinute() {
    new AdaptiveTimeout(() -> ofSeconds(3), slowest).answered(0, nanos(4));
    timeout.answered(nanos(10), nanos(10));
    assertThat(timeout.at(nanos(63))).isEqualTo(ofSeconds(8));
    assertThat(timeout.at(nanos(64))).isEqualTo(ofSeconds(3));
  }

  private static long nanos(int seconds) {
    return ofSeconds(seconds).toNanos();
  }
}
