package dev.ordinal.journal.store;

import dev.ordinal.journal.merging.Footprint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The blob files of one column family. RocksDB's Java classes do not list them, so this reads the
 * text of the property {@code rocksdb.sstables}.
 *
 * @param all all blob files
 * @param garbageBytes of the values in them that no table refers to
 * @param byTable the blob files of each table that has some, by the table's number
 */
record BlobListing(Footprint all, long garbageBytes, Map<Long, Footprint> byTable) {
  static final BlobListing EMPTY = new BlobListing(Footprint.NONE, 0, Map.of());

  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern BLOB_FILE =
      Pattern.compile(
          "total_blob_bytes: (\\d+) .*?linked_ssts: \\{([ \\d]*)}.*? garbage_blob_bytes: (\\d+)");

  /**
   * RocksDB lists blob files from the oldest on, and links a table only to the oldest one that it
   * refers to. The unlinked files after that one count as the same table's. This is exact where
   * keys ascend, and an estimate elsewhere.
   */
  static BlobListing parse(String sstables) {
    Footprint all = Footprint.NONE;
    long garbageBytes = 0;
    Map<Long, Footprint> byTable = new HashMap<>();
    List<Long> owners = new ArrayList<>();
    Matcher line = BLOB_FILE.matcher(sstables);
    while (line.find()) {
      Footprint file = Footprint.ofFile(Long.parseLong(line.group(1)));
      all = all.plus(file);
      garbageBytes += Long.parseLong(line.group(3));
      if (!line.group(2).isBlank()) {
        owners = numbers(line.group(2));
      }
      for (long table : owners) {
        byTable.merge(table, file, Footprint::plus);
      }
    }
    return new BlobListing(all, garbageBytes, byTable);
  }

  /** The blob files of the table with this file name. */
  Footprint of(String table) {
    return byTable.getOrDefault(numbers(table).getLast(), Footprint.NONE);
  }

  private static List<Long> numbers(String text) {
    return NUMBER.matcher(text).results().map(MatchResult::group).map(Long::valueOf).toList();
  }
}
