package dev.ordinal.journal.store;

import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Measures a state by what RocksDB knows of its files. It reads nothing while they stay the same.
 */
final class SizeMeter {
  private final RocksDB database;
  private final Map<StateFamily, ColumnFamilyHandle> families;

  /** The size of the tables of the newest versions, when their raw size was last summed. */
  private long measuredAt = -1;

  private long rawBytes;

  SizeMeter(RocksDB database, Map<StateFamily, ColumnFamilyHandle> families) {
    this.database = database;
    this.families = families;
  }

  synchronized StateSize measure() throws RocksDBException {
    long fileBytes = 0;
    long liveBytes = 0;
    for (Map.Entry<StateFamily, ColumnFamilyHandle> each : families.entrySet()) {
      ColumnFamilyHandle family = each.getValue();
      long tables = database.getLongProperty(family, "rocksdb.live-sst-files-size");
      long blobs = database.getLongProperty(family, "rocksdb.live-blob-file-size");
      fileBytes += tables + blobs;
      if (each.getKey() == StateFamily.NEWEST) {
        liveBytes = rawBytes(family, tables) + blobs;
      }
    }
    return new StateSize(fileBytes, liveBytes);
  }

  private long rawBytes(ColumnFamilyHandle family, long tableBytes) throws RocksDBException {
    if (tableBytes != measuredAt) {
      rawBytes =
          database.getPropertiesOfAllTables(family).values().stream()
              .mapToLong(table -> table.getRawKeySize() + table.getRawValueSize())
              .sum();
      measuredAt = tableBytes;
    }
    return rawBytes;
  }
}
