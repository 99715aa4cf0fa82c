package dev.ordinal.batch.protocol;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Limits a rate, by the clock of a machine or of a simulation. Thread-safe. */
final class TokenBucket {
  private final LongSupplier nanoTime;
  private final long tokenNanos;
  private final long burstNanos;

  /** The time at which the bucket was empty, or will have paid its debt. */
  private long emptyNanos;

  TokenBucket(LongSupplier nanoTime, double perSecond, int burst) {
    this.nanoTime = nanoTime;
    this.tokenNanos = Math.round((double) TimeUnit.SECONDS.toNanos(1) / perSecond);
    this.burstNanos = burst * tokenNanos;
    this.emptyNanos = nanoTime.getAsLong() - burstNanos;
  }

  /** Takes tokens on credit, and returns how long the caller must wait for them. */
  synchronized Duration take(int tokens) {
    long now = nanoTime.getAsLong();
    emptyNanos = now - Math.min(now - emptyNanos, burstNanos) + tokens * tokenNanos;
    return Duration.ofNanos(Math.max(0, emptyNanos - now));
  }

  synchronized boolean has(int tokens) {
    return Math.min(nanoTime.getAsLong() - emptyNanos, burstNanos) >= tokens * tokenNanos;
  }

  /** Takes tokens only if the bucket has them. */
  synchronized boolean tryTake(int tokens) {
    return has(tokens) && take(tokens).isZero();
  }
}
