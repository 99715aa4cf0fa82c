package dev.ordinal.client;

/**
 * Identifies one continuous sequence of order IDs. It changes when a store is restored from a
 * backup, and order IDs of different histories must not be compared. {@link #ANY} (0) matches every
 * history.
 */
public record HistoryId(long value) {
  public static final HistoryId ANY = new HistoryId(0);

  @Override
  public String toString() {
    return Long.toHexString(value);
  }
}
