package dev.ordinal.server.memory;

import java.util.OptionalLong;

/**
 * Decides the size of an elastic heap, from one measurement a second. The heap grows at once when
 * the load rises, and shrinks when it has been too large for a while. For one thread.
 */
final class HeapSizing {
  /** The heap holds the allocations of so many seconds, so that most objects die young. */
  private static final int ALLOCATION_SECONDS = 3;

  /** A smaller difference is not worth a collection. */
  private static final double TOLERANCE = 1.25;

  private static final int PATIENCE_SECONDS_MIN = 10;
  private static final int PATIENCE_SECONDS_MAX = 3_600;
  private static final int CLEANING_SECONDS = 60;

  private final long leastBytes;
  private final long plannedBytes;

  private long allocatedBefore;
  private int oversizedSeconds;
  private int cleaningSecondsLeft;

  /** It doubles while shrinking has no effect. */
  private int patienceSeconds = PATIENCE_SECONDS_MIN;

  /**
   * One measurement, in bytes.
   *
   * @param committed the size of the heap
   * @param retained what has survived a collection; some of it may be garbage by now
   * @param allocated in the last second
   */
  record Use(long committed, long retained, long allocated) {}

  /** Load alone grows the heap from {@code leastBytes} up to {@code plannedBytes}. */
  HeapSizing(long leastBytes, long plannedBytes) {
    this.leastBytes = leastBytes;
    this.plannedBytes = Math.max(leastBytes, plannedBytes);
  }

  /** Returns the size that the heap should get now; empty if it should stay. */
  OptionalLong next(Use use) {
    // A single busy second is no load.
    long forLoad = sizeFor(Math.min(use.allocated(), allocatedBefore));
    allocatedBefore = use.allocated();
    boolean isBusy = forLoad > leastBytes * TOLERANCE;
    cleaningSecondsLeft = isBusy ? CLEANING_SECONDS : Math.max(0, cleaningSecondsLeft - 1);
    long wanted = Math.max(sizeFor(use.allocated()), 2 * use.retained());
    if (use.committed() <= wanted * TOLERANCE) {
      oversizedSeconds = 0;
      patienceSeconds = PATIENCE_SECONDS_MIN;
      return forLoad > use.committed() * TOLERANCE
          ? OptionalLong.of(forLoad)
          : OptionalLong.empty();
    }
    if (++oversizedSeconds < patienceSeconds) {
      return OptionalLong.empty();
    }
    oversizedSeconds = 0;
    patienceSeconds = Math.min(2 * patienceSeconds, PATIENCE_SECONDS_MAX);
    return OptionalLong.of(wanted);
  }

  private long sizeFor(long bytesPerSecond) {
    return Math.clamp(bytesPerSecond * ALLOCATION_SECONDS, leastBytes, plannedBytes);
  }

  /** Whether recent load has left garbage that should be collected even if nothing is allocated. */
  boolean isCleaning() {
    return cleaningSecondsLeft > 0;
  }
}
