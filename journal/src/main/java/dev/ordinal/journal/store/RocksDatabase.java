package dev.ordinal.journal.store;

import dev.ordinal.rocksdb.Manifest;
import dev.ordinal.rocksdb.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB instance of the state. It has no write-ahead log, because the consensus log is one.
 * All column families are flushed atomically, so after a crash they are at the same slot.
 */
final class RocksDatabase implements StateDatabase {
  static {
    RocksDB.loadLibrary();
  }

  private static final long READAHEAD_BYTES = 128 << 10;

  private enum Mode {
    CREATE,
    WRITE,
    READ
  }

  private final StateOptions options;
  private final RocksDB database;
  private final SizeMeter meter;
  private final List<ColumnFamilyHandle> handles = new ArrayList<>();
  private final Map<StateFamily, ColumnFamilyHandle> families = new ConcurrentHashMap<>();
  private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
  private final FlushOptions waiting = new FlushOptions().setWaitForFlush(true);
  private final ReadOptions reading = new ReadOptions();
  private final CloseGuard closeGuard = new CloseGuard();
  private final TableMerger merger;

  /** Throws RocksDB's error. A failed open releases all native objects. */
  private RocksDatabase(Path dir, StateMemory memory, Mode mode, List<String> present)
      throws RocksDBException {
    options = new StateOptions(memory);
    boolean create = mode == Mode.CREATE;
    options
        .database()
        .setCreateIfMissing(create)
        .setCreateMissingColumnFamilies(mode != Mode.READ)
        .setErrorIfExists(create);
    List<StateFamily> known =
        Arrays.stream(StateFamily.values())
            .filter(family -> present.contains(family.label()) || isCreatedOnOpen(family, mode))
            .toList();
    List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
    descriptors.add(
        new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options.unknownFamily()));
    for (StateFamily family : known) {
      descriptors.add(
          new ColumnFamilyDescriptor(StateFamily.encode(family.label()), options.family(family)));
    }
    for (String name : StateFamily.unknown(present)) {
      descriptors.add(
          new ColumnFamilyDescriptor(StateFamily.encode(name), options.unknownFamily()));
    }
    try {
      database =
          mode == Mode.READ
              ? RocksDB.openReadOnly(options.database(), dir.toString(), descriptors, handles)
              : RocksDB.open(options.database(), dir.toString(), descriptors, handles);
    } catch (RocksDBException e) {
      closeOptions();
      throw e;
    }
    meter = new SizeMeter(database, families);
    Iterator<ColumnFamilyHandle> opened = handles.iterator();
    opened.next();
    for (StateFamily family : known) {
      families.put(family, opened.next());
    }
    merger = new TableMerger(database, families);
  }

  private static boolean isCreatedOnOpen(StateFamily family, Mode mode) {
    return mode != Mode.READ && !family.isCreatedOnDemand();
  }

  /** Creates a family on demand. The format that allows it must be durable first. */
  private synchronized ColumnFamilyHandle createFamily(StateFamily family) throws RocksDBException {
    if (lacks(family)) {
      flushAll();
      byte[] name = StateFamily.encode(family.label());
      ColumnFamilyHandle created =
          database.createColumnFamily(new ColumnFamilyDescriptor(name, options.family(family)));
      handles.add(created);
      merger.add(family, created);
      families.put(family, created);
    }
    return handle(family);
  }

  private boolean lacks(StateFamily family) {
    return family.isCreatedOnDemand() && !families.containsKey(family);
  }

  static RocksDatabase create(Path dir, StateMemory memory) throws RocksDBException {
    return new RocksDatabase(dir, memory, Mode.CREATE, List.of());
  }

  /** Opens an existing database, and creates the column families that an older version lacked. */
  static RocksDatabase open(Path dir, StateMemory memory) throws RocksDBException {
    try {
      // Listed first, because a compaction may begin a new file as soon as the database is open.
      List<Path> blobs = TableFile.blobsIn(dir);
      RocksDatabase opened = new RocksDatabase(dir, memory, Mode.WRITE, familyNames(dir));
      opened.deleteUnlessLive(blobs);
      return opened;
    } catch (IOException e) {
      throw new StorageFailure(
          StorageFailure.Kind.STORAGE,
          "cannot delete unfinished blob files in " + dir + ": " + e,
          e);
    }
  }

  /** RocksDB itself keeps a blob file that has no footer. A failure closes the database. */
  private void deleteUnlessLive(List<Path> blobs) throws IOException {
    try {
      Set<Path> live = tables().stream().map(Path::getFileName).collect(Collectors.toSet());
      for (Path blob : blobs) {
        if (!live.contains(blob.getFileName())) {
          Files.deleteIfExists(blob);
        }
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Opens an existing database read-only. */
  static RocksDatabase view(Path dir, StateMemory memory) throws RocksDBException {
    return new RocksDatabase(dir, memory, Mode.READ, familyNames(dir));
  }

  /** Creates {@code dir} as a copy of the database, made of hard links. It must not exist. */
  void copyTo(Path dir) {
    closeGuard.enter();
    try (Checkpoint checkpoint = Checkpoint.create(database)) {
      checkpoint.createCheckpoint(dir.toString());
    } catch (RocksDBException e) {
      throw failed("copying", e);
    } finally {
      closeGuard.leave();
    }
  }

  /** Starts a bulk load of {@code family}, which must be empty. Close it before the database. */
  TableLoader loader(StateFamily family) {
    return new TableLoader(
        database, handle(family), new Options(options.database(), options.family(family)));
  }

  /** Lists the live table files and blob files, which are immutable. */
  List<Path> tables() {
    closeGuard.enter();
    try {
      return database.getLiveFiles(false).files.stream()
          .filter(TableFile::isNamed)
          .map(name -> Path.of(database.getName(), name))
          .toList();
    } catch (RocksDBException e) {
      throw failed("listing the files of", e);
    } finally {
      closeGuard.leave();
    }
  }

  /** Starts a background compaction that frees the space of all deleted rows. */
  void purgeSoon() {
    merger.requestPurge();
  }

  boolean isPurging() {
    return merger.isPurging();
  }

  StateSize size() {
    closeGuard.enter();
    try {
      return meter.measure();
    } catch (RocksDBException e) {
      throw unread(e);
    } finally {
      closeGuard.leave();
    }
  }

  /** The column families on disk, except RocksDB's default one, which stays empty. */
  static List<String> familyNames(Path dir) throws RocksDBException {
    Manifest.check(dir);
    try (Options defaults = new Options()) {
      List<String> names = new ArrayList<>();
      for (byte[] name : RocksDB.listColumnFamilies(defaults, dir.toString())) {
        if (!Arrays.equals(name, RocksDB.DEFAULT_COLUMN_FAMILY)) {
          names.add(StateFamily.decode(name));
        }
      }
      return names;
    }
  }

  /**
   * Callers look rows up one by one. RocksDB's {@code multiGet} is no faster, and returns null for
   * a row that it could not read (facebook/rocksdb#12741).
   */
  @Override
  public byte @Nullable [] get(StateFamily family, byte[] row) {
    closeGuard.enter();
    try {
      return lacks(family) ? null : database.get(handle(family), reading, row);
    } catch (RocksDBException e) {
      throw unread(e);
    } finally {
      closeGuard.leave();
    }
  }

  @Override
  public Cursor cursor(StateFamily family, byte @Nullable [] end) {
    return cursor(family, end, false);
  }

  @Override
  public Cursor bulkCursor(StateFamily family, byte @Nullable [] end) {
    return cursor(family, end, true);
  }

  private Cursor cursor(StateFamily family, byte @Nullable [] end, boolean isBulk) {
    closeGuard.enter();
    try {
      return new RocksCursor(family, end, isBulk);
    } catch (RuntimeException e) {
      closeGuard.leave();
      throw e;
    }
  }

  private final class RocksCursor implements Cursor {
    private final @Nullable Slice bound;
    private final ReadOptions bounded = new ReadOptions();
    private final RocksIterator rows;
    private final StateFamily family;
    private final @Nullable TombstoneMeter tombstones;

    private RocksCursor(StateFamily family, byte @Nullable [] end, boolean isBulk) {
      // The default family is always empty.
      ColumnFamilyHandle read = lacks(family) ? database.getDefaultColumnFamily() : handle(family);
      this.family = family;
      this.tombstones = family.isIndex() && !lacks(family) ? new TombstoneMeter(database) : null;
      if (isBulk) {
        bounded.setFillCache(false).setReadaheadSize(READAHEAD_BYTES);
      }
      bound = end == null ? null : new Slice(end);
      if (bound != null) {
        bounded.setIterateUpperBound(bound);
      }
      rows = database.newIterator(read, bounded);
    }

    @Override
    public boolean seek(byte[] row) {
      rows.seek(row);
      return here();
    }

    @Override
    public boolean seekBack(byte[] row) {
      rows.seekForPrev(row);
      return here();
    }

    @Override
    public boolean next() {
      rows.next();
      return here();
    }

    private boolean here() {
      if (rows.isValid()) {
        return true;
      }
      try {
        rows.status();
        return false;
      } catch (RocksDBException e) {
        throw unread(e);
      }
    }

    @Override
    public byte[] row() {
      return rows.key();
    }

    @Override
    public byte[] value() {
      return rows.value();
    }

    @Override
    public void close() {
      if (tombstones != null && tombstones.skipped() >= TombstoneMeter.SKIPPED_MAX) {
        merger.requestIndexPurge(family);
      }
      rows.close();
      bounded.close();
      if (bound != null) {
        bound.close();
      }
      closeGuard.leave();
    }
  }

  @Override
  public void write(RowBatch rows) {
    closeGuard.enter();
    try (WriteBatch batch = new WriteBatch(rows.bytes())) {
      for (RowBatch.Edit edit : rows.edits()) {
        ColumnFamilyHandle family =
            lacks(edit.family()) ? createFamily(edit.family()) : handle(edit.family());
        switch (edit.kind()) {
          case PUT -> batch.put(family, edit.row(), edit.value());
          case DELETE -> batch.delete(family, edit.row());
          case DELETE_ONCE -> batch.singleDelete(family, edit.row());
          case DELETE_RANGE -> batch.deleteRange(family, edit.row(), edit.value());
        }
      }
      database.write(unlogged, batch);
    } catch (RocksDBException e) {
      throw failed("writing", e);
    } finally {
      closeGuard.leave();
    }
  }

  /** Files in level 0 are dropped a moment later, in the background. */
  @Override
  public void dropFiles(StateFamily family, byte[] first, byte[] last) {
    closeGuard.enter();
    try {
      merger.drop(family, first, last);
    } catch (RocksDBException e) {
      throw failed("dropping files of", e);
    } finally {
      closeGuard.leave();
    }
  }

  /** Under the monitor, or it could miss a new family and still flush rows that rely on it. */
  @Override
  public synchronized void flush() {
    closeGuard.enter();
    try {
      flushAll();
    } catch (RocksDBException e) {
      throw failed("flushing", e);
    } finally {
      closeGuard.leave();
    }
    mergeSoon();
  }

  /**
   * While earlier flushes are still queued, RocksDB's atomic flush may return before the last
   * memtables are durable. So this repeats it until none is left. Concurrent writes can add further
   * memtables for ever, but flushes are atomic and in order: once a file has a write from after the
   * start of this call, all earlier writes are in files too.
   */
  private void flushAll() throws RocksDBException {
    long last = database.getLatestSequenceNumber();
    do {
      database.flush(waiting, List.copyOf(families.values()));
    } while (hasUnflushedMemtables()
        && database.getLiveFilesMetaData().stream().allMatch(file -> file.largestSeqno() <= last));
  }

  private boolean hasUnflushedMemtables() throws RocksDBException {
    for (ColumnFamilyHandle family : families.values()) {
      if (database.getLongProperty(family, "rocksdb.num-immutable-mem-table") > 0) {
        return true;
      }
    }
    return false;
  }

  /** Starts merging small files in the background. Throws if an earlier merge failed. */
  void mergeSoon() {
    closeGuard.enter();
    try {
      merger.requireHealthy();
      merger.request();
    } catch (RocksDBException e) {
      throw failed("merging files of", e);
    } finally {
      closeGuard.leave();
    }
  }

  /** The table readers and the shared block cache, to which the memtables are charged. */
  @Override
  public long nativeBytes() {
    closeGuard.enter();
    try {
      long bytes = database.getLongProperty(handle(StateFamily.META), "rocksdb.block-cache-usage");
      for (ColumnFamilyHandle family : families.values()) {
        bytes += database.getLongProperty(family, "rocksdb.estimate-table-readers-mem");
      }
      return bytes;
    } catch (RocksDBException e) {
      throw failed("measuring", e);
    } finally {
      closeGuard.leave();
    }
  }

  private ColumnFamilyHandle handle(StateFamily family) {
    ColumnFamilyHandle handle = families.get(family);
    if (handle == null) {
      throw new IllegalStateException("no handle of " + family);
    }
    return handle;
  }

  private StorageFailure failed(String doing, RocksDBException cause) {
    return failed(doing, cause, StorageFailure.Kind.STORAGE);
  }

  /** For a failed read. A missing file counts as corruption, because it was once written. */
  private StorageFailure unread(RocksDBException cause) {
    return failed("reading", cause, StorageFailure.Kind.CORRUPT);
  }

  private StorageFailure failed(String doing, RocksDBException cause, StorageFailure.Kind missing) {
    StorageFailure.Kind kind =
        switch (Trouble.of(cause)) {
          case DAMAGED -> StorageFailure.Kind.CORRUPT;
          case MISSING -> missing;
          case NEWER_FORMAT -> StorageFailure.Kind.NEWER_FORMAT;
          case REFUSED -> StorageFailure.Kind.STORAGE;
        };
    String text = doing + " the state in " + database.getName() + " failed: " + cause.getMessage();
    return new StorageFailure(kind, text, cause);
  }

  @Override
  public void close() {
    if (closeGuard.end()) {
      merger.close();
      handles.forEach(ColumnFamilyHandle::close);
      database.close();
      closeOptions();
    }
  }

  private void closeOptions() {
    reading.close();
    waiting.close();
    unlogged.close();
    options.close();
  }
}
