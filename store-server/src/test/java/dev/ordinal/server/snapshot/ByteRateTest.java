package dev.ordinal.server.snapshot;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ByteRateTest {
  private final AtomicLong now = new AtomicLong();
  private final ByteRate rate = new ByteRate(1_000, now::get);

  @Test
  void aSenderWaitsForTheBytesBeforeItsOwn() {
    assertThat(rate.nanosUntil(500)).isZero();
    assertThat(rate.nanosUntil(250)).isEqualTo(MILLISECONDS.toNanos(500));
    now.set(MILLISECONDS.toNanos(600));
    assertThat(rate.nanosUntil(1)).isEqualTo(MILLISECONDS.toNanos(150));
  }

  @Test
  void idleTimeAllowsOnlyAShortBurst() {
    now.set(MINUTES.toNanos(1));
    assertThat(rate.nanosUntil(1_000)).isZero();
    assertThat(rate.nanosUntil(1)).isEqualTo(MILLISECONDS.toNanos(950));
  }

  @Test
  void anInterruptEndsTheWait() throws InterruptedException {
    rate.take(10_000);
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> rate.take(1)).isInstanceOf(InterruptedException.class);
  }
}
