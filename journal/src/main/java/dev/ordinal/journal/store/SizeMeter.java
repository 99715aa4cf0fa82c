package dev.ordinal.journal.store;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/**
 * Measures a state by what RocksDB knows of its files. It reads nothing while they stay the same.
 */
final class SizeMeter {
  /** The end of a row writes its key to the journal, and to tombstones in two families. */
  private static final int EXPIRY_COPIES = 3;

  private final RocksDB database;
  private final Map<StateFamily, ColumnFamilyHandle> families;

  private final Map<StateFamily, Sum> sums = new EnumMap<>(StateFamily.class);

  /** A sum over the tables of a family, which took {@code tableBytes} then. */
  private record Sum(long tableBytes, long bytes) {}

  SizeMeter(RocksDB database, Map<StateFamily, ColumnFamilyHandle> families) {
    this.database = database;
    this.families = families;
  }

  synchronized StateSize measure() throws RocksDBException {
    long fileBytes = 0;
    long liveBytes = 0;
    long expiryBytes = 0;
    for (Map.Entry<StateFamily, ColumnFamilyHandle> each : families.entrySet()) {
      ColumnFamilyHandle family = each.getValue();
      long tables = database.getLongProperty(family, "rocksdb.live-sst-files-size");
      long blobs = database.getLongProperty(family, "rocksdb.live-blob-file-size");
      fileBytes += tables + blobs;
      if (each.getKey() == StateFamily.NEWEST) {
        liveBytes = sum(each, tables, SizeMeter::rawBytes) + blobs;
      } else if (each.getKey() == StateFamily.EXPIRIES) {
        expiryBytes = EXPIRY_COPIES * Math.max(0, sum(each, tables, SizeMeter::addedBytes));
      }
    }
    return new StateSize(fileBytes, liveBytes, expiryBytes);
  }

  private long sum(
      Map.Entry<StateFamily, ColumnFamilyHandle> family,
      long tableBytes,
      ToLongFunction<TableProperties> figure)
      throws RocksDBException {
    Sum sum = sums.get(family.getKey());
    if (sum == null || sum.tableBytes() != tableBytes) {
      Map<String, TableProperties> tables = database.getPropertiesOfAllTables(family.getValue());
      sum = new Sum(tableBytes, tables.values().stream().mapToLong(figure).sum());
      sums.put(family.getKey(), sum);
    }
    return sum.bytes();
  }

  private static long rawBytes(TableProperties table) {
    return table.getRawKeySize() + table.getRawValueSize();
  }

  /** What a table adds to an index. A tombstone cancels an entry of its own size. */
  private static long addedBytes(TableProperties table) {
    long entries = table.getNumEntries();
    return rawBytes(table) / Math.max(1, entries) * (entries - 2 * table.getNumDeletions());
  }
}
