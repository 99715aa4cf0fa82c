package dev.ordinal.journal.store;

import dev.ordinal.journal.state.Head;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** A state store in a RocksDB directory. */
public final class RocksStateStore extends RowStateStore {
  private final RocksDatabase files;

  /** The index is outside the heap, so that its size does not lengthen garbage collections. */
  private final Arena indexMemory;

  private RocksStateStore(
      RocksDatabase files, StateDatabase database, StateMemory memory, Arena indexMemory) {
    super(database, memory, bytes -> indexMemory.allocate(bytes, Long.BYTES).asByteBuffer());
    this.files = files;
    this.indexMemory = indexMemory;
  }

  /**
   * Initializes {@code dir} with the state before the first slot. If that is interrupted, the
   * directory counts as unformatted.
   *
   * @throws StateRefused if there is a state already
   */
  public static void format(Path dir, long cluster, Head initial) {
    StateDirectory.format(dir, cluster, initial);
  }

  /**
   * Opens the state of {@code owner} as of the last flush, which may be one that RocksDB started.
   *
   * @throws StateRefused if the state is missing, damaged or in use, or has another owner or a
   *     newer format
   */
  public static RocksStateStore open(Path dir, StateOwner owner, StateMemory memory) {
    return open(dir, owner, memory, UnaryOperator.identity());
  }

  /** As above, but {@code between} wraps the database, for example to inject disk faults. */
  @SuppressWarnings("MustBeClosedChecker") // The store owns the arena, and closes it.
  public static RocksStateStore open(
      Path dir, StateOwner owner, StateMemory memory, UnaryOperator<StateDatabase> between) {
    RocksDatabase files = StateDirectory.open(dir, owner, memory);
    Arena indexMemory = Arena.ofShared();
    try {
      StateDirectory.raiseFormat(files, owner);
      RocksStateStore store = new RocksStateStore(files, between.apply(files), memory, indexMemory);
      files.mergeSoon();
      return store;
    } catch (RuntimeException e) {
      files.close();
      indexMemory.close();
      throw e;
    }
  }

  /**
   * Creates a snapshot of the state in {@code dir}, which must not exist. It has at least the slots
   * applied before the call; {@link #label} returns its head. The files are hard links, so flushed
   * data costs neither time nor space.
   */
  public void copyTo(Path dir) {
    checkpoint();
    files.copyTo(dir);
  }

  /**
   * Verifies all checksums of the state in {@code dir}, and returns its head.
   *
   * @throws StateRefused if the state is incomplete or has another owner
   * @throws StorageFailure if it is corrupt
   */
  public static Head inspect(Path dir, StateOwner owner) {
    return MetaBytes.head(StateDirectory.head(dir, owner, true));
  }

  /** Returns the head like {@link #inspect}, but does not verify the files. */
  public static Head label(Path dir, StateOwner owner) {
    return MetaBytes.head(StateDirectory.head(dir, owner, false));
  }

  /**
   * The owner that the state in {@code dir} has if it differs from {@code owner} only in history.
   */
  public static StateOwner inItsHistory(Path dir, StateOwner owner) {
    return new StateOwner(owner.cluster(), StateDirectory.historyIn(dir, owner));
  }

  /** Lists the immutable files, for scrubbing. A compaction may delete them at any time. */
  public List<Path> tables() {
    return files.tables();
  }

  /** The size on disk, without unflushed changes. */
  public StateSize size() {
    StateSize size = files.size();
    return new StateSize(
        size.fileBytes(), size.liveBytes() + referencedBytes(), size.expiryBytes());
  }

  @Override
  public void compact() {
    checkpoint();
    moveAllValues();
    long _ = flush();
    files.purgeSoon();
  }

  @Override
  public boolean isCompacting() {
    return files.isPurging();
  }

  @Override
  synchronized void release() {
    super.release();
    if (indexMemory.scope().isAlive()) {
      indexMemory.close();
    }
  }
}
