package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Builds a state without history in a new directory: first from rows, then from later records. Its
 * memory does not depend on their number. The directory is no valid state until {@link #seal}. For
 * one thread. Methods throw {@link StorageFailure} if the disk fails.
 */
public final class StateLoader implements AutoCloseable {
  private static final int BATCH_BYTES = 4 << 20;

  private final Path dir;
  private final RocksDatabase database;
  private final TableLoader tables;
  private @Nullable Key lastKey;
  private RowBatch batch = new RowBatch();

  /** {@code dir} must not hold a database, and its parent must exist. */
  public StateLoader(Path dir) {
    this.dir = dir;
    try {
      database = RocksDatabase.create(dir, StateMemory.SMALL);
    } catch (RocksDBException e) {
      throw failed(dir, e);
    }
    tables = database.loader(StateFamily.NEWEST);
  }

  /** Throws {@link IllegalArgumentException} unless the keys of all calls ascend. */
  public void addRows(List<Row> rows) {
    try {
      for (Row row : rows) {
        if (lastKey != null && lastKey.compareTo(row.key()) >= 0) {
          throw new IllegalArgumentException("row %s follows row %s".formatted(row.key(), lastKey));
        }
        lastKey = row.key();
        tables.put(row.key().bytes(), StateBytes.inline(row.version()));
      }
    } catch (RocksDBException e) {
      throw failed(dir, e);
    }
  }

  /** Call it once, after the last {@link #addRows} and before any other method. */
  public void endRows() {
    try {
      tables.finish();
    } catch (RocksDBException e) {
      throw failed(dir, e);
    }
  }

  /** Applies an effect of the record {@code order}. The version that it replaces is not kept. */
  public void apply(long order, Effect effect) {
    if (effect.state().exists()) {
      put(StateFamily.NEWEST, effect.key().bytes(), StateBytes.inline(effect.version(order)));
    } else {
      batch.delete(StateFamily.NEWEST, effect.key().bytes());
      writeIfFull();
    }
  }

  private void put(StateFamily family, byte[] row, byte[] value) {
    batch.put(family, row, value);
    writeIfFull();
  }

  private void writeIfFull() {
    if (batch.bytes() >= BATCH_BYTES) {
      write();
    }
  }

  private void write() {
    database.write(batch);
    batch = new RowBatch();
  }

  /** Passes the rows of {@code range} to {@code each}, ascending. */
  public void scan(KeyRange range, Consumer<Row> each) {
    write();
    Key end = range.end();
    database.scan(
        StateFamily.NEWEST,
        range.start().bytes(),
        end == null ? null : end.bytes(),
        (key, version) -> {
          each.accept(new Row(Key.wrap(key), StateBytes.version(version)));
          return true;
        });
  }

  /** Makes the directory a durable state of {@code cluster}. Its floor must be its order ID. */
  public void seal(long cluster, Head head, List<LeaseImage> leases) {
    for (LeaseImage lease : leases) {
      long id = lease.header().id();
      put(StateFamily.LEASE, LeaseBytes.headerRow(id), LeaseBytes.encode(lease.header()));
      for (Key key : lease.keys()) {
        put(StateFamily.LEASE, LeaseBytes.keyRow(id, key), LeaseBytes.ATTACHED);
      }
      lease
          .claims()
          .forEach((key, claim) ->
              put(StateFamily.LEASE, LeaseBytes.keyRow(id, key), LeaseBytes.encode(claim)));
    }
    if (!head.settings().rules().makesImplicitLeases()) {
      scan(KeyRange.EVERYTHING, this::indexExpiry);
    }
    write();
    RowStateStore.format(database, cluster, head);
  }

  private void indexExpiry(Row row) {
    long lease = row.version().lease();
    if (Expiry.isDeadline(lease)) {
      ExpiryRows.change(new Expiry(Expiry.deadlineIn(lease), row.key()), true, batch);
      writeIfFull();
    }
  }

  /** Copies the sealed state to {@code other}, by hard links if it is on the same file system. */
  public void copyTo(Path other) {
    database.copyTo(other);
  }

  private static StorageFailure failed(Path dir, RocksDBException cause) {
    return new StorageFailure(
        StorageFailure.Kind.STORAGE,
        "cannot write the state in %s: %s".formatted(dir, cause.getMessage()),
        cause);
  }

  @Override
  public void close() {
    tables.close();
    database.close();
  }
}
