package dev.ordinal.journal.store;

import dev.ordinal.journal.keys.KeyIndex;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One lock's part of the {@link ValueCache}. Values are copied into reusable segments, so that they
 * create no garbage. A new value overwrites the old one of its key if it fits. When the ring is
 * full, the oldest segment is evicted (FIFO).
 *
 * <pre>
 *   entry    BE32 length of the key, BE32 space for a value, BE32 length of the value,
 *            BE64 order ID; key; value
 * </pre>
 */
final class ValueRing {
  private static final int SEGMENTS_MIN = 32;
  private static final int OFFSET_BITS = 18;
  private static final int SEGMENT_BYTES_MAX = 1 << OFFSET_BITS;

  private static final int ROOM_AT = Integer.BYTES;
  private static final int LENGTH_AT = 2 * Integer.BYTES;
  private static final int ORDER_AT = 3 * Integer.BYTES;
  private static final int KEY_AT = ORDER_AT + Long.BYTES;

  private final long bytesMax;
  private final int segmentBytes;

  /** A ring, indexed by segment number. A segment's position is where its next entry begins. */
  private final @Nullable ByteBuffer[] segments;

  private long oldest = 1;
  private long newest;

  /** The size of all segments. */
  private long bytes;

  private final KeyIndex positions =
      new KeyIndex() {
        @Override
        protected boolean matches(long position, byte[] key, int from, int length) {
          ByteBuffer segment = segment(position);
          int start = entry(position) + KEY_AT;
          return segment.getInt(entry(position)) == length
              && Arrays.equals(array(segment), start, start + length, key, from, from + length);
        }
      };

  ValueRing(long bytesMax) {
    this.bytesMax = bytesMax;
    this.segmentBytes = Math.clamp(bytesMax / SEGMENTS_MIN, 1, SEGMENT_BYTES_MAX);
    this.segments = new ByteBuffer[(int) (bytesMax / segmentBytes) + 1];
  }

  @SuppressWarnings("ByteBufferBackingArray") // A segment is a whole array.
  private static byte[] array(ByteBuffer segment) {
    return segment.array();
  }

  private ByteBuffer segment(long position) {
    ByteBuffer segment = segments[slot(position >>> OFFSET_BITS)];
    if (segment == null) {
      throw new IllegalStateException("no cache segment at position " + position);
    }
    return segment;
  }

  private int slot(long segment) {
    return (int) (segment % segments.length);
  }

  /** Where the entry begins in its segment. */
  private static int entry(long position) {
    return (int) position & (SEGMENT_BYTES_MAX - 1);
  }

  private long order(long position) {
    return segment(position).getLong(entry(position) + ORDER_AT);
  }

  synchronized @Nullable Value find(Key key, long order) {
    long position = positions.find(key);
    if (position == 0 || order(position) != order) {
      return null;
    }
    ByteBuffer segment = segment(position);
    int from = entry(position) + KEY_AT + key.length();
    int length = segment.getInt(entry(position) + LENGTH_AT);
    return Value.wrap(Arrays.copyOfRange(array(segment), from, from + length));
  }

  /** Keeps a newer value of {@code key}. With {@code adds}, it may also be the first. */
  synchronized void put(Key key, long order, Value value, boolean adds) {
    long position = positions.find(key);
    if (position == 0 ? !adds : order(position) >= order) {
      return;
    }
    if (position == 0 || segment(position).getInt(entry(position) + ROOM_AT) < value.length()) {
      int entryBytes = KEY_AT + key.length() + value.length();
      if (entryBytes > bytesMax) {
        return;
      }
      position = append(key, value.length(), entryBytes);
    }
    int entry = entry(position);
    segment(position)
        .putInt(entry + LENGTH_AT, value.length())
        .putLong(entry + ORDER_AT, order)
        .put(entry + KEY_AT + key.length(), value.bytes());
  }

  /** Appends an entry for {@code key} with space for a value, and returns its position. */
  private long append(Key key, int room, int entryBytes) {
    if (newest < oldest || segment(newest << OFFSET_BITS).remaining() < entryBytes) {
      open(Math.max(entryBytes, segmentBytes));
    }
    ByteBuffer segment = segment(newest << OFFSET_BITS);
    int entry = segment.position();
    segment.putInt(key.length()).putInt(room).put(entry + KEY_AT, key.bytes());
    segment.position(entry + entryBytes);
    long position = newest << OFFSET_BITS | entry;
    positions.put(key, position);
    return position;
  }

  private void open(int capacity) {
    ByteBuffer segment = null;
    while (bytes + capacity > bytesMax) {
      segment = dropOldest();
    }
    if (segment == null || segment.capacity() != capacity) {
      segment = ByteBuffer.allocate(capacity);
    }
    segments[slot(++newest)] = segment.clear();
    bytes += capacity;
  }

  private ByteBuffer dropOldest() {
    long first = oldest << OFFSET_BITS;
    ByteBuffer segment = segment(first);
    int entry = 0;
    while (entry < segment.position()) {
      int keyBytes = segment.getInt(entry);
      positions.remove(array(segment), entry + KEY_AT, keyBytes, first | entry);
      entry += KEY_AT + keyBytes + segment.getInt(entry + ROOM_AT);
    }
    segments[slot(oldest++)] = null;
    bytes -= segment.capacity();
    return segment;
  }
}
