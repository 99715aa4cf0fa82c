package dev.ordinal.server.outbound;

import java.util.List;

/**
 * Priority classes of replies, with their limits in MiB. A reply is built only while the bytes in
 * flight to all clients are below its class's limit, and those of its connection below a quarter of
 * it. So a higher class always finds capacity, and no connection takes it all. With the small
 * profile, replies, requests and peers share 48 MiB.
 */
public enum TrafficClass {
  /** The first page of a subscription's initial state. It can wait until other loads finish. */
  STATE(8),
  /** The following pages of an initial state. */
  STATE_REST(12),
  /** Pages of range reads, and other large replies. */
  PAGE(16),
  /** Latency-sensitive replies: new records for subscribers, and reads of a few keys. */
  INTERACTIVE(24);

  static final List<TrafficClass> MOST_URGENT_FIRST = List.of(values()).reversed();
  private static final int CONNECTION_PART = 4;

  private final long bytesMax;

  TrafficClass(int mebibytes) {
    this.bytesMax = (long) mebibytes << 20;
  }

  long bytesMax() {
    return bytesMax;
  }

  long connectionBytesMax() {
    return bytesMax / CONNECTION_PART;
  }
}
