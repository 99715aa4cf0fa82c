package dev.ordinal.server.backup;

import dev.ordinal.journal.backup.StateHasher;
import dev.ordinal.journal.codec.BackupCodec;
import dev.ordinal.journal.codec.RowCodec;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.store.StateLoader;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.StateDigest;
import dev.ordinal.proto.store.v1.Row;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Restores the state at an order ID into a temporary directory, to verify or to read it. */
public final class ScratchState implements BackupSink {
  private final Path own;
  private final BackupReplay replay;

  /** Makes a directory within {@code dir}, for the owner only. {@link #close} deletes it. */
  public ScratchState(Path dir, long order) {
    try {
      own = Files.createTempDirectory(Files.createDirectories(dir), "state-");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make a scratch directory in " + dir, e);
    }
    replay = new BackupReplay(own, order);
  }

  @Override
  public void add(BasePart part) {
    replay.add(part);
  }

  @Override
  public boolean add(ChangeBatch batch) {
    return replay.add(batch);
  }

  /** Reads all rows back, and returns the digest that a base of this state has in its trailer. */
  public StateDigest digest() {
    StateLoader rows = replay.completeRows();
    StateHasher hasher = new StateHasher(replay.settings(), replay.leases());
    rows.scan(KeyRange.EVERYTHING, hasher::add);
    return BackupCodec.toMessage(hasher.finish());
  }

  /** Passes the rows under {@code prefix} to {@code each}, ascending. */
  public void scan(byte[] prefix, Consumer<Row> each) {
    replay
        .completeRows()
        .scan(KeyRange.under(Key.wrap(prefix)), row -> each.accept(RowCodec.toMessage(row)));
  }

  /** The replicated time at which the row {@code key} ends, if it has a deadline of its own. */
  public OptionalLong deadlineOf(byte[] key) {
    List<Long> leases = new ArrayList<>();
    replay
        .completeRows()
        .scan(KeyRange.of(Key.wrap(key)), row -> leases.add(row.version().lease()));
    return leases.stream().filter(Expiry::isDeadline).mapToLong(Expiry::deadlineIn).findAny();
  }

  public List<LeaseImage> leases() {
    return replay.leases();
  }

  /** The replicated time of the state. */
  public long clockMillis() {
    return replay.clockMillis();
  }

  @Override
  public void close() {
    replay.close();
    try {
      Folders.delete(own);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + own, e);
    }
  }
}
