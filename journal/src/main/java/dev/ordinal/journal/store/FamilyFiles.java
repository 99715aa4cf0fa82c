package dev.ordinal.journal.store;

import dev.ordinal.journal.merging.Footprint;
import dev.ordinal.journal.merging.MergePolicy;
import dev.ordinal.journal.merging.StoredTable;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LevelMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/** The files of one column family: drops them, and rewrites what {@link MergePolicy} chooses. */
final class FamilyFiles {
  /** The share of the blob files, the oldest first, whose values a compaction copies. */
  private static final double NO_BLOBS = 0;

  private static final double OLDEST_BLOBS = 0.25;
  private static final double ALL_BLOBS = 1;

  private static final long TABLE_BYTES_MAX = 64L << 20;

  /** A rewrite leaves this much of the disk free: a full disk would end the replica. */
  private static final long FREE_BYTES_MIN = 16L << 20;

  /** What a row takes in a table beside its key and value, at most. */
  private static final int ROW_OVERHEAD_BYTES = 24;

  private final RocksDB database;
  private final ColumnFamilyHandle family;
  private final LongSupplier freeBytes;

  /** The first and last row of the last dropped range; null before the first drop. */
  private volatile @Nullable List<byte[]> dropped;

  private double copiedBlobs = NO_BLOBS;

  /** The space for which the last purge waits; 0 if it was complete. */
  private long awaitedBytes;

  /** {@code freeBytes} measures the database's disk. */
  FamilyFiles(RocksDB database, ColumnFamilyHandle family, LongSupplier freeBytes) {
    this.freeBytes = freeBytes;
    this.database = database;
    this.family = family;
  }

  /** See {@link StateDatabase#dropFiles}. The only method that any thread may call. */
  void drop(byte[] first, byte[] last) throws RocksDBException {
    List<byte[]> range = List.of(first, last);
    database.deleteFilesInRanges(family, range, true);
    dropped = range;
  }

  /** Drops what {@link #drop} had to leave: tables of level 0, and those in a compaction. */
  void dropLeftovers() throws RocksDBException {
    List<byte[]> range = dropped;
    if (range == null || !hasTableIn(range)) {
      return;
    }
    database.deleteFilesInRanges(family, range, true);
    if (hasTableIn(range)
        && hasRoomFor(Math.min(TABLE_BYTES_MAX, tableBytesThrough(range.getLast())))) {
      compact(range.getFirst(), range.getLast(), BottommostLevelCompaction.kSkip);
      database.deleteFilesInRanges(family, range, true);
    }
  }

  /** The size of the tables that begin at {@code row} or before it. */
  private long tableBytesThrough(byte[] row) {
    return tables().stream()
        .filter(table -> Arrays.compareUnsigned(table.smallestKey(), row) <= 0)
        .mapToLong(SstFileMetaData::size)
        .sum();
  }

  private boolean hasTableIn(List<byte[]> range) {
    return tables().stream()
        .anyMatch(table ->
            Arrays.compareUnsigned(table.smallestKey(), range.getFirst()) >= 0
                && Arrays.compareUnsigned(table.largestKey(), range.getLast()) <= 0);
  }

  /**
   * Merges small tables, with their blob files, until that gains nothing more.
   *
   * @param generationOf the generation of a row
   */
  void merge(ToLongFunction<byte[]> generationOf) throws RocksDBException {
    long before = Long.MAX_VALUE;
    long files = fileCount();
    while (files < before) {
      mergeOnce(generationOf);
      before = files;
      files = fileCount();
    }
  }

  /** RocksDB itself bounds the number of tables in level 0. */
  private void mergeOnce(ToLongFunction<byte[]> generationOf) throws RocksDBException {
    BlobListing blobs = blobs();
    List<LevelMetaData> levels = database.getColumnFamilyMetaData(family).levels();
    for (LevelMetaData level : levels.subList(1, levels.size())) {
      List<StoredTable> tables =
          level.files().stream()
              .map(table ->
                  new StoredTable(
                      table.fileName(),
                      generationOf.applyAsLong(table.largestKey()),
                      Footprint.ofFile(table.size()).plus(blobs.of(table.fileName()))))
              .toList();
      for (List<StoredTable> run : MergePolicy.runs(tables)) {
        merge(run, level.level());
      }
    }
  }

  private void merge(List<StoredTable> run, int level) throws RocksDBException {
    Footprint all =
        run.stream().map(StoredTable::footprint).reduce(Footprint.NONE, Footprint::plus);
    if (!hasRoomFor(all.bytes())) {
      return;
    }
    double usual = copiedBlobs;
    copyBlobs(all.files() > run.size() ? ALL_BLOBS : usual);
    try (CompactionOptions options =
        new CompactionOptions()
            .setCompression(CompressionType.DISABLE_COMPRESSION_OPTION)
            .setOutputFileSizeLimit(TABLE_BYTES_MAX)) {
      List<String> names = run.stream().map(StoredTable::name).toList();
      database.compactFiles(options, family, names, level, 0, null);
    } catch (RocksDBException e) {
      if (!isOvertaken(e)) {
        throw e;
      }
    }
    copyBlobs(usual);
  }

  /** Whether a table was dropped, or taken by another compaction, since it was listed. */
  private static boolean isOvertaken(RocksDBException error) {
    Status status = error.getStatus();
    return status != null
        && (status.getCode() == Status.Code.Aborted
            || status.getCode() == Status.Code.InvalidArgument);
  }

  /** Frees the space of deleted rows and of overwritten large values, if there are many. */
  void reclaim() throws RocksDBException {
    List<SstFileMetaData> tables = tables();
    long tableBytes = tables.stream().mapToLong(SstFileMetaData::size).sum();
    long rows = tables.stream().mapToLong(SstFileMetaData::numEntries).sum();
    long deletions = tables.stream().mapToLong(SstFileMetaData::numDeletions).sum();
    // After a start, RocksDB reads these figures only for a few tables at a time.
    boolean counted = tables.stream().allMatch(table -> table.numEntries() > 0);
    BlobListing blobs = blobs();
    if (counted
        && MergePolicy.purges(rows, deletions, tableBytes + blobs.all().bytes())
        && hasRoomFor(tableBytes)) {
      compact(null, null, BottommostLevelCompaction.kForceOptimized);
      blobs = blobs();
    }
    copyBlobs(
        MergePolicy.collectsBlobs(blobs.all(), blobs.garbageBytes()) ? OLDEST_BLOBS : NO_BLOBS);
  }

  /**
   * Frees the space of all deleted rows and overwritten values, however few they are. It stops
   * where the disk has no space, see {@link #canResumePurge}.
   */
  void purge() throws RocksDBException {
    long tableBytes = tables().stream().mapToLong(SstFileMetaData::size).sum();
    awaitedBytes = 0;
    if (tableBytes == 0 || (!hasRoomFor(tableBytes) && awaitsRoomFor(liveBytes(tableBytes)))) {
      return;
    }
    double usual = copiedBlobs;
    copyBlobs(NO_BLOBS);
    compact(null, null, BottommostLevelCompaction.kForceOptimized);
    BlobListing blobs = blobs();
    if (blobs.garbageBytes() > 0 && !awaitsRoomFor(blobs.all().bytes() - blobs.garbageBytes())) {
      copyBlobs(ALL_BLOBS);
      compact(null, null, BottommostLevelCompaction.kForceOptimized);
    }
    copyBlobs(usual);
  }

  /** Removes the deleted rows, even from the memtables, if the disk has space for a rewrite. */
  void dropTombstones() throws RocksDBException {
    if (hasRoomFor(tables().stream().mapToLong(SstFileMetaData::size).sum())) {
      compact(null, null, BottommostLevelCompaction.kForceOptimized);
    }
  }

  /** Whether the last purge lacked space that the disk has now. */
  boolean canResumePurge() {
    return awaitedBytes > 0 && hasRoomFor(awaitedBytes);
  }

  /** Whether the disk lacks space for {@code bytes}. If so, the purge waits for them. */
  private boolean awaitsRoomFor(long bytes) {
    awaitedBytes = hasRoomFor(bytes) ? 0 : Math.max(1, bytes);
    return awaitedBytes > 0;
  }

  /** Reads the rows that a compaction would write, and returns their size or {@code bytesMax}. */
  private long liveBytes(long bytesMax) throws RocksDBException {
    long bytes = 0;
    try (ReadOptions uncached = new ReadOptions().setFillCache(false);
        RocksIterator rows = database.newIterator(family, uncached)) {
      for (rows.seekToFirst(); rows.isValid() && bytes < bytesMax; rows.next()) {
        bytes += ROW_OVERHEAD_BYTES + rows.key().length + rows.value().length;
      }
      rows.status();
    }
    return Math.min(bytes, bytesMax);
  }

  private void compact(
      byte @Nullable [] first, byte @Nullable [] last, BottommostLevelCompaction lastLevel)
      throws RocksDBException {
    try (CompactRangeOptions options =
        new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setAllowWriteStall(true)
            .setBottommostLevelCompaction(lastLevel)) {
      database.compactRange(family, first, last, options);
    }
  }

  /**
   * Applies to all later compactions, because RocksDB's Java API cannot set it for a single one.
   */
  private void copyBlobs(double share) throws RocksDBException {
    if (share != copiedBlobs) {
      database.setOptions(
          family,
          MutableColumnFamilyOptions.builder().setBlobGarbageCollectionAgeCutoff(share).build());
      copiedBlobs = share;
    }
  }

  private boolean hasRoomFor(long bytes) {
    return freeBytes.getAsLong() >= bytes + FREE_BYTES_MIN;
  }

  private List<SstFileMetaData> tables() {
    return database.getColumnFamilyMetaData(family).levels().stream()
        .flatMap(level -> level.files().stream())
        .toList();
  }

  private BlobListing blobs() throws RocksDBException {
    return blobCount() == 0
        ? BlobListing.EMPTY
        : BlobListing.parse(database.getProperty(family, "rocksdb.sstables"));
  }

  private long fileCount() throws RocksDBException {
    return database.getColumnFamilyMetaData(family).fileCount() + blobCount();
  }

  private long blobCount() throws RocksDBException {
    return database.getLongProperty(family, "rocksdb.num-blob-files");
  }
}
