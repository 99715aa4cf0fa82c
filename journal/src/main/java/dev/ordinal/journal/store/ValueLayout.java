package dev.ordinal.journal.store;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Where the value of a version is stored. Its order ID decides that:
 *
 * <pre>
 *   through inlineThrough    in the version's own row, as in formats 4 to 7
 *   through movedThrough     in {@link StateFamily#VALUES}
 *   later                    in its record, in {@link StateFamily#JOURNAL}
 * </pre>
 *
 * <p>The row of a later version may also have a copy of the value, to save readers a lookup.
 *
 * @param movedThrough the last order ID whose record is no longer needed, see {@link ValueMover}.
 *     It never exceeds the last collected order ID
 * @param liveBytes the values of the newest versions after {@code inlineThrough}, as of the last
 *     checkpoint
 */
record ValueLayout(long inlineThrough, long movedThrough, long liveBytes) {
  /** The layout before format 8: every row has its value. */
  static final ValueLayout INLINE = new ValueLayout(Long.MAX_VALUE, 0, 0);

  /** A value up to this size is copied into its row. */
  private static final int COPIED_BYTES_MAX = 64;

  private static final int BYTES = 3 * Long.BYTES;

  /** The layout of a state that now changes to format 8. */
  static ValueLayout following(Generations generations) {
    return new ValueLayout(generations.writtenThrough(), generations.collectedThrough(), 0);
  }

  boolean hasReferences() {
    return inlineThrough != Long.MAX_VALUE;
  }

  /** Whether a value of this order ID can be found without its row. */
  boolean isReferable(long order) {
    return order > inlineThrough;
  }

  /** The row to store for a new version, given the one {@code withoutValue}. */
  byte[] row(Version version, byte[] withoutValue) {
    if (!(version.state() instanceof KeyState.Stored(var value, _))) {
      return withoutValue;
    }
    if (!isReferable(version.order())) {
      return StateBytes.inline(version);
    }
    return value.length() <= COPIED_BYTES_MAX
        ? ReferenceBytes.withCopy(withoutValue, value)
        : withoutValue;
  }

  /** The last order ID whose record may be dropped. */
  long droppableThrough(Generations generations) {
    return hasReferences() ? movedThrough : generations.collectedThrough();
  }

  ValueLayout moved(long through) {
    return new ValueLayout(inlineThrough, through, liveBytes);
  }

  ValueLayout plusLive(long bytes) {
    return new ValueLayout(inlineThrough, movedThrough, liveBytes + bytes);
  }

  /** Adds its row to {@code rows}. Formats before 8 have none. */
  RowBatch putInto(RowBatch rows) {
    if (!hasReferences()) {
      return rows;
    }
    ByteBuffer row = ByteBuffer.allocate(BYTES);
    row.putLong(inlineThrough).putLong(movedThrough).putLong(liveBytes);
    return rows.put(StateFamily.META, MetaBytes.LAYOUT_ROW, row.array());
  }

  static ValueLayout decode(byte @Nullable [] row) {
    if (row == null) {
      return INLINE;
    }
    if (row.length != BYTES) {
      throw StorageFailure.unreadable("the layout of the state", row.length + " bytes long");
    }
    ByteBuffer buffer = ByteBuffer.wrap(row);
    return new ValueLayout(buffer.getLong(), buffer.getLong(), buffer.getLong());
  }
}
