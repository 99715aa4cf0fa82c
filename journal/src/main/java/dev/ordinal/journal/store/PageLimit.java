package dev.ordinal.journal.store;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Value;

/**
 * The size limit of a page. It ends after {@code rowsMax} rows, or with the row at which keys and
 * values reach {@code bytesMax}. So even a larger row fits into a page.
 */
public record PageLimit(int rowsMax, long bytesMax) {
  public PageLimit {
    if (rowsMax < 1 || bytesMax < 1) {
      throw new IllegalArgumentException(
          "a page must allow at least 1 row and 1 byte, was %d and %d"
              .formatted(rowsMax, bytesMax));
    }
  }

  /** The bytes that {@code state} counts towards the limit. */
  public static long bytesOf(KeyState state) {
    return state instanceof KeyState.Stored(Value value) ? value.length() : 3 * Long.BYTES;
  }
}
