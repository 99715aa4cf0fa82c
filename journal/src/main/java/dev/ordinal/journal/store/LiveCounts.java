package dev.ordinal.journal.store;

import java.util.ArrayList;
import java.util.List;

/**
 * For each record in a sliding window of order IDs, the number of its effects that no later record
 * of the window supersedes. It takes one byte for a record. Not thread-safe.
 */
final class LiveCounts {
  private static final int CHUNK_ORDERS = 1 << 12;

  /** A count that has reached this stays, so its record is always taken to be live. */
  private static final byte MANY = Byte.MAX_VALUE;

  private final List<byte[]> chunks = new ArrayList<>();

  /** The order ID at the start of the first chunk. */
  private long first;

  LiveCounts(long first) {
    this.first = first;
  }

  /** Counts an effect of {@code order}, which supersedes one of {@code priorOrder}. */
  void add(long order, long priorOrder) {
    while (order >= first + (long) chunks.size() * CHUNK_ORDERS) {
      chunks.add(new byte[CHUNK_ORDERS]);
    }
    change(order, 1);
    if (priorOrder >= first) {
      change(priorOrder, -1);
    }
  }

  private void change(long order, int by) {
    byte[] chunk = chunk(order);
    int at = (int) ((order - first) % CHUNK_ORDERS);
    if (chunk[at] != MANY) {
      chunk[at] += (byte) by;
    }
  }

  /** Whether any effect of a record is not superseded. Its effects must have been counted. */
  boolean isLive(long order) {
    return chunk(order)[(int) ((order - first) % CHUNK_ORDERS)] != 0;
  }

  private byte[] chunk(long order) {
    return chunks.get((int) ((order - first) / CHUNK_ORDERS));
  }

  /** Forgets the records through {@code order}. */
  void dropThrough(long order) {
    int dropped = (int) Math.min((order + 1 - first) / CHUNK_ORDERS, chunks.size());
    chunks.subList(0, dropped).clear();
    first = chunks.isEmpty() ? order + 1 : first + (long) dropped * CHUNK_ORDERS;
  }
}
