package dev.ordinal.journal.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Looks up rows of one column family with a cursor. For ascending keys that lie close together,
 * this is cheaper than point lookups, and the disk is read ahead. Not thread-safe.
 */
final class ForwardReader implements AutoCloseable {
  /** The number of rows to skip one by one before a seek is cheaper. */
  private static final int STEPS = 8;

  private final StateDatabase database;
  private final StateFamily family;
  private final boolean isBulk;

  private StateDatabase.@Nullable Cursor rows;

  /** The key at which the cursor stands; null if there is none. */
  private byte @Nullable [] current;

  private int seeks;

  /** See {@link PageLimit} for {@code isBulk}. */
  ForwardReader(StateDatabase database, StateFamily family, boolean isBulk) {
    this.database = database;
    this.family = family;
    this.isBulk = isBulk;
  }

  /**
   * The row of {@code key}. Null if the cursor has passed it, or if it did not exist at the first
   * lookup.
   */
  byte @Nullable [] find(byte[] key) {
    if (rows == null) {
      rows = isBulk ? database.bulkCursor(family, null) : database.cursor(family, null);
    }
    for (int step = 0; step < STEPS && isBefore(key); step++) {
      current = rows.next() ? rows.row() : null;
    }
    if (current == null || isBefore(key)) {
      seeks++;
      current = rows.seek(key) ? rows.row() : null;
    }
    return Arrays.equals(current, key) ? rows.value() : null;
  }

  /** How many lookups were too far ahead to step there, the first one included. */
  int seeks() {
    return seeks;
  }

  private boolean isBefore(byte[] key) {
    return current != null && Arrays.compareUnsigned(current, key) < 0;
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}
