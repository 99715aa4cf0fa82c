package dev.ordinal.server.memory;

import java.util.concurrent.atomic.AtomicLong;

/** One kind of memory, shared by the connections of a port. */
final class Pool {
  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  Pool(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  long bytes() {
    return bytes.get();
  }

  long bytesMax() {
    return bytesMax;
  }

  /** Negative when a connection returns memory. */
  void add(long more) {
    bytes.addAndGet(more);
  }

  boolean hasRoom(long more) {
    return bytes.get() + more <= bytesMax;
  }

  boolean isExceeded() {
    return !hasRoom(0);
  }
}
