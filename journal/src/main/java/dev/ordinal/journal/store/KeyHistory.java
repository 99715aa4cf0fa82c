package dev.ordinal.journal.store;

/**
 * The versions of one of the {@link DirtyKeys}, the oldest first. The first is the version that the
 * key had at the last checkpoint, without its value. Its order ID is 0 if there was none. After a
 * restart it may be {@linkplain StateBytes#unread unread}.
 */
final class KeyHistory {
  private final ByteLog log;
  private final int[] positions;
  private final long[] orders;

  /** Follows the links from the row at {@code newest}. */
  KeyHistory(ByteLog log, int newest) {
    this.log = log;
    int count = 0;
    for (int row = newest; row != 0; row = log.link(row)) {
      count++;
    }
    positions = new int[count];
    orders = new long[count];
    for (int row = newest; row != 0; row = log.link(row)) {
      positions[--count] = row;
      orders[count] = log.leadingLong(row);
    }
  }

  /** The order IDs of all versions. The caller must not change them. */
  long[] orders() {
    return orders;
  }

  byte[] row(int version) {
    return log.content(positions[version]);
  }
}
