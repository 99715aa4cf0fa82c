package dev.ordinal.server.snapshot;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the bytes per second of all senders together. It allows a burst of 50 ms, so that a sender
 * that wakes late does not fall behind the rate.
 *
 * <p>Guava's {@code RateLimiter} allows a burst of a whole second, and its wait cannot be
 * interrupted.
 */
final class ByteRate {
  private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final long bytesPerSecond;
  private final LongSupplier nanoClock;
  private long freeAtNanos;

  ByteRate(long bytesPerSecond, LongSupplier nanoClock) {
    this.bytesPerSecond = bytesPerSecond;
    this.nanoClock = nanoClock;
    this.freeAtNanos = nanoClock.getAsLong();
  }

  /** Returns when {@code bytes} may be sent. */
  void take(int bytes) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nanosUntil(bytes));
  }

  /** Reserves {@code bytes}, and returns how long their sender must wait first. */
  synchronized long nanosUntil(int bytes) {
    long now = nanoClock.getAsLong();
    long earliest = now - BURST_NANOS;
    long start = freeAtNanos - earliest > 0 ? freeAtNanos : earliest;
    freeAtNanos = start + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
    return Math.max(0, start - now);
  }
}
