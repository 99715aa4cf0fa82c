package dev.ordinal.journal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BeginningsTest {
  private static final Instant MONDAY = Instant.parse("2027-01-04T00:00:00Z");

  @Test
  void aSuccessorOfAnOldHistoryBeginsAboveAChainOfLaterOnes() {
    long last = 100;
    for (int hour = 0; hour < 5; hour++) {
      long first = first(last, MONDAY.plus(Duration.ofHours(hour)));
      assertThat(first).isGreaterThan(last + 1_000_000_000);
      last = first + 1_000_000;
    }

    assertThat(first(100, MONDAY.plus(Duration.ofHours(5)))).isGreaterThan(last);
  }

  @Test
  void aClockThatIsBehindStillGivesTheWholeMargin() {
    long last = first(100, MONDAY) + 7;

    assertThat(first(last, MONDAY.minusSeconds(1))).isEqualTo(last + Beginnings.ORDER_MARGIN);
    assertThat(first(100, Instant.EPOCH)).isEqualTo(100 + Beginnings.ORDER_MARGIN);
  }

  private static long first(long last, Instant now) {
    return Beginnings.above(last, now) + Beginnings.ORDER_MARGIN;
  }
}
