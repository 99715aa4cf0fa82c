package dev.ordinal.journal.store;

import dev.ordinal.rocksdb.Trouble;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.WriteBufferManager;

/** How RocksDB is set up for the state. Owns the native objects behind the options. */
final class StateOptions implements AutoCloseable {
  private static final long MIB = 1L << 20;
  private static final long KIB = 1L << 10;

  /** Larger values stay out of the tree, so that compaction does not copy them. */
  private static final long BLOB_BYTES_MIN = 16 * KIB;

  /**
   * The share of the block cache that is reserved for indexes and filters, so that data blocks
   * cannot evict them. With 10 million keys, this makes a lookup a fifth cheaper.
   */
  private static final double INDEX_SHARE = 0.8;

  /** Less than a row of the journal, so that a block mostly holds one. */
  private static final long JOURNAL_BLOCK_BYTES = JournalRows.ROW_BYTES * 3 / 4;

  /** Where the memtables allow it. Every flush writes a file for each family. */
  private static final long JOURNAL_BUFFER_BYTES_MIN = 9 * MIB / 2;

  private static final int BLOOM_BITS = 10;
  private static final double MEMTABLE_BLOOM_RATIO = 0.05;

  /** Flushes are small, and so are many files: 10 million keys lie in about 900. */
  private static final int OPEN_FILES_MAX = 2_048;

  private static final int MEMTABLES_MAX = 5;

  /** More than RocksDB's default of 4: less write amplification, more read amplification. */
  private static final int LEVEL0_FILES = 16;

  private static final int LEVEL0_FILES_DROPPED = 4;

  /** The numbers of level 0 files at which RocksDB slows down writes, and stalls them. */
  private static final int LEVEL0_FILES_SLOW = 40;

  private static final int LEVEL0_FILES_MAX = 60;

  /**
   * The size at which RocksDB rolls its info log, and its manifest unless that lists many files.
   */
  private static final long BOOKKEEPING_BYTES = MIB;

  /** With this share of garbage in the oldest blob files, RocksDB compacts for them alone. */
  private static final double BLOB_GARBAGE_MAX = 0.5;

  private final Deque<AbstractNativeReference> owned = new ArrayDeque<>();
  private final StateMemory memory;
  private final Cache cache;
  private final BloomFilter bloom;
  private final DBOptions database;

  StateOptions(StateMemory memory) {
    this.memory = memory;
    this.cache = own(new LRUCache(memory.nativeBytes(), -1, false, INDEX_SHARE, 0));
    this.bloom = own(new BloomFilter(BLOOM_BITS));
    WriteBufferManager memtables =
        own(new WriteBufferManager(memory.memtableBytes(), cache, false));
    this.database =
        own(new DBOptions())
            .setAtomicFlush(true)
            .setWriteBufferManager(memtables)
            .setAllowConcurrentMemtableWrite(false)
            .setAvoidFlushDuringShutdown(true)
            .setParanoidChecks(true)
            .setMaxBgErrorResumeCount(0)
            .setMaxBackgroundJobs(2)
            .setMaxOpenFiles(OPEN_FILES_MAX)
            .setBytesPerSync(MIB)
            .setStatsDumpPeriodSec(0)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxManifestFileSize(BOOKKEEPING_BYTES)
            .setMaxLogFileSize(BOOKKEEPING_BYTES)
            .setKeepLogFileNum(4);
  }

  DBOptions database() {
    return database;
  }

  ColumnFamilyOptions family(StateFamily family) {
    return switch (family) {
      case NEWEST, VALUES ->
          versions(table().setFilterPolicy(bloom).setPartitionFilters(true).setBlockSize(4 * KIB))
              .setCompressionPerLevel(
                  List.of(CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION))
              .setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_RATIO)
              .setMemtableWholeKeyFiltering(true);
      // Compaction ends a table with each generation, or the newest would keep all others alive.
      case SUPERSEDED ->
          droppedByFile(versions(table()))
              .setSstPartitionerFactory(own(new SstPartitionerFixedPrefixFactory(Long.BYTES)));
      case HISTORY -> versions(table());
      // Small flushes: syncs of the log wait while the disk takes one.
      case JOURNAL ->
          droppedByFile(blobs(common(table().setBlockSize(JOURNAL_BLOCK_BYTES))))
              .setWriteBufferSize(journalBufferBytes());
      case SESSION, LEASE, META, HOLDERS, EXPIRIES ->
          common(table()).setCompressionType(CompressionType.LZ4_COMPRESSION);
    };
  }

  private long journalBufferBytes() {
    long memtables = memory.memtableBytes();
    return Math.max(memtables / 8, Math.min(memtables / 4, JOURNAL_BUFFER_BYTES_MIN));
  }

  /** Only files below level 0 can be dropped. Most get there by a trivial move. */
  private static ColumnFamilyOptions droppedByFile(ColumnFamilyOptions options) {
    return options
        .setLevel0FileNumCompactionTrigger(LEVEL0_FILES_DROPPED)
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setBottommostCompressionType(CompressionType.NO_COMPRESSION);
  }

  /** For families that this program does not know. */
  ColumnFamilyOptions unknownFamily() {
    return own(new ColumnFamilyOptions());
  }

  private ColumnFamilyOptions versions(BlockBasedTableConfig table) {
    return blobs(
        common(table)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION));
  }

  /** No compaction copies values until {@link FamilyFiles} raises the cutoff. */
  private static ColumnFamilyOptions blobs(ColumnFamilyOptions options) {
    return options
        .setEnableBlobFiles(true)
        .setMinBlobSize(BLOB_BYTES_MIN)
        .setBlobCompressionType(CompressionType.LZ4_COMPRESSION)
        .setEnableBlobGarbageCollection(true)
        .setBlobGarbageCollectionAgeCutoff(0)
        .setBlobGarbageCollectionForceThreshold(BLOB_GARBAGE_MAX);
  }

  private ColumnFamilyOptions common(BlockBasedTableConfig table) {
    return own(uncachingDeletedFiles())
        .setTableFormatConfig(table)
        .setWriteBufferSize(memory.memtableBytes() / 2)
        .setMaxWriteBufferNumber(MEMTABLES_MAX)
        .setArenaBlockSize(512 * KIB)
        .setLevel0FileNumCompactionTrigger(LEVEL0_FILES)
        .setLevel0SlowdownWritesTrigger(LEVEL0_FILES_SLOW)
        .setLevel0StopWritesTrigger(LEVEL0_FILES_MAX)
        .setLevelCompactionDynamicLevelBytes(true);
  }

  /**
   * The blocks of a deleted file would otherwise stay until others evict them. A store that only
   * writes would so fill its whole cache with them. RocksDB's Java class lacks this option.
   */
  private static ColumnFamilyOptions uncachingDeletedFiles() {
    Properties options = new Properties();
    options.setProperty("uncache_aggressiveness", "300");
    return Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(options));
  }

  private BlockBasedTableConfig table() {
    return new BlockBasedTableConfig()
        .setFormatVersion(Trouble.TABLE_FORMAT)
        .setBlockCache(cache)
        .setBlockSize(8 * KIB)
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinTopLevelIndexAndFilter(true)
        .setPinL0FilterAndIndexBlocksInCache(true);
  }

  private <T extends AbstractNativeReference> T own(T resource) {
    owned.push(resource);
    return resource;
  }

  /** After the database is closed: options first, then what they point to. */
  @Override
  public void close() {
    while (!owned.isEmpty()) {
      owned.pop().close();
    }
  }
}
