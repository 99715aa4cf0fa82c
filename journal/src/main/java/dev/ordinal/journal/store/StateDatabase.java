package dev.ordinal.journal.store;

import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Sorted rows of bytes, in families. Writes are atomic, and a crash keeps them up to some point: at
 * least up to the last {@link #flush}. Each method throws {@link StorageFailure} when the disk
 * fails.
 */
public interface StateDatabase extends AutoCloseable {
  /** The value of {@code row}; null if there is none. */
  byte @Nullable [] get(StateFamily family, byte[] row);

  /** Sees the database as it is now, up to but not including {@code end}; null: to its end. */
  Cursor cursor(StateFamily family, byte @Nullable [] end);

  /** Shows rows and their values, as {@link #cursor} sees them, until the visitor answers false. */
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
   * Drops any of the rows from {@code first} to {@code last}, at once and for good: the files that
   * hold nothing else. For rows that never change.
   */
  void dropFiles(StateFamily family, byte[] first, byte[] last);

  /** Returns when all that was written before the call is durable. */
  void flush();

  /** Memory outside the Java heap, in bytes. */
  long nativeBytes();

  /** Waits for calls that are under way. What was not flushed is lost. */
  @Override
  void close();

  /** A place in a family, for one thread. A move answers false if there is no such row. */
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
