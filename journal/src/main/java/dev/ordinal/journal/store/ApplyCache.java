package dev.ordinal.journal.store;

import dev.ordinal.journal.keys.KeyIndex;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A write-through cache of the newest versions, for the apply thread only. That thread reads a key
 * to validate a transaction, reads it again to supersede it, and often meets it again soon. Entries
 * are never stale, because no other thread writes.
 *
 * <p>Versions are stored encoded in reusable segments, so that commits create little garbage. A new
 * version overwrites the old one if it fits. When the cache is full, the oldest segment is evicted
 * (FIFO).
 *
 * <pre>
 *   entry    BE32 length of the key, BE32 room for a row, BE32 length of the row; key; row
 * </pre>
 */
final class ApplyCache {
  /** The negative entry, for a key that has no version. */
  private static final Version NONE = new Version(0, KeyState.DELETED);

  private static final int SEGMENTS_MIN = 64;
  private static final int OFFSET_BITS = 18;
  private static final int SEGMENT_BYTES_MAX = 1 << OFFSET_BITS;

  /** Sizes the cache of decoded versions. A version is usually needed again at once. */
  private static final int DECODED_BITS = 7;

  private static final int DECODED_BYTES_MAX = 1 << 10;

  private static final int ROOM_AT = Integer.BYTES;
  private static final int LENGTH_AT = 2 * Integer.BYTES;
  private static final int KEY_AT = 3 * Integer.BYTES;

  private final long bytesMax;
  private final int segmentBytes;

  /** A ring, indexed by segment number. */
  private final @Nullable Segment[] segments;

  private static final class Segment {
    private final byte[] bytes;

    /** Wraps the bytes. Its position is where the next entry begins. */
    private final ByteBuffer buffer;

    private Segment(int capacity) {
      bytes = new byte[capacity];
      buffer = ByteBuffer.wrap(bytes);
    }

    private int keyBytes(int entry) {
      return buffer.getInt(entry);
    }

    private int room(int entry) {
      return buffer.getInt(entry + ROOM_AT);
    }

    private int rowBytes(int entry) {
      return buffer.getInt(entry + LENGTH_AT);
    }
  }

  /** A direct-mapped cache in front of the segments, which saves decoding. */
  private final @Nullable Decoded[] decoded = new Decoded[1 << DECODED_BITS];

  private record Decoded(Key key, Version version) {}

  private long oldest = 1;
  private long newest;

  /** The size of all segments. */
  private long bytes;

  private final KeyIndex positions =
      new KeyIndex() {
        @Override
        protected boolean matches(long position, byte[] key, int from, int length) {
          Segment segment = segment(position);
          int start = entry(position) + KEY_AT;
          return segment.keyBytes(entry(position)) == length
              && Arrays.equals(segment.bytes, start, start + length, key, from, from + length);
        }
      };

  ApplyCache(long bytesMax) {
    this.bytesMax = bytesMax;
    this.segmentBytes = Math.clamp(bytesMax / SEGMENTS_MIN, 1, SEGMENT_BYTES_MAX);
    this.segments = new Segment[(int) (bytesMax / segmentBytes) + 1];
  }

  private Segment segment(long position) {
    Segment segment = segments[(int) ((position >>> OFFSET_BITS) % segments.length)];
    if (segment == null) {
      throw new IllegalStateException("no cache segment at position " + position);
    }
    return segment;
  }

  /** Where the entry begins in its segment. */
  private static int entry(long position) {
    return (int) position & (SEGMENT_BYTES_MAX - 1);
  }

  /**
   * Returns the newest version of {@code key}, or null on a cache miss. For a missing key that is a
   * tombstone, or a version with order ID 0.
   */
  @Nullable Version find(Key key) {
    Decoded last = decoded[slot(key)];
    if (last != null && last.key.equals(key)) {
      return last.version;
    }
    long position = positions.find(key);
    if (position == 0) {
      return null;
    }
    Segment segment = segment(position);
    int row = entry(position) + KEY_AT + key.length();
    int rowBytes = segment.rowBytes(entry(position));
    Version version = StateBytes.newest(segment.bytes, row, rowBytes);
    keepDecoded(key, version, rowBytes);
    return version;
  }

  private void keepDecoded(Key key, Version version, int rowBytes) {
    decoded[slot(key)] = rowBytes <= DECODED_BYTES_MAX ? new Decoded(key, version) : null;
  }

  private static int slot(Key key) {
    int spread = key.hashCode() * 0x9E3779B9;
    return spread >>> (Integer.SIZE - DECODED_BITS);
  }

  /** Caches the result of a lookup, where null means "none". Returns what {@link #find} will. */
  Version found(Key key, @Nullable Version version) {
    Version remembered = version == null ? NONE : version;
    put(key, remembered);
    return remembered;
  }

  void put(Key key, Version version) {
    int rowBytes = StateBytes.lengthOfNewest(version);
    keepDecoded(key, version, rowBytes);
    long position = positions.find(key);
    if (position == 0 || segment(position).room(entry(position)) < rowBytes) {
      int entryBytes = KEY_AT + key.length() + rowBytes;
      if (entryBytes > bytesMax) {
        positions.remove(key.bytes(), 0, key.length(), position);
        return;
      }
      position = add(key, rowBytes, entryBytes);
    }
    ByteBuffer segment = segment(position).buffer;
    segment.putInt(entry(position) + LENGTH_AT, rowBytes);
    StateBytes.putNewest(segment, entry(position) + KEY_AT + key.length(), version);
  }

  /** Appends an entry for {@code key} with space for a row, and returns its position. */
  private long add(Key key, int rowBytes, int entryBytes) {
    if (newest < oldest || segment(newest << OFFSET_BITS).buffer.remaining() < entryBytes) {
      open(Math.max(entryBytes, segmentBytes));
    }
    ByteBuffer segment = segment(newest << OFFSET_BITS).buffer;
    long position = newest << OFFSET_BITS | segment.position();
    segment.putInt(key.length()).putInt(rowBytes).putInt(rowBytes).put(key.bytes());
    segment.position(segment.position() + rowBytes);
    positions.put(key, position);
    return position;
  }

  private void open(int capacity) {
    Segment segment = null;
    while (bytes + capacity > bytesMax) {
      segment = dropOldest();
    }
    if (segment == null || segment.bytes.length != capacity) {
      segment = new Segment(capacity);
    }
    segment.buffer.clear();
    newest++;
    segments[(int) (newest % segments.length)] = segment;
    bytes += capacity;
  }

  private Segment dropOldest() {
    long first = oldest << OFFSET_BITS;
    Segment segment = segment(first);
    int entry = 0;
    while (entry < segment.buffer.position()) {
      int keyBytes = segment.keyBytes(entry);
      positions.remove(segment.bytes, entry + KEY_AT, keyBytes, first | entry);
      entry += KEY_AT + keyBytes + segment.room(entry);
    }
    oldest++;
    bytes -= segment.bytes.length;
    return segment;
  }
}
