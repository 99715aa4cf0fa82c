package dev.ordinal.journal.store;

import dev.ordinal.journal.transaction.Value;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The row format of {@link StateFamily#VALUES}: BE64 order ID that wrote the value, the value. */
final class ValueRow {
  private ValueRow() {}

  static byte[] encode(long order, Value value) {
    return ByteBuffer.allocate(Long.BYTES + value.length())
        .putLong(order)
        .put(value.bytes())
        .array();
  }

  /** The value in {@code row}; null if there is no row, or if another order ID wrote it. */
  static @Nullable Value value(byte @Nullable [] row, long order) {
    if (row == null || row.length < Long.BYTES || ByteBuffer.wrap(row).getLong() != order) {
      return null;
    }
    return Value.wrap(Arrays.copyOfRange(row, Long.BYTES, row.length));
  }
}
