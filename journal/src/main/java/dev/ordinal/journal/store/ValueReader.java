package dev.ordinal.journal.store;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows {@linkplain ReferenceBytes references} to their values, for one read. It keeps its
 * position, so ask for values in the order of their storage. Not thread-safe.
 */
final class ValueReader implements AutoCloseable {
  /**
   * After this many neighbouring rows of the journal, a cursor pays for being opened. Records with
   * many values only seem to be neighbours, so each further seek doubles the number.
   */
  private static final int RUN_ROWS = 8;

  /** Rows of the journal are neighbours if about this many bytes lie between them, or fewer. */
  private static final long GAP_BYTES_MAX = 4L * JournalRows.ROW_BYTES;

  private final StateDatabase database;
  private final WriteBuffer unsaved;
  private final Supplier<ValueLayout> layout;
  private final ForwardReader journal;
  private final ForwardReader moved;

  /** The row of the journal that was read last. */
  private byte[] journalKey = JournalRows.key(0);

  private byte @Nullable [] journalRow;

  /** How many of the last rows were each a neighbour of the one before. */
  private int run;

  private int movedReads;

  /** {@code unsaved} must be newer than the versions. See {@link PageLimit} for {@code isBulk}. */
  ValueReader(
      StateDatabase database, WriteBuffer unsaved, Supplier<ValueLayout> layout, boolean isBulk) {
    this.database = database;
    this.unsaved = unsaved;
    this.layout = layout;
    this.journal = new ForwardReader(database, StateFamily.JOURNAL, isBulk);
    this.moved = new ForwardReader(database, StateFamily.VALUES, isBulk);
  }

  /** The value of {@code key} that {@code reference} names; null if it was garbage collected. */
  @Nullable Value find(Key key, ReferenceBytes.Reference reference) {
    long order = reference.header().order();
    BufferedRecord buffered = unsaved.record(order);
    if (buffered != null) {
      return buffered.value(key, reference.place());
    }
    Value found = null;
    if (order > layout.get().movedThrough()) {
      found = inJournal(key, reference);
    } else if (movedReads++ > 0) {
      found = ValueRow.value(moved.find(key.bytes()), order);
    }
    // The value may have been moved since the layout was read, or since a cursor was opened.
    return found != null
        ? found
        : ValueRow.value(database.get(StateFamily.VALUES, key.bytes()), order);
  }

  private @Nullable Value inJournal(Key key, ReferenceBytes.Reference reference) {
    long order = reference.header().order();
    byte[] wanted = JournalRows.key(order, reference.place());
    if (!Arrays.equals(wanted, journalKey)) {
      long records = JournalRows.order(wanted) - JournalRows.order(journalKey);
      run = records <= GAP_BYTES_MAX / Math.max(1, reference.header().valueBytes()) ? run + 1 : 0;
      journalKey = wanted;
      boolean isRun = run > (long) RUN_ROWS << Math.max(0, journal.seeks() - 1);
      journalRow = isRun ? journal.find(wanted) : database.get(StateFamily.JOURNAL, wanted);
    }
    Value found = journalRow == null ? null : new RowEffects(wanted, journalRow).find(order, key);
    // The place of a version from around the change to format 8 may be a wrong guess.
    boolean isKnown = found != null || order <= layout.get().movedThrough();
    return isKnown ? found : valueOf(new JournalReader(database).written(key, order));
  }

  private static @Nullable Value valueOf(@Nullable Version version) {
    return version != null && version.state() instanceof KeyState.Stored(Value value, _)
        ? value
        : null;
  }

  @Override
  public void close() {
    journal.close();
    moved.close();
  }
}
