package dev.ordinal.consensus.driver;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The monotonic clock and the wall clock, read together. The monotonic clock never jumps, but stops
 * while the machine is suspended. The wall clock keeps running then, but can be set. Code that must
 * not underestimate elapsed time takes the larger of the two.
 */
public final class Clocks {
  /** The clocks of this machine. */
  public static final Clocks SYSTEM = new Clocks(System::nanoTime, System::currentTimeMillis);

  private final LongSupplier monotonicNanos;
  private final LongSupplier wallMillis;

  public Clocks(LongSupplier monotonicNanos, LongSupplier wallMillis) {
    this.monotonicNanos = monotonicNanos;
    this.wallMillis = wallMillis;
  }

  /** One reading of both clocks. */
  public record Moment(long monotonicNanos, long wallMillis) {
    /** By the monotonic clock. */
    boolean isAfter(Moment other) {
      return monotonicNanos - other.monotonicNanos > 0;
    }

    /** An upper bound for the time until {@code later}: the larger difference of the two clocks. */
    long nanosUntil(Moment later) {
      long wall = wallMillisUntil(later) + 1; // one that has begun counts
      return Math.max(later.monotonicNanos - monotonicNanos, TimeUnit.MILLISECONDS.toNanos(wall));
    }

    /** By how much the two clocks disagree about the time until {@code later}. */
    long disagreementNanos(Moment later) {
      long wall = TimeUnit.MILLISECONDS.toNanos(wallMillisUntil(later));
      return Math.abs(later.monotonicNanos - monotonicNanos - wall);
    }

    private long wallMillisUntil(Moment later) {
      return later.wallMillis - wallMillis;
    }
  }

  public Moment now() {
    return new Moment(monotonicNanos.getAsLong(), wallMillis.getAsLong());
  }
}
