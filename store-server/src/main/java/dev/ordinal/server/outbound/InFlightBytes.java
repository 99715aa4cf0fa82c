package dev.ordinal.server.outbound;

import java.util.concurrent.atomic.AtomicLong;

/** A count of bytes in flight, and whether a sender waits for it to fall. */
final class InFlightBytes {
  private final AtomicLong bytes = new AtomicLong();
  private volatile boolean awaited;

  long bytes() {
    return bytes.get();
  }

  /** Whether the count is below the limit. If not, the next {@link #release} returns true. */
  boolean isBelow(long bytesMax) {
    if (bytes.get() < bytesMax) {
      return true;
    }
    awaited = true;
    return bytes.get() < bytesMax;
  }

  boolean isAwaited() {
    return awaited;
  }

  void add(long count) {
    bytes.addAndGet(count);
  }

  /** Subtracts {@code count}. Returns whether a sender has waited since the last call. */
  boolean release(long count) {
    bytes.addAndGet(-count);
    if (!awaited) {
      return false;
    }
    awaited = false;
    return true;
  }
}
