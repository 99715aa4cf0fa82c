package dev.ordinal.journal.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes the leftovers of state format 4 and older, once the floor has passed them: versions in
 * {@link StateFamily#HISTORY}, and tombstones among the newest versions. It works in small steps.
 * Not thread-safe.
 */
final class Format4Cleaner {
  /** Lower and upper bounds for all rows of a column family. */
  static final byte[] FIRST = {};

  static final byte[] END = new byte[1 << 17];

  private static final int STEP_ROWS = 10_000;

  static {
    Arrays.fill(END, (byte) 0xFF);
  }

  private final StateDatabase database;

  /** The row at which the next step begins; null when the scan is complete. */
  private byte @Nullable [] next = FIRST;

  Format4Cleaner(StateDatabase database) {
    this.database = database;
  }

  /** Scans the next rows and returns the tombstones. Returns none while reads may need them. */
  List<byte[]> nextDeletions(Generations kept) {
    List<byte[]> found = new ArrayList<>();
    byte[] from = next;
    if (from == null || isNeeded(kept)) {
      return found;
    }
    int[] seen = {0};
    next = null;
    database.scan(
        StateFamily.NEWEST,
        from,
        null,
        (row, value) -> {
          if (seen[0]++ == STEP_ROWS) {
            next = row;
            return false;
          }
          if (!StateBytes.exists(value)) {
            found.add(row);
          }
          return true;
        });
    return found;
  }

  private static boolean isNeeded(Generations kept) {
    return kept.format4Through() == 0 || kept.collectedThrough() < kept.format4Through();
  }

  /**
   * Adds to {@code removal} the tombstones that have not been overwritten since the scan. Returns
   * whether the cleanup is then complete.
   */
  boolean remove(List<byte[]> deletions, Generations kept, RowBatch removal) {
    for (byte[] row : deletions) {
      byte[] value = database.get(StateFamily.NEWEST, row);
      if (value != null && !StateBytes.exists(value)) {
        removal.delete(StateFamily.NEWEST, row);
      }
    }
    if (next != null || isNeeded(kept)) {
      return false;
    }
    removal.deleteRange(StateFamily.HISTORY, FIRST, END);
    return true;
  }
}
