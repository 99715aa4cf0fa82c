package dev.ordinal.consensus.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Chooses which SST files of the log to merge. Each start flushes the WAL into one file, however
 * small, and RocksDB never compacts files that overlap no others.
 */
final class SmallTables {
  /** A full write-ahead file makes a larger table, and that is never rewritten. */
  private static final long SMALL_BYTES = 256L << 10;

  private static final int RUN_TABLES_MIN = 8;

  /** Merged tables stay small enough to be dropped soon after the base has passed them. */
  private static final long RUN_BYTES_MAX = 4L << 20;

  private SmallTables() {}

  /**
   * The runs of neighbouring tables to merge, each into one table.
   *
   * @param level the tables of one level, in the order of their slots
   */
  static <T> List<List<T>> runs(List<T> level, ToLongFunction<T> bytesOf) {
    List<List<T>> runs = new ArrayList<>();
    List<T> run = new ArrayList<>();
    long runBytes = 0;
    for (T table : level) {
      long bytes = bytesOf.applyAsLong(table);
      if (bytes >= SMALL_BYTES || runBytes + bytes > RUN_BYTES_MAX) {
        runs.add(run);
        run = new ArrayList<>();
        runBytes = 0;
      }
      if (bytes < SMALL_BYTES) {
        run.add(table);
        runBytes += bytes;
      }
    }
    runs.add(run);
    return runs.stream().filter(each -> each.size() >= RUN_TABLES_MIN).toList();
  }
}
