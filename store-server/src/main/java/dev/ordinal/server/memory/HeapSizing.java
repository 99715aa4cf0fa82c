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

  /**
   * Load that returns within this time after shrinking comes in bursts. The heap then stays large
   * through pauses of this length, because growing takes two seconds and many page faults.
   */
  private static final int BURST_PAUSE_SECONDS = 120;

  /** A second is quiet if it allocates less than this share of the least heap. */
  private static final double QUIET_SHARE = 0.01;

  /** After so many quiet seconds, a small heap keeps little more than its data. */
  private static final int REST_SECONDS = 60;

  private final long leastBytes;
  private final long plannedBytes;

  private long allocatedBefore;
  private int oversizedSeconds;
  private int quietSeconds;
  private int cleaningSecondsLeft;
  private long secondsSinceShrinking = BURST_PAUSE_SECONDS;
  private boolean expectsBursts;

  /** The least that was retained since cleaning last began. */
  private long retainedLow;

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
    this.retainedLow = leastBytes;
    this.plannedBytes = Math.max(leastBytes, plannedBytes);
  }

  /** Returns the size that the heap should get now; empty if it should stay. */
  OptionalLong next(Use use) {
    // A single busy second is no load.
    long forLoad = sizeFor(Math.min(use.allocated(), allocatedBefore));
    boolean isQuiet = Math.min(use.allocated(), allocatedBefore) < leastBytes * QUIET_SHARE;
    quietSeconds = isQuiet ? Math.min(REST_SECONDS, quietSeconds + 1) : 0;
    boolean rests = quietSeconds == REST_SECONDS && use.retained() < leastBytes;
    allocatedBefore = use.allocated();
    secondsSinceShrinking++;
    boolean isBusy = forLoad > leastBytes * TOLERANCE;
    noteGarbage(use, isBusy);
    long wanted =
        rests
            ? use.retained() + leastBytes / 8
            : Math.max(sizeFor(use.allocated()), 2 * use.retained());
    if (use.committed() <= wanted * TOLERANCE) {
      boolean grows = !rests && forLoad > use.committed() * TOLERANCE;
      expectsBursts |= grows && isBusy && secondsSinceShrinking < BURST_PAUSE_SECONDS;
      oversizedSeconds = 0;
      patienceSeconds = expectsBursts ? BURST_PAUSE_SECONDS : PATIENCE_SECONDS_MIN;
      return grows ? OptionalLong.of(forLoad) : OptionalLong.empty();
    }
    if (++oversizedSeconds < patienceSeconds) {
      return OptionalLong.empty();
    }
    oversizedSeconds = 0;
    secondsSinceShrinking = 0;
    expectsBursts = false;
    patienceSeconds = Math.min(2 * patienceSeconds, PATIENCE_SECONDS_MAX);
    return OptionalLong.of(wanted);
  }

  /** A backlog fills the heap even at a low rate of allocation. */
  private void noteGarbage(Use use, boolean isBusy) {
    if (isBusy || use.retained() > retainedLow + leastBytes / 2) {
      cleaningSecondsLeft = CLEANING_SECONDS;
      retainedLow = use.retained();
    } else {
      cleaningSecondsLeft = Math.max(0, cleaningSecondsLeft - 1);
      retainedLow = Math.min(retainedLow, use.retained());
    }
  }

  private long sizeFor(long bytesPerSecond) {
    return Math.clamp(bytesPerSecond * ALLOCATION_SECONDS, leastBytes, plannedBytes);
  }

  /** Whether recent load has left garbage that should be collected even if nothing is allocated. */
  boolean isCleaning() {
    return cleaningSecondsLeft > 0;
  }
}
