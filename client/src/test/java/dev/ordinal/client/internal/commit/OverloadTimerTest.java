package dev.ordinal.client.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OverloadTimerTest {
  private static final Duration SPAN = Duration.ofNanos(100);

  private final OverloadTimer overload = new OverloadTimer();

  @Test
  void onlyRefusalsWithoutABreakLast() {
    overload.answered(true, 0);
    overload.answered(true, 99);
    assertThat(overload.lasts(SPAN, 99)).isFalse();
    assertThat(overload.lasts(SPAN, 100)).isTrue();
    overload.answered(false, 101);
    assertThat(overload.lasts(SPAN, 1_000)).isFalse();
    overload.answered(true, 1_000);
    assertThat(overload.lasts(SPAN, 1_099)).isFalse();
  }

  /** The last transactions gave up; those that come an hour later find a replica with capacity. */
  @Test
  void anOldOverloadDoesNotCountAgainstALaterTransaction() {
    overload.answered(true, 0);
    overload.forget();
    assertThat(overload.lasts(SPAN, 1_000_000)).isFalse();
  }
}
