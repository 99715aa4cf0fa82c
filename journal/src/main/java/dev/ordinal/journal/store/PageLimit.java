package dev.ordinal.journal.store;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordSize;

/**
 * The size limit of a page. It ends after {@code rowsMax} rows, or with the row at which keys and
 * values reach {@code bytesMax}. So even a larger row fits into a page.
 *
 * @param isBulk whether the page is one of very many that are each read once, as for a backup. It
 *     is then read ahead from the disk, and its cursors do not fill the block cache
 */
public record PageLimit(int rowsMax, long bytesMax, boolean isBulk) {
  public PageLimit {
    if (rowsMax < 1 || bytesMax < 1) {
      throw new IllegalArgumentException(
          "a page must allow at least 1 row and 1 byte, was %d and %d"
              .formatted(rowsMax, bytesMax));
    }
  }

  public PageLimit(int rowsMax, long bytesMax) {
    this(rowsMax, bytesMax, false);
  }

  /** The bytes that {@code state} counts towards the limit. */
  public static long bytesOf(KeyState state) {
    return state.exists() ? RecordSize.bytesOf(state) : 3 * Long.BYTES;
  }
}
