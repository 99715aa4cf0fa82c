package dev.ordinal.journal.store;

import dev.ordinal.journal.saving.SavePolicy;
import dev.ordinal.journal.state.Head;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** The state in a directory of RocksDB. */
public final class RocksStateStore extends RowStateStore {
  private final RocksDatabase files;

  private RocksStateStore(RocksDatabase files, StateDatabase database, StateMemory memory) {
    super(database, memory, SavePolicy.CHECKPOINT_BYTES);
    this.files = files;
  }

  /**
   * Makes {@code dir} hold the state before the first slot. A format that was cut off leaves an
   * unformatted directory.
   *
   * @throws StateRefused if there is a state already
   */
  public static void format(Path dir, long cluster, Head initial) {
    StateDirectory.format(dir, cluster, initial);
  }

  /**
   * Opens the state of {@code owner} as the last flush, or a later one of RocksDB's own, left it.
   *
   * @throws StateRefused if it is not there, is another's, newer than this program, open elsewhere
   *     or damaged
   */
  public static RocksStateStore open(Path dir, StateOwner owner, StateMemory memory) {
    return open(dir, owner, memory, UnaryOperator.identity());
  }

  /** The same, with what {@code between} puts before the database: a disk that fails, say. */
  public static RocksStateStore open(
      Path dir, StateOwner owner, StateMemory memory, UnaryOperator<StateDatabase> between) {
    RocksDatabase files = StateDirectory.open(dir, owner, memory);
    try {
      StateDirectory.raiseFormat(files, owner);
      RocksStateStore store = new RocksStateStore(files, between.apply(files), memory);
      files.mergeSoon();
      return store;
    } catch (RuntimeException e) {
      files.close();
      throw e;
    }
  }

  /**
   * Makes {@code dir}, which must not exist, a copy of this state through some slot that is applied
   * now, or a little later. The files are hard links, so that this takes neither time nor space for
   * what was flushed before. {@link #label} says which slot.
   */
  public void copyTo(Path dir) {
    checkpoint();
    files.copyTo(dir);
  }

  /**
   * Reads all of the state of {@code owner} in {@code dir}, compares it with its checksums, and
   * answers where it stands.
   *
   * @throws StateRefused if it is no whole state of that owner
   * @throws StorageFailure if what is read is not what was written
   */
  public static Head inspect(Path dir, StateOwner owner) {
    return MetaBytes.head(StateDirectory.head(dir, owner, true));
  }

  /** As {@link #inspect}, without the reading of it all. */
  public static Head label(Path dir, StateOwner owner) {
    return MetaBytes.head(StateDirectory.head(dir, owner, false));
  }

  /**
   * Puts the state in {@code dir}, of whatever history of {@code owner}'s cluster, into that of
   * {@code owner}.
   *
   * @throws StateRefused as {@link #open}
   */
  public static void enterHistory(Path dir, StateOwner owner) {
    StateDirectory.enterHistory(dir, owner);
  }

  /** Its files that never change, for whoever reads them again; they may go at any time. */
  public List<Path> tables() {
    return files.tables();
  }

  /** What it takes on disk now. Changes that are not flushed do not count. */
  public StateSize size() {
    return files.size();
  }

  @Override
  public void compact() {
    checkpoint();
    long _ = flush();
    files.purgeSoon();
  }

  @Override
  public boolean isCompacting() {
    return files.isPurging();
  }
}
