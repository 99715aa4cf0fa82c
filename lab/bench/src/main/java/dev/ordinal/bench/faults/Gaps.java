package dev.ordinal.bench.faults;

/** The longest gap between the events of one stream. Times are in nanoseconds. Thread-safe. */
final class Gaps {
  private long lastEvent;
  private long longest;

  Gaps(long now) {
    lastEvent = now;
  }

  synchronized void event(long now) {
    longest = Math.max(longest, now - lastEvent);
    lastEvent = now;
  }

  /** Forgets the gaps so far. A gap that has begun still counts in full. */
  synchronized void reset() {
    longest = 0;
  }

  synchronized boolean hasEventAfter(long time) {
    return lastEvent - time > 0;
  }

  /** The longest gap, or infinity if the stream has had no event after {@code time}. */
  synchronized double longestSeconds(long time) {
    return hasEventAfter(time) ? longest / 1e9 : Double.POSITIVE_INFINITY;
  }
}
