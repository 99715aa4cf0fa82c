package dev.ordinal.consensus.log;

import dev.ordinal.rocksdb.Trouble;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.ConfigOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.LevelMetaData;
import org.rocksdb.OptionsUtil;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * RocksDB configured as a log. One column family holds the entries, so its files never overlap, and
 * one holds the hard state; they are flushed atomically. WAL files are recycled, because syncing a
 * growing file takes 50 % longer: the file system must also commit its journal.
 */
final class LogDatabase implements AutoCloseable {
  /** WAL files kept for recycling. */
  private static final long RECYCLED_FILES = 2;

  /**
   * At this WAL size the memtables are flushed. So all WAL files have about the same size, and none
   * outgrows the file that it recycles. It is small because syncs stall during a flush.
   */
  private static final long WRITE_AHEAD_BYTES = 4L << 20;

  /** Reached only by a large group, or while an earlier flush is under way. */
  private static final long MEMTABLE_BYTES = 6L << 20;

  private static final int MEMTABLES_MAX = 8;

  /** Files are written back to disk in pieces of this size, not all at once at the end. */
  private static final long WRITTEN_BACK_BYTES = 256L << 10;

  /** RocksDB starts a new manifest or info log at this size; a manifest of many files later. */
  private static final long BOOKKEEPING_BYTES = 1L << 20;

  /** Scans bypass the cache, and hardly any entry is read twice. */
  private static final long CACHE_BYTES = 1L << 20;

  private static final long READAHEAD_BYTES = 1L << 20;
  private static final byte[] HARD_FAMILY = "hard".getBytes(StandardCharsets.US_ASCII);

  static {
    RocksDB.loadLibrary();
  }

  private final DBOptions options = new DBOptions();
  private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
  private final Cache blocks = new LRUCache(CACHE_BYTES);
  private final WriteOptions synced = new WriteOptions().setSync(true);
  private WriteBatch batch = new WriteBatch();
  private final List<ColumnFamilyHandle> families = new ArrayList<>();
  private final RocksDB database;

  /** Opens the database. A failed open releases its native resources. */
  LogDatabase(Path dir, boolean create) throws RocksDBException {
    options
        .setCreateIfMissing(create)
        .setCreateMissingColumnFamilies(create)
        .setErrorIfExists(create)
        .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
        .setRecycleLogFileNum(RECYCLED_FILES)
        .setMaxTotalWalSize(WRITE_AHEAD_BYTES)
        .setAtomicFlush(true)
        .setParanoidChecks(true)
        .setMaxBackgroundJobs(2)
        .setMaxOpenFiles(256)
        .setBytesPerSync(WRITTEN_BACK_BYTES)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxManifestFileSize(BOOKKEEPING_BYTES)
        .setMaxLogFileSize(BOOKKEEPING_BYTES)
        .setKeepLogFileNum(4);
    familyOptions
        .setWriteBufferSize(MEMTABLE_BYTES)
        .setMaxWriteBufferNumber(MEMTABLES_MAX)
        .setTargetFileSizeBase(4 * WRITE_AHEAD_BYTES)
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setTableFormatConfig(
            new BlockBasedTableConfig()
                .setFormatVersion(Trouble.TABLE_FORMAT)
                .setUniformCvThreshold(-1) // RocksDB's default, which its Java class does not have
                .setBlockCache(blocks));
    try {
      database =
          RocksDB.open(
              options,
              dir.toString(),
              List.of(
                  new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions),
                  new ColumnFamilyDescriptor(HARD_FAMILY, familyOptions)),
              families);
    } catch (RocksDBException e) {
      closeOptions();
      throw e;
    }
  }

  /** The current SST files. */
  List<Path> tables() {
    return database.getLiveFilesMetaData().stream()
        .map(file -> Path.of(file.path(), file.fileName()))
        .toList();
  }

  /** The database's path. */
  String name() {
    return database.getName();
  }

  /**
   * Returns the required options that RocksDB did not apply; empty if it applied all. RocksDB drops
   * incompatible options and reports that only in its own log.
   */
  String optionsNotTaken(Path dir) throws RocksDBException {
    List<ColumnFamilyDescriptor> ignored = new ArrayList<>();
    try (ConfigOptions config = new ConfigOptions();
        DBOptions effective = new DBOptions()) {
      OptionsUtil.loadLatestOptions(config, dir.toString(), effective, ignored);
      String refused = "";
      if (effective.recycleLogFileNum() != RECYCLED_FILES) {
        refused += " recycle_log_file_num=" + effective.recycleLogFileNum();
      }
      if (effective.walRecoveryMode() != WALRecoveryMode.PointInTimeRecovery) {
        refused += " wal_recovery_mode=" + effective.walRecoveryMode();
      }
      if (!effective.atomicFlush()) {
        refused += " atomic_flush=false";
      }
      return refused.strip();
    } finally {
      ignored.forEach(descriptor -> descriptor.getOptions().close());
    }
  }

  byte[] hard() throws RocksDBException {
    byte[] value = database.get(families.get(1), EntryCodec.HARD_KEY);
    return value == null ? new byte[0] : value;
  }

  byte[] entry(byte[] key) throws RocksDBException {
    byte[] value = database.get(families.get(0), key);
    return value == null ? new byte[0] : value;
  }

  void putHard(HardState hard) throws RocksDBException {
    batch.put(families.get(1), EntryCodec.HARD_KEY, EntryCodec.encode(hard));
  }

  void putEntry(byte[] key, byte[] value) throws RocksDBException {
    batch.put(families.get(0), key, value);
  }

  void deleteEntry(long slot) throws RocksDBException {
    batch.delete(families.get(0), EntryCodec.key(slot));
  }

  /**
   * Deletes the files that hold nothing after {@code slot}. A file with later entries stays until a
   * later call, and so do level 0 files, which RocksDB never deletes this way.
   */
  void dropFilesThrough(long slot) throws RocksDBException {
    List<byte[]> range = List.of(EntryCodec.key(0), EntryCodec.key(slot));
    database.deleteFilesInRanges(families.get(0), range, true);
  }

  /** Merges the small tables of entries that earlier starts left. */
  void mergeSmallTables() throws RocksDBException {
    List<LevelMetaData> levels = database.getColumnFamilyMetaData(families.get(0)).levels();
    for (LevelMetaData level : levels.subList(1, levels.size())) {
      for (List<SstFileMetaData> run : SmallTables.runs(level.files(), SstFileMetaData::size)) {
        merge(run.stream().map(SstFileMetaData::fileName).toList(), level.level());
      }
    }
  }

  /** Tables that RocksDB has moved or is compacting meanwhile wait for the next start. */
  private void merge(List<String> tables, int level) throws RocksDBException {
    try (CompactionOptions merging =
        new CompactionOptions().setCompression(CompressionType.NO_COMPRESSION)) {
      database.compactFiles(merging, families.get(0), tables, level, 0, null);
    } catch (RocksDBException e) {
      Status.Code code = e.getStatus() == null ? Status.Code.Undefined : e.getStatus().getCode();
      if (code != Status.Code.Aborted && code != Status.Code.InvalidArgument) {
        throw e;
      }
    }
  }

  /** The approximate size of the entries, in files and in memory. */
  long entryBytes() throws RocksDBException {
    return database.getLongProperty(families.get(0), "rocksdb.total-sst-files-size")
        + database.getLongProperty(families.get(0), "rocksdb.cur-size-all-mem-tables");
  }

  /** Writes what was put since the last commit, atomically and durably. */
  void commit() throws RocksDBException {
    try {
      database.write(synced, batch);
    } finally {
      clearBatch();
    }
  }

  /** A cleared batch would keep the memory of the largest group for ever. */
  private void clearBatch() {
    if (batch.getDataSize() > WRITE_AHEAD_BYTES) {
      batch.close();
      batch = new WriteBatch();
    } else {
      batch.clear();
    }
  }

  /** Receives the entries of a {@link #scan}; returns false to stop. */
  interface Visitor {
    boolean visit(byte[] key, byte[] value);
  }

  void scan(long from, long through, Visitor visitor) throws RocksDBException {
    try (Slice bound = new Slice(EntryCodec.key(through + 1));
        ReadOptions reading =
            new ReadOptions()
                .setIterateUpperBound(bound)
                .setFillCache(false)
                .setReadaheadSize(READAHEAD_BYTES);
        RocksIterator entries = database.newIterator(families.get(0), reading)) {
      entries.seek(EntryCodec.key(from));
      while (entries.isValid() && visitor.visit(entries.key(), entries.value())) {
        entries.next();
      }
      entries.status();
    }
  }

  /** Memtables and table readers of all families, and the block cache, which they share. */
  long nativeBytes() throws RocksDBException {
    long bytes = database.getLongProperty(families.getFirst(), "rocksdb.block-cache-usage");
    for (ColumnFamilyHandle family : families) {
      bytes += database.getLongProperty(family, "rocksdb.cur-size-all-mem-tables");
      bytes += database.getLongProperty(family, "rocksdb.estimate-table-readers-mem");
    }
    return bytes;
  }

  @Override
  public void close() {
    families.forEach(ColumnFamilyHandle::close);
    database.close();
    closeOptions();
  }

  private void closeOptions() {
    batch.close();
    synced.close();
    familyOptions.close();
    blocks.close();
    options.close();
  }
}
