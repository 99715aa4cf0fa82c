package dev.ordinal.journal.store;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Value;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The row format of a <em>reference</em>: a version whose value is stored elsewhere. The key and
 * the order ID identify that value, see {@link ValueReader}. Since format 8.
 *
 * <pre>
 *   BE64 order ID, 0x20, then as varints:
 *   order ID minus that of the creation, writes, lease (zigzag), length of the value,
 *   its {@linkplain JournalRows#key(long, int) place}; then perhaps a copy of the value
 * </pre>
 *
 * <p>A row with {@linkplain AllocationBytes allocations} has 0x21 and those in place of 0x20.
 */
final class ReferenceBytes {
  private static final byte TAG = 0x20;
  private static final byte ALLOCATED_TAG = 0x21;
  private static final int FIELDS_AT = Long.BYTES + 1;

  private static final int FIELDS = 5;
  private static final int VALUE_BYTES_FIELD = 3;

  private ReferenceBytes() {}

  /** Whether the row of a version is a reference. */
  static boolean isReference(byte[] row) {
    return row.length > Long.BYTES && (row[Long.BYTES] == TAG || row[Long.BYTES] == ALLOCATED_TAG);
  }

  static byte[] encode(VersionHeader header, int place) {
    long sinceCreation = header.order() - header.age().createdAt();
    int length =
        CodedOutputStream.computeUInt64SizeNoTag(sinceCreation)
            + CodedOutputStream.computeUInt64SizeNoTag(header.age().writes())
            + CodedOutputStream.computeSInt64SizeNoTag(header.lease())
            + CodedOutputStream.computeUInt32SizeNoTag(header.valueBytes())
            + CodedOutputStream.computeUInt32SizeNoTag(place);
    List<Allocation> allocations = header.state().allocations();
    int fieldsAt = FIELDS_AT + AllocationBytes.length(allocations);
    byte[] row = new byte[fieldsAt + length];
    byte tag = allocations.isEmpty() ? TAG : ALLOCATED_TAG;
    AllocationBytes.put(allocations, ByteBuffer.wrap(row).putLong(header.order()).put(tag));
    CodedOutputStream fields = CodedOutputStream.newInstance(row, fieldsAt, length);
    try {
      fields.writeUInt64NoTag(sinceCreation);
      fields.writeUInt64NoTag(header.age().writes());
      fields.writeSInt64NoTag(header.lease());
      fields.writeUInt32NoTag(header.valueBytes());
      fields.writeUInt32NoTag(place);
    } catch (IOException e) {
      throw new IllegalStateException("a reference exceeded its computed size", e);
    }
    return row;
  }

  /** {@code reference} with a copy of its value. */
  static byte[] withCopy(byte[] reference, Value value) {
    byte[] row = Arrays.copyOf(reference, reference.length + value.length());
    System.arraycopy(value.bytes(), 0, row, reference.length, value.length());
    return row;
  }

  /** The content of a reference. Its copy of the value, if any, begins at {@code copyAt}. */
  record Reference(VersionHeader header, int place, int copyAt) {
    /** Null if {@code row} has no copy. */
    @Nullable Value copyIn(byte[] row) {
      return row.length - copyAt == header.valueBytes()
          ? Value.wrap(Arrays.copyOfRange(row, copyAt, row.length))
          : null;
    }

    Version with(Value value) {
      return new Version(
          header.order(),
          new KeyState.Stored(value, header.state().allocations()),
          header.age(),
          header.lease());
    }
  }

  static Reference decode(byte[] row) {
    long order = StateBytes.order(row);
    List<Allocation> allocations =
        row[Long.BYTES] == TAG ? List.of() : AllocationBytes.read(row, FIELDS_AT);
    int fieldsAt = FIELDS_AT + AllocationBytes.length(allocations);
    CodedInputStream fields = CodedInputStream.newInstance(row, fieldsAt, row.length - fieldsAt);
    try {
      KeyAge age = new KeyAge(order - fields.readUInt64(), fields.readUInt64());
      VersionHeader header =
          new VersionHeader(order, age, fields.readSInt64(), fields.readUInt32(), allocations);
      return new Reference(header, fields.readUInt32(), fieldsAt + fields.getTotalBytesRead());
    } catch (IOException e) {
      throw StorageFailure.unreadable("a version of a key", String.valueOf(e.getMessage()));
    }
  }

  /** As in {@link #decode}, without making objects. */
  static int valueBytes(byte[] row) {
    int from = fieldAt(row, VALUE_BYTES_FIELD);
    int length = 0;
    for (int at = fieldAt(row, VALUE_BYTES_FIELD + 1) - 1; at >= from; at--) {
      length = length << 7 | (row[at] & 0x7F);
    }
    return length;
  }

  /** As in {@link #decode}, without making objects. */
  static int copyAt(byte[] row) {
    return fieldAt(row, FIELDS);
  }

  private static int fieldAt(byte[] row, int field) {
    int at = row[Long.BYTES] == TAG ? FIELDS_AT : AllocationBytes.end(row, FIELDS_AT);
    for (int passed = 0; passed < field; at++) {
      if (at >= row.length) {
        throw StorageFailure.unreadable("a version of a key", "it is cut off");
      }
      passed += row[at] >= 0 ? 1 : 0;
    }
    return at;
  }
}
