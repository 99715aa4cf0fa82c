package dev.ordinal.journal.store;

import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.saving.SavePolicy;
import dev.ordinal.journal.saving.SavePolicy.Trigger;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.state.SessionHeader;
import dev.ordinal.journal.state.SessionImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A multi-version (MVCC) store on the rows of a database, with write-back. {@link #write} changes
 * only the heap. A <em>save</em> later writes the records, sessions and leases of many slots
 * atomically with their head. The versions of keys follow less often, in a <em>checkpoint</em>.
 * Recovery rebuilds newer versions from the records. There is no write-ahead log, so a crash leaves
 * the state as of some earlier slot. The package's documentation maps the caches.
 *
 * <p>Every method throws {@link StorageFailure} if the disk fails. The store attempts no further
 * writes, and the process must exit.
 */
public sealed class RowStateStore implements StateStore permits RocksStateStore {

  private static final int REPLAYED_RECORDS = 1024;

  /** The page size of scans that need only the keys. */
  private static final long KEYS_PAGE_BYTES = 1L << 20;

  private final StateDatabase database;
  private final ReadCache readCache;
  private final JournalReader journal;
  private final VersionReader reader;
  private final StateWriter writer;

  /** Apply thread only. */
  private final ApplyCache applyCache;

  /**
   * Opens the state in {@code database}, and takes ownership of the database.
   *
   * @param checkpointBytes see {@link SavePolicy#checkpointBytes}
   */
  public RowStateStore(StateDatabase database, StateMemory memory, long checkpointBytes) {
    this.database = database;
    this.readCache = new ReadCache(memory.readCacheBytes());
    this.applyCache = new ApplyCache(memory.applyCacheBytes());
    this.journal = new JournalReader(database);
    this.writer = new StateWriter(database, new SavePolicy(checkpointBytes), readCache::remove);
    this.reader = new VersionReader(database, writer::generations);
    replay();
  }

  /** Rebuilds the dirty keys from the records after the last checkpoint. */
  private void replay() {
    long order = writer.generations().writtenThrough();
    while (order < head().order().order()) {
      List<JournalRecord> records = recordsAfter(order, REPLAYED_RECORDS);
      if (records.isEmpty()) {
        throw JournalReader.missing(order + 1);
      }
      addVersions(records);
      order = records.getLast().order();
    }
  }

  /** The state before the first slot, in a {@link MemoryDatabase}: for one thread only. */
  public static RowStateStore inMemory(Head initial) {
    StateDatabase database = new MemoryDatabase();
    format(database, 0, initial);
    return new RowStateStore(database, StateMemory.SMALL, SavePolicy.CHECKPOINT_BYTES);
  }

  /** Writes the metadata of a state without history into {@code empty}, and flushes it. */
  public static void format(StateDatabase empty, long cluster, Head initial) {
    empty.write(
        new RowBatch()
            .put(
                StateFamily.META,
                MetaBytes.OWNER_ROW,
                MetaBytes.encode(
                    new StateOwner(cluster, initial.history()), initial.settings().level()))
            .put(
                StateFamily.META,
                MetaBytes.GENERATIONS_ROW,
                Generations.initial(initial.order().order()).encode())
            .put(StateFamily.META, MetaBytes.HEAD_ROW, MetaBytes.encode(initial)));
    empty.flush();
  }

  @Override
  public void write(Changes changes) {
    writer.write(changes, () -> addVersions(changes.records()));
  }

  private void addVersions(List<JournalRecord> records) {
    for (JournalRecord each : records) {
      for (Effect effect : each.effects()) {
        writer.add(effect, each.order(), this::newest);
        applyCache.put(effect.key(), effect.version(each.order()));
      }
    }
  }

  /** The newest version or tombstone of {@code key}. Its order ID is 0 if there is none. */
  private Version newest(Key key) {
    Version version = applyCache.find(key);
    if (version != null) {
      return version;
    }
    version = changed(key, Long.MAX_VALUE);
    return applyCache.found(key, version != null ? version : reader.newest(key));
  }

  /** Looks {@code key} up among the dirty keys. Null: the database must be asked. */
  private @Nullable Version changed(Key key, long order) {
    return reader.changed(writer.unsaved(), key, order, new JournalReader(database));
  }

  @Override
  public void save() {
    writer.writeBack(Trigger.COMMAND_BYTES);
  }

  @Override
  public long flush() {
    return writer.flush();
  }

  @Override
  public long nativeBytes() {
    return database.nativeBytes();
  }

  @Override
  public Head head() {
    return writer.head();
  }

  @Override
  public @Nullable Version get(Key key, long order) {
    Version newest = changed(key, Long.MAX_VALUE);
    newest = newest != null ? newest : readCache.get(key, reader::newest);
    if (newest == null || newest.order() <= order) {
      return existing(reader.at(key, order, newest));
    }
    Version found = changed(key, order);
    return existing(found != null ? found : reader.at(key, order, reader.newest(key)));
  }

  private static @Nullable Version existing(@Nullable Version version) {
    return version != null && version.state().exists() ? version : null;
  }

  @Override
  public ScanPage scan(KeyRange range, long order, PageLimit limit) {
    return reader.scan(writer.unsaved(), range, order, limit);
  }

  @Override
  public @Nullable Version latest(Key key) {
    return existing(newest(key));
  }

  @Override
  public List<Key> existingIn(KeyRange range, int max) {
    List<Key> keys = new ArrayList<>();
    Key start = range.start();
    while (start != null && keys.size() < max) {
      PageLimit limit = new PageLimit(max - keys.size(), KEYS_PAGE_BYTES);
      ScanPage page = scan(new KeyRange(start, range.end()), Long.MAX_VALUE, limit);
      page.rows().forEach(row -> keys.add(row.key()));
      start = page.resumeAt();
    }
    return keys;
  }

  @Override
  public @Nullable Outcome recordedOutcome(long session, long sequence) {
    Delta.Recorded recorded = writer.unsaved().outcome(session, sequence);
    if (recorded != null) {
      return recorded.outcome();
    }
    byte[] value = database.get(StateFamily.SESSION, SessionBytes.outcomeRow(session, sequence));
    try {
      return value == null ? null : OutcomeCodec.decode(value);
    } catch (IllegalArgumentException e) {
      throw StorageFailure.unreadable("an outcome", String.valueOf(e.getMessage()));
    }
  }

  @Override
  public List<SessionImage> sessions() {
    writer.writeBack(Trigger.LISTING);
    return SessionBytes.images(database);
  }

  @Override
  public @Nullable SessionHeader session(long session) {
    return writer.unsaved().session(session, () -> savedSession(session)).orElse(null);
  }

  private Optional<SessionHeader> savedSession(long session) {
    byte[] row = SessionBytes.headerRow(session);
    return Optional.ofNullable(database.get(StateFamily.SESSION, row))
        .map(value -> SessionBytes.header(row, value));
  }

  @Override
  public @Nullable LeaseImage lease(long lease) {
    byte[] end = lease == -1 ? null : LeaseBytes.headerRow(lease + 1);
    while (true) {
      WriteBuffer unsaved = writer.unsaved();
      List<LeaseImage> saved = LeaseBytes.images(database, LeaseBytes.headerRow(lease), end);
      // If another save began meanwhile, the database may be ahead of these changes.
      if (writer.unsaved().equals(unsaved)) {
        return unsaved.lease(lease, saved.isEmpty() ? null : saved.getFirst());
      }
    }
  }

  @Override
  public List<LeaseImage> leases() {
    writer.writeBack(Trigger.LISTING);
    return LeaseBytes.images(database, LeaseBytes.headerRow(0), null);
  }

  /**
   * Returns a head that is at least as new as the present one, with its leases. It saves the write
   * buffer and so blocks, but slots are applied meanwhile.
   */
  public final SavedState saved() {
    return writer.saved();
  }

  @Override
  public List<JournalRecord> recordsAfter(long afterOrder, int countMax) {
    requireKept(afterOrder);
    // Take the buffer first: whatever leaves it afterwards is in the database.
    WriteBuffer unsaved = writer.unsaved();
    List<JournalRecord> records =
        unsaved.record(afterOrder + 1) == null
            ? journal.after(afterOrder, countMax)
            : new ArrayList<>();
    unsaved.addRecords(afterOrder, countMax, records);
    if (!records.isEmpty() && records.getFirst().order() != afterOrder + 1) {
      requireKept(afterOrder); // it may have been collected meanwhile
      throw JournalReader.missing(afterOrder + 1);
    }
    return records;
  }

  private void requireKept(long afterOrder) {
    if (afterOrder < collectedThrough()) {
      Head present = head();
      throw new NotRetained(afterOrder, present.retention().floor(), present.order().order());
    }
  }

  @Override
  public long collectedThrough() {
    return writer.generations().collectedThrough();
  }

  @Override
  public boolean collect(long through) {
    return writer.collect(through);
  }

  @Override
  public CollectionFigures collection() {
    return writer.collection();
  }

  /**
   * Limits the size of generations to a share of {@code quotaBytes}. History is dropped in whole
   * generations, so a store that one of them fills could not free a part of it.
   */
  public final void limitGenerations(long quotaBytes) {
    writer.limitGenerations(quotaBytes);
  }

  /** Flushes and closes; after a failed write it only closes. */
  @Override
  public void close() {
    try {
      if (writer.isHealthy()) {
        writer.writeBack(Trigger.DRAIN);
        long _ = writer.flush();
      }
    } finally {
      database.close();
    }
  }

  /** Writes all buffered changes to the database, without flushing it. */
  final void checkpoint() {
    writer.writeBack(Trigger.DRAIN);
  }

  /** Flushes without a checkpoint, as RocksDB does whenever a memtable is full. */
  final void flushSaved() {
    database.flush();
  }

  /** Closes as a crash would: what was not flushed is lost. */
  final void abandon() {
    database.close();
  }
}
