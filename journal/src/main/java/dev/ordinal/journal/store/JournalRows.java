package dev.ordinal.journal.store;

import dev.ordinal.journal.codec.RecordCodec;
import dev.ordinal.journal.record.JournalRecord;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The row format of the journal. Consecutive records share a row, whose key is the order ID of the
 * first.
 *
 * <pre>
 *   row      BE64 order ID of the first record
 *   value    0x00, then of each record: BE32 length, {@link RecordCodec}
 *            or one record alone, which never begins with 0x00
 * </pre>
 */
final class JournalRows {
  /** The target size of a row. It is small, because reading one record reads its whole row. */
  private static final int ROW_BYTES = 8 << 10;

  private static final byte SEVERAL = 0;

  private JournalRows() {}

  static byte[] key(long order) {
    return ByteBuffer.allocate(Long.BYTES).putLong(order).array();
  }

  /** Puts {@code records}, which follow each other, into {@code rows}. */
  static void put(List<JournalRecord> records, RowBatch rows) {
    List<RecordCodec.Measured> row = new ArrayList<>();
    int bytes = 1;
    long first = 0;
    for (JournalRecord each : records) {
      if (row.isEmpty()) {
        first = each.order();
      }
      RecordCodec.Measured measured = new RecordCodec.Measured(each);
      row.add(measured);
      bytes += Integer.BYTES + measured.length();
      if (bytes >= ROW_BYTES) {
        rows.put(StateFamily.JOURNAL, key(first), encode(row, bytes));
        row.clear();
        bytes = 1;
      }
    }
    if (!row.isEmpty()) {
      rows.put(StateFamily.JOURNAL, key(first), encode(row, bytes));
    }
  }

  private static byte[] encode(List<RecordCodec.Measured> records, int bytes) {
    ByteBuffer row = ByteBuffer.allocate(bytes).put(SEVERAL);
    for (RecordCodec.Measured each : records) {
      each.putInto(row.putInt(each.length()));
    }
    return row.array();
  }

  /** Up to {@code countMax} records of a row, those after {@code order}, ascending. */
  static List<JournalRecord> after(long order, int countMax, byte[] key, byte[] value) {
    long next = ByteBuffer.wrap(key).getLong();
    try {
      if (value.length == 0 || value[0] != SEVERAL) {
        return next > order ? List.of(RecordCodec.decode(value)) : List.of();
      }
      List<JournalRecord> records = new ArrayList<>();
      ByteBuffer rest = ByteBuffer.wrap(value, 1, value.length - 1);
      while (rest.hasRemaining() && records.size() < countMax) {
        int length = rest.getInt();
        if (next > order) {
          byte[] encoded = new byte[Math.clamp(length, 0, rest.remaining())];
          rest.get(encoded);
          records.add(RecordCodec.decode(encoded));
        } else {
          rest.position(rest.position() + length);
        }
        next++;
      }
      return records;
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw StorageFailure.unreadable("a row of the journal", String.valueOf(e.getMessage()));
    }
  }
}
