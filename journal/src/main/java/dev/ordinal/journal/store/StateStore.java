package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.state.SessionHeader;
import dev.ordinal.journal.state.StateView;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Multi-version (MVCC) storage for the journal. One thread writes, and any thread may read
 * concurrently. A read at an order ID up to {@code head().order()} sees the snapshot at that order
 * ID, regardless of later writes.
 *
 * <p>Only the writing thread may call the methods of {@link StateView}, except {@link #head},
 * {@link #recordedOutcome}, {@link #leases} and {@link #recordsAfter}.
 *
 * <p>Writes are atomic and ordered, but only {@link #flush} makes them durable. A crash leaves the
 * state as of some slot, at least the last flushed one. The caller replays the later slots.
 */
public interface StateStore extends StateView, AutoCloseable {
  /**
   * Adds {@code changes} atomically to the write buffer on the heap, where readers see them. They
   * reach the database with a later {@link #save}, and the disk with a {@link #flush}. It waits for
   * a save only if the buffer is full. Throws {@link IllegalArgumentException} if their slot or
   * their order IDs do not directly follow the head.
   */
  void write(Changes changes);

  /** Whether the next {@link #write} will not wait for a save. */
  default boolean hasRoom() {
    return true;
  }

  /** The version of {@code key} in the state at {@code order}; null if it did not exist then. */
  @Nullable Version get(Key key, long order);

  /** Returns a page of the keys in {@code range} at {@code order}, ascending. */
  ScanPage scan(KeyRange range, long order, PageLimit limit);

  /** Like {@link #scan}, but reads no values. The page has up to {@code rowsMax} keys. */
  KeyPage scanKeys(KeyRange range, long order, int rowsMax);

  /** Returns a page of the {@link #holders} at the last order ID, with their values. */
  HolderPage holderPage(Key pool, KeyRange rows, PageLimit limit);

  /** Whether the index of holders is being built, so that {@link #holders} would wait for it. */
  default boolean isIndexingHolders() {
    return false;
  }

  /** Continues to build that index for a moment, if it is incomplete. Any thread may call it. */
  default void indexHolders() {}

  /** Counts the keys in {@code range} at {@code order}, without reading values. */
  long count(KeyRange range, long order);

  /**
   * Loads some more keys into the index that saves puts a lookup. No answer depends on it. Returns
   * whether there are more. Any thread may call it.
   */
  default boolean loadIndex() {
    return false;
  }

  /** Statistics of that index. */
  default IndexFigures index() {
    return IndexFigures.NONE;
  }

  /**
   * Whether {@link #get} would read no file now. It is a hint for threads that must not wait for
   * the disk.
   */
  default boolean isInMemory(Key key, long order) {
    return true;
  }

  /** The session of this number; null if it is not open. Never waits for a write. */
  @Nullable SessionHeader session(long session);

  /** The lease of this number with its keys; null if it is not alive. Never waits for a write. */
  default @Nullable LeaseImage lease(long lease) {
    return lease(lease, List.of(KeyRange.EVERYTHING));
  }

  /**
   * The same with only the keys and claims in {@code ranges}, which are ascending and disjoint.
   * Each call passes all unsaved changes of the lease, so ask for many ranges at once.
   */
  @Nullable LeaseImage lease(long lease, List<KeyRange> ranges);

  /** The header of {@link #lease}. Prefer it: it does not read the saved keys. */
  default @Nullable LeaseHeader leaseHeader(long lease) {
    LeaseImage image = lease(lease);
    return image == null ? null : image.header();
  }

  /** Moves buffered records to the database, with a checkpoint if one is due. Thread-safe. */
  default void save() {}

  /**
   * Makes all earlier writes durable. Returns the last slot that is known to be durable, up to
   * which the log may be compacted.
   */
  long flush();

  /**
   * Flushes everything, and starts a compaction that frees the disk space of all deleted and
   * overwritten values. It rewrites all live data. For the thread that flushes.
   */
  default void compact() {}

  /** Whether the compaction that {@link #compact} has started is still running. */
  default boolean isCompacting() {
    return false;
  }

  /** Memory outside the Java heap that it takes now, in bytes; not after {@link #close}. */
  default long nativeBytes() {
    return 0;
  }

  /**
   * The last garbage collected order ID. Reads before it may be incomplete, and the records through
   * it are gone. It never exceeds the floor or the horizon.
   *
   * <p>It is raised before anything is removed, so a reader checks it after its read.
   */
  long collectedThrough();

  /**
   * Garbage collection, like etcd's compaction: removes the records through {@code through}, and
   * the versions that they superseded or deleted. The last of them may stay. Reads at {@code
   * through} or later are unaffected. This call is also the periodic save: it first saves or
   * checkpoints if that is due, even with nothing to collect. Any one thread at a time may call it.
   *
   * @return false if there was nothing to collect
   */
  boolean collect(long through);

  /** Statistics of garbage collection since the store was opened. */
  CollectionFigures collection();

  @Override
  void close();
}
