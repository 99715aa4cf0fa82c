package dev.ordinal.journal.store;

import org.rocksdb.RocksDB;

/**
 * Notices when a cursor steps over many deleted rows. RocksDB keeps those until a compaction, which
 * may never come. It counts for each thread, so a cursor must stay on the thread that opened it.
 */
final class TombstoneMeter {
  /** Skipping this many takes a few milliseconds. */
  static final int SKIPPED_MAX = 10_000;

  private final RocksDB database;
  private final long skippedBefore;

  TombstoneMeter(RocksDB database) {
    this.database = database;
    this.skippedBefore = total();
  }

  /** The deleted rows that this thread has skipped since the meter was made. */
  long skipped() {
    return total() - skippedBefore;
  }

  private long total() {
    return database.getPerfContext().getInternalDeleteSkippedCount();
  }
}
