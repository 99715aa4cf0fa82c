package dev.ordinal.journal.merging;

import java.util.ArrayList;
import java.util.List;

/**
 * Chooses what to rewrite, where RocksDB does not. RocksDB compacts by size and overlap only, so it
 * keeps a table that overlaps nothing for ever, however small it is.
 *
 * <p>Every rule makes a rewrite wait until it gains enough, so no data is rewritten again and
 * again.
 */
public final class MergePolicy {
  /** A table is never merged if its files have this size on average. */
  private static final long LARGE_FILE_BYTES = 2L << 20;

  private static final int RUN_FILES_MIN = 8;

  /** This many small files are merged even if a larger one must be copied with them. */
  private static final int CROWD_FILES = 128;

  /** These two bound the time and the free space that one merge needs. */
  private static final int RUN_TABLES_MAX = 512;

  private static final long RUN_BYTES_MAX = 64L << 20;

  /** A smaller family is not worth a compaction for its deleted rows. */
  private static final long PURGED_BYTES_MIN = 16L << 20;

  /** Deletions and garbage are removed when they are one part in this many. */
  private static final int WASTE_SHARE = 4;

  private MergePolicy() {}

  /**
   * The runs of neighbouring tables to merge, each into one table. No run spans two generations.
   *
   * @param level the tables of one level, in the order of their keys
   */
  public static List<List<StoredTable>> runs(List<StoredTable> level) {
    List<List<StoredTable>> runs = new ArrayList<>();
    int from = 0;
    while (from < level.size()) {
      int length = longestRun(level.subList(from, Math.min(level.size(), from + RUN_TABLES_MAX)));
      if (length > 0) {
        runs.add(List.copyOf(level.subList(from, from + length)));
      }
      from += Math.max(1, length);
    }
    return runs;
  }

  /** How many of the first {@code tables} are worth a merge; 0: none. */
  private static int longestRun(List<StoredTable> tables) {
    long generation = tables.getFirst().generation();
    Footprint run = Footprint.NONE;
    int longest = 0;
    for (int i = 0; i < tables.size(); i++) {
      StoredTable next = tables.get(i);
      run = run.plus(next.footprint());
      if (next.generation() != generation
          || isLarge(next.footprint())
          || run.bytes() > RUN_BYTES_MAX) {
        break;
      }
      if (isWorthMerging(run)) {
        longest = i + 1;
      }
    }
    return longest;
  }

  private static boolean isLarge(Footprint footprint) {
    return footprint.bytes() >= footprint.files() * LARGE_FILE_BYTES;
  }

  /** A merge at least doubles the largest file, so a byte is copied only a few times. */
  private static boolean isWorthMerging(Footprint run) {
    boolean doubles = run.bytes() >= 2 * run.largestBytes();
    return run.files() >= (doubles ? RUN_FILES_MIN : CROWD_FILES);
  }

  /**
   * Whether compactions should copy the live values out of a family's oldest blob files.
   *
   * @param blobs all its blob files
   * @param garbageBytes of the values in them that no table refers to
   */
  public static boolean collectsBlobs(Footprint blobs, long garbageBytes) {
    return garbageBytes * WASTE_SHARE > blobs.bytes()
        || blobs.files() > CROWD_FILES + blobs.bytes() / LARGE_FILE_BYTES;
  }

  /**
   * Whether a family should be compacted as a whole, to free what was deleted. Otherwise that waits
   * for more writes, which may never come.
   *
   * @param rows in all its tables, deletions included
   * @param bytes of its tables and blob files
   */
  public static boolean purges(long rows, long deletions, long bytes) {
    return bytes >= PURGED_BYTES_MIN && deletions * WASTE_SHARE > rows;
  }
}
