package dev.ordinal.journal.store;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.ordinal.journal.codec.RecordFields;
import dev.ordinal.journal.keys.KeyIndex;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An iterator over the effects in a row of the journal. Its callers want few of them, so it decodes
 * no record and copies only what is asked for.
 */
final class RowEffects {
  private final byte[] row;
  private final CodedInputStream in;
  private final boolean hasSeveral;

  /** The order ID of the record that is being read, and where that record ends. */
  private long order;

  private int recordEnd;
  private boolean isInRecord;
  private int keyFrom;
  private int keyUntil;

  /** -1 for a counter, a pool or a deletion. */
  private int valueFrom;

  private int valueUntil;
  private long priorOrder;
  private boolean isDeletion;

  RowEffects(byte[] key, byte[] row) {
    this.row = row;
    this.in = CodedInputStream.newInstance(row);
    this.hasSeveral = JournalRows.hasSeveral(row);
    this.order = JournalRows.order(key) - 1;
    this.recordEnd = JournalRows.recordsAt(row);
  }

  /**
   * The value that the order ID {@code wanted} wrote to {@code key}; null if the row does not have
   * it.
   */
  @Nullable Value find(long wanted, Key key) {
    try {
      while (order < wanted && nextRecord()) {
        // Skips the earlier records.
      }
      while (order == wanted && nextInRecord()) {
        if (Arrays.equals(row, keyFrom, keyUntil, key.bytes(), 0, key.length())) {
          return value();
        }
      }
      return null;
    } catch (IOException e) {
      throw JournalRows.unreadable(e);
    }
  }

  /** Goes to the next effect. Returns false at the end of the row. */
  boolean next() {
    try {
      while (!nextInRecord()) {
        if (!nextRecord()) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      throw JournalRows.unreadable(e);
    }
  }

  private boolean nextRecord() throws IOException {
    if (recordEnd >= row.length) {
      return false;
    }
    in.skipRawBytes(recordEnd - in.getTotalBytesRead());
    int length = hasSeveral ? Integer.reverseBytes(in.readFixed32()) : row.length - recordEnd;
    recordEnd = in.getTotalBytesRead() + length;
    order++;
    isInRecord = true;
    return true;
  }

  private boolean nextInRecord() throws IOException {
    while (isInRecord && in.getTotalBytesRead() < recordEnd) {
      int tag = in.readTag();
      if (WireFormat.getTagFieldNumber(tag) == RecordFields.EFFECTS) {
        readEffect();
        return true;
      }
      in.skipField(tag);
    }
    return false;
  }

  private void readEffect() throws IOException {
    int end = in.readRawVarint32() + in.getTotalBytesRead();
    valueFrom = -1;
    priorOrder = 0;
    isDeletion = false;
    while (in.getTotalBytesRead() < end) {
      int tag = in.readTag();
      switch (WireFormat.getTagFieldNumber(tag)) {
        case RecordFields.EFFECT_KEY -> {
          keyFrom = skipBytes();
          keyUntil = in.getTotalBytesRead();
        }
        case RecordFields.EFFECT_VALUE -> {
          valueFrom = skipBytes();
          valueUntil = in.getTotalBytesRead();
        }
        case RecordFields.EFFECT_DELETED -> {
          isDeletion = true;
          in.skipField(tag);
        }
        case RecordFields.EFFECT_PRIOR_ORDER -> priorOrder = in.readUInt64();
        case RecordFields.EFFECT_IS_POOL -> valueFrom = in.readBool() ? -1 : valueFrom;
        default -> in.skipField(tag);
      }
    }
  }

  /** Skips a field of bytes, and returns where they begin. */
  private int skipBytes() throws IOException {
    int length = in.readRawVarint32();
    int from = in.getTotalBytesRead();
    in.skipRawBytes(length);
    return from;
  }

  /** The order ID of the effect. At the end, that of the row's last record. */
  long order() {
    return order;
  }

  Key key() {
    return Key.wrap(Arrays.copyOfRange(row, keyFrom, keyUntil));
  }

  /** Null for a counter, a pool or a deletion. */
  @Nullable Value value() {
    return valueFrom < 0 ? null : Value.wrap(Arrays.copyOfRange(row, valueFrom, valueUntil));
  }

  /** See {@link KeyIndex#longHash}. */
  long keyHash() {
    return KeyIndex.longHash(row, keyFrom, keyUntil - keyFrom);
  }

  boolean isDeletion() {
    return isDeletion;
  }

  long priorOrder() {
    return priorOrder;
  }
}
