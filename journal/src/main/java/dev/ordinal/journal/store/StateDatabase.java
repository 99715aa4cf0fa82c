package dev.ordinal.journal.store;

import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * An ordered key-value database with column families. Writes are atomic. A crash keeps a prefix of
 * them, which includes all before the last {@link #flush}. Each method throws {@link
 * StorageFailure} if the disk fails.
 */
public interface StateDatabase extends AutoCloseable {
  /** The value of {@code row}; null if there is none. */
  byte @Nullable [] get(StateFamily family, byte[] row);

  /**
   * Opens a cursor on a snapshot of the rows before {@code end}, or of all rows if that is null.
   */
  Cursor cursor(StateFamily family, byte @Nullable [] end);

  /** The same for a long scan of rows that are not needed again soon. */
  default Cursor bulkCursor(StateFamily family, byte @Nullable [] end) {
    return cursor(family, end);
  }

  /** Passes the rows from {@code start} to {@code end} to the visitor, until it returns false. */
  default void scan(
      StateFamily family,
      byte[] start,
      byte @Nullable [] end,
      BiPredicate<byte[], byte[]> visitor) {
    try (Cursor cursor = cursor(family, end)) {
      boolean more = cursor.seek(start);
      while (more && visitor.test(cursor.row(), cursor.value())) {
        more = cursor.next();
      }
    }
  }

  /** Makes all of {@code rows} visible at once. */
  void write(RowBatch rows);

  /**
   * Deletes the files that hold only rows from {@code first} to {@code last}. This is durable at
   * once. Other rows of the range may remain. Use it only for rows that are never overwritten.
   */
  void dropFiles(StateFamily family, byte[] first, byte[] last);

  /** Returns when all that was written before the call is durable. */
  void flush();

  /** Memory outside the Java heap, in bytes. */
  long nativeBytes();

  /** Waits for running calls, and closes without flushing. */
  @Override
  void close();

  /** An iterator over a column family. Not thread-safe. A move returns false if there is no row. */
  interface Cursor extends AutoCloseable {
    /** Goes to the first row from {@code row} on. */
    boolean seek(byte[] row);

    /** Goes to the last row up to {@code row}. */
    boolean seekBack(byte[] row);

    boolean next();

    byte[] row();

    byte[] value();

    @Override
    void close();
  }
}
