package dev.ordinal.journal.store;

import dev.ordinal.journal.keys.KeyIndex;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The newest versions of keys that were written or looked up, for the one thread that writes: it
 * looks up a key to judge a transaction, needs the same version again to keep it as superseded, and
 * often meets the key again soon. Each is the newest there is, since nobody else writes.
 *
 * <p>Versions lie as rows in segments that are used again, so that what comes and goes with each
 * commit leaves little garbage. A version that fits takes the place of the one before. When the
 * room is used up, the oldest segment goes with all that lies in it.
 *
 * <pre>
 *   entry    BE32 length of the key, BE32 room for a row, BE32 length of the row; key; row
 * </pre>
 */
final class ApplyCache {
  /** What is remembered of a key that has no version. */
  private static final Version NONE = new Version(0, KeyState.DELETED);

  private static final int SEGMENTS_MIN = 64;
  private static final int OFFSET_BITS = 18;
  private static final int SEGMENT_BYTES_MAX = 1 << OFFSET_BITS;

  /** Of the versions that are at hand as they are: one is mostly asked for again at once. */
  private static final int AT_HAND_BITS = 7;

  private static final int AT_HAND_BYTES_MAX = 1 << 10;

  private static final int ROOM_AT = Integer.BYTES;
  private static final int LENGTH_AT = 2 * Integer.BYTES;
  private static final int KEY_AT = 3 * Integer.BYTES;

  private final long bytesMax;
  private final int segmentBytes;

  /** By their number, modulo the length. */
  private final @Nullable Segment[] segments;

  private static final class Segment {
    private final byte[] bytes;

    /** Over the bytes; its position is where the next entry begins. */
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

  /** By the hash of their keys. */
  private final @Nullable AtHand[] atHand = new AtHand[1 << AT_HAND_BITS];

  private record AtHand(Key key, Version version) {}

  private long oldest = 1;
  private long newest;

  /** Of all segments. */
  private long bytes;

  private final KeyIndex places =
      new KeyIndex() {
        @Override
        protected boolean isOf(long place, byte[] key, int from, int length) {
          Segment segment = segment(place);
          int start = entry(place) + KEY_AT;
          return segment.keyBytes(entry(place)) == length
              && Arrays.equals(segment.bytes, start, start + length, key, from, from + length);
        }
      };

  ApplyCache(long bytesMax) {
    this.bytesMax = bytesMax;
    this.segmentBytes = Math.clamp(bytesMax / SEGMENTS_MIN, 1, SEGMENT_BYTES_MAX);
    this.segments = new Segment[(int) (bytesMax / segmentBytes) + 1];
  }

  private Segment segment(long place) {
    Segment segment = segments[(int) ((place >>> OFFSET_BITS) % segments.length)];
    if (segment == null) {
      throw new IllegalStateException("nothing lies at " + place);
    }
    return segment;
  }

  /** Where the entry begins in its segment. */
  private static int entry(long place) {
    return (int) place & (SEGMENT_BYTES_MAX - 1);
  }

  /**
   * What is newest of {@code key}: a deletion, or a version of order ID 0, if it does not exist.
   * Null: it has to be looked up.
   */
  @Nullable Version find(Key key) {
    AtHand last = atHand[slot(key)];
    if (last != null && last.key.equals(key)) {
      return last.version;
    }
    long place = places.find(key);
    if (place == 0) {
      return null;
    }
    Segment segment = segment(place);
    int row = entry(place) + KEY_AT + key.length();
    int rowBytes = segment.rowBytes(entry(place));
    Version version = StateBytes.newest(segment.bytes, row, rowBytes);
    keepAtHand(key, version, rowBytes);
    return version;
  }

  private void keepAtHand(Key key, Version version, int rowBytes) {
    atHand[slot(key)] = rowBytes <= AT_HAND_BYTES_MAX ? new AtHand(key, version) : null;
  }

  private static int slot(Key key) {
    int spread = key.hashCode() * 0x9E3779B9;
    return spread >>> (Integer.SIZE - AT_HAND_BITS);
  }

  /** Notes what was looked up; null: nothing was there. Answers what {@link #find} will. */
  Version found(Key key, @Nullable Version version) {
    Version remembered = version == null ? NONE : version;
    put(key, remembered);
    return remembered;
  }

  void put(Key key, Version version) {
    int rowBytes = StateBytes.lengthOfNewest(version);
    keepAtHand(key, version, rowBytes);
    long place = places.find(key);
    if (place == 0 || segment(place).room(entry(place)) < rowBytes) {
      int entryBytes = KEY_AT + key.length() + rowBytes;
      if (entryBytes > bytesMax) {
        places.remove(key.bytes(), 0, key.length(), place);
        return;
      }
      place = add(key, rowBytes, entryBytes);
    }
    ByteBuffer segment = segment(place).buffer;
    segment.putInt(entry(place) + LENGTH_AT, rowBytes);
    StateBytes.putNewest(segment, entry(place) + KEY_AT + key.length(), version);
  }

  /** Makes an entry for {@code key}, with room for a row; answers its place. */
  private long add(Key key, int rowBytes, int entryBytes) {
    if (newest < oldest || segment(newest << OFFSET_BITS).buffer.remaining() < entryBytes) {
      open(Math.max(entryBytes, segmentBytes));
    }
    ByteBuffer segment = segment(newest << OFFSET_BITS).buffer;
    long place = newest << OFFSET_BITS | segment.position();
    segment.putInt(key.length()).putInt(rowBytes).putInt(rowBytes).put(key.bytes());
    segment.position(segment.position() + rowBytes);
    places.put(key, place);
    return place;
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
      places.remove(segment.bytes, entry + KEY_AT, keyBytes, first | entry);
      entry += KEY_AT + keyBytes + segment.room(entry);
    }
    oldest++;
    bytes -= segment.bytes.length;
    return segment;
  }
}
