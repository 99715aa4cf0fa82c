package dev.ordinal.journal.store;

import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Value;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The row format of versions: order ID, age and state. In format 4, a superseded version has only
 * its state.
 *
 * <pre>
 *   state    0x00                                  deleted
 *            0x01 value                            stored
 *            0x02 BE64 value, BE64 low, BE64 high  counter
 *   newest   BE64 order ID, age, state
 *   age      0x10 BE64 created at, BE64 writes     nothing if it is unknown
 * </pre>
 */
final class StateBytes {
  private static final byte DELETED = 0;
  private static final byte STORED = 1;
  private static final byte COUNTER = 2;
  private static final byte AGE = 0x10;
  private static final int AGE_BYTES = 1 + 2 * Long.BYTES;
  private static final int COUNTER_BYTES = 1 + 3 * Long.BYTES;

  private StateBytes() {}

  static byte[] ofNewest(Version version) {
    byte[] row = new byte[lengthOfNewest(version)];
    putNewest(ByteBuffer.wrap(row), 0, version);
    return row;
  }

  static int lengthOfNewest(Version version) {
    int age = version.age().equals(KeyAge.UNKNOWN) ? 0 : AGE_BYTES;
    return Long.BYTES + age + length(version.state());
  }

  /** Writes the row to {@code at}, without moving the buffer's position. */
  static void putNewest(ByteBuffer buffer, int at, Version version) {
    int next = at + Long.BYTES;
    buffer.putLong(at, version.order());
    KeyAge age = version.age();
    if (!age.equals(KeyAge.UNKNOWN)) {
      buffer.put(next, AGE).putLong(next + 1, age.createdAt());
      buffer.putLong(next + 1 + Long.BYTES, age.writes());
      next += AGE_BYTES;
    }
    put(buffer, next, version.state());
  }

  private static void put(ByteBuffer buffer, int at, KeyState state) {
    switch (state) {
      case KeyState.Deleted() -> buffer.put(at, DELETED);
      case KeyState.Stored(Value value) -> buffer.put(at, STORED).put(at + 1, value.bytes());
      case KeyState.Counter(long value, Bounds bounds) ->
          buffer
              .put(at, COUNTER)
              .putLong(at + 1, value)
              .putLong(at + 1 + Long.BYTES, bounds.low())
              .putLong(at + 1 + 2 * Long.BYTES, bounds.high());
    }
  }

  private static int length(KeyState state) {
    return switch (state) {
      case KeyState.Deleted() -> 1;
      case KeyState.Stored(Value value) -> 1 + value.length();
      case KeyState.Counter counter -> COUNTER_BYTES;
    };
  }

  static Version newest(byte[] row) {
    return newest(row, 0, row.length);
  }

  /** The version whose row has {@code length} bytes from {@code from} on. */
  static Version newest(byte[] bytes, int from, int length) {
    if (length <= Long.BYTES) {
      throw StorageFailure.unreadable("the newest version of a key", length + " bytes long");
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    long order = buffer.getLong(from);
    int next = from + Long.BYTES;
    if (bytes[next] != AGE || length <= Long.BYTES + AGE_BYTES) {
      return new Version(order, state(bytes, next, from + length));
    }
    KeyAge age = new KeyAge(buffer.getLong(next + 1), buffer.getLong(next + 1 + Long.BYTES));
    return new Version(order, state(bytes, next + AGE_BYTES, from + length), age);
  }

  static long orderOfNewest(byte[] row) {
    return ByteBuffer.wrap(row).getLong(0);
  }

  static KeyState superseded(byte[] row) {
    if (row.length == 0) {
      throw StorageFailure.unreadable("a superseded version of a key", "it is empty");
    }
    return state(row, 0, row.length);
  }

  private static KeyState state(byte[] bytes, int from, int to) {
    byte kind = bytes[from];
    if (kind == STORED) {
      return new KeyState.Stored(Value.wrap(Arrays.copyOfRange(bytes, from + 1, to)));
    }
    if (kind == DELETED && to == from + 1) {
      return KeyState.DELETED;
    }
    if (kind == COUNTER && to == from + COUNTER_BYTES) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes, from + 1, COUNTER_BYTES - 1);
      return new KeyState.Counter(buffer.getLong(), new Bounds(buffer.getLong(), buffer.getLong()));
    }
    throw StorageFailure.unreadable(
        "the state of a key", "kind %d with %d bytes".formatted(kind, to - from));
  }
}
