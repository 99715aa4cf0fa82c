package dev.ordinal.server.memory;

import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Decides the size of an elastic heap, from one measurement a second. The heap grows at once when
 * the load rises, as far as its live data justifies. It shrinks when it has been too large for a
 * while. For one thread.
 */
final class HeapSizing {
  /** The heap holds the allocations of this many seconds, so that most objects die young. */
  private static final int ALLOCATION_SECONDS = 3;

  /** Under any load, the heap gets at most this many times its live data, and some spare space. */
  private static final int LIVE_FACTOR = 2;

  /** That spare space is this fraction of the planned size, and at least twice the least size. */
  private static final int SPARE_SHARE = 5;

  /** A collection frees only some garbage, so the least result of this many seconds counts. */
  private static final int LIVE_SECONDS = 6;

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

  /** After this many quiet seconds, a small heap keeps little more than its data. */
  private static final int REST_SECONDS = 60;

  private final long leastBytes;
  private final long plannedBytes;

  private long allocatedBefore;

  /** A ring of the latest measurements of the live data. */
  private final long[] recentLive = new long[LIVE_SECONDS];

  private int nextLive;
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
   * @param live what the last collection of old objects has left
   * @param allocated in the last second
   */
  record Use(long committed, long retained, long live, long allocated) {}

  /** Load alone grows the heap from {@code leastBytes} up to {@code plannedBytes}. */
  HeapSizing(long leastBytes, long plannedBytes) {
    this.leastBytes = leastBytes;
    this.retainedLow = leastBytes;
    this.plannedBytes = Math.max(leastBytes, plannedBytes);
  }

  /** Returns the size that the heap should get now; empty if it should stay. */
  OptionalLong next(Use use) {
    recentLive[nextLive] = use.live();
    nextLive = (nextLive + 1) % LIVE_SECONDS;
    // A single busy second is no load.
    long allocation = Math.min(use.allocated(), allocatedBefore);
    long forLoad = sizeFor(allocation);
    boolean isQuiet = allocation < leastBytes * QUIET_SHARE;
    quietSeconds = isQuiet ? Math.min(REST_SECONDS, quietSeconds + 1) : 0;
    boolean rests = quietSeconds == REST_SECONDS && use.retained() < leastBytes;
    allocatedBefore = use.allocated();
    secondsSinceShrinking++;
    boolean isBusy = allocation * ALLOCATION_SECONDS > leastBytes * TOLERANCE;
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
    long forData = LIVE_FACTOR * liveBytes() + Math.max(2 * leastBytes, plannedBytes / SPARE_SHARE);
    return Math.clamp(
        Math.min(bytesPerSecond * ALLOCATION_SECONDS, forData), leastBytes, plannedBytes);
  }

  /** Whether a heap of this size is large enough for its live data. */
  boolean isAmple(long committed) {
    return committed >= LIVE_FACTOR * liveBytes();
  }

  private long liveBytes() {
    return Arrays.stream(recentLive).min().orElseThrow();
  }

  /** Whether recent load has left garbage that should be collected even if nothing is allocated. */
  boolean isCleaning() {
    return cleaningSecondsLeft > 0;
  }
}
