package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes what a program of format 4 or before left, once the floor has passed it: versions in
 * {@link StateFamily#HISTORY}, and rows of deleted keys among the newest versions. In steps, each
 * one small write. For one thread.
 */
final class Format4Cleaner {
  /** Before and after all rows of a family. */
  static final byte[] FIRST = {};

  static final byte[] END = new byte[1 << 17];

  private static final int STEP_ROWS = 10_000;

  static {
    Arrays.fill(END, (byte) 0xFF);
  }

  private final StateDatabase database;

  /** Where the next step begins; null: all was looked at. */
  private byte @Nullable [] next = FIRST;

  Format4Cleaner(StateDatabase database) {
    this.database = database;
  }

  /** Looks at the next rows; answers those of deleted keys. Empty while they are needed. */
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
          if (isDeletion(StateBytes.newest(value))) {
            found.add(row);
          }
          return true;
        });
    return found;
  }

  private static boolean isNeeded(Generations kept) {
    return kept.formerThrough() == 0 || kept.collectedThrough() < kept.formerThrough();
  }

  private static boolean isDeletion(Version version) {
    return !version.state().exists();
  }

  /**
   * Adds to {@code removal} those of {@code deletions} whose keys were not written since they were
   * found; answers whether nothing of format 4 is left then.
   */
  boolean remove(List<byte[]> deletions, Generations kept, RowBatch removal) {
    for (byte[] row : deletions) {
      byte[] value = database.get(StateFamily.NEWEST, row);
      if (value != null && isDeletion(StateBytes.newest(value))) {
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
