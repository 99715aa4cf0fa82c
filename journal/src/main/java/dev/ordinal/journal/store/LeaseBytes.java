package dev.ordinal.journal.store;

import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Ownership;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The row format of leases. The header of a lease is followed by its attached keys and claims.
 *
 * <pre>
 *   header     BE64 lease            BE64 ttl, deadline; from format 7 the owner, if there is one
 *   attached   BE64 lease, key       nothing
 *   claimed    BE64 lease, counter   BE64 amount
 * </pre>
 */
final class LeaseBytes {
  static final byte[] ATTACHED = {};

  private LeaseBytes() {}

  /** The leases with a number from {@code start} up to but not including {@code end}. */
  static List<LeaseImage> images(StateDatabase database, byte[] start, byte @Nullable [] end) {
    Reader rows = new Reader();
    database.scan(StateFamily.LEASE, start, end, rows::add);
    return rows.images();
  }

  /** One lease with its keys and claims in {@code ranges}. {@code rows} only moves forward. */
  static LeaseImage image(
      long lease, byte[] header, List<KeyRange> ranges, StateDatabase.Cursor rows) {
    Reader reader = new Reader();
    byte[] row = headerRow(lease);
    boolean _ = reader.add(row, header);
    for (KeyRange range : ranges) {
      // The row of the empty key would be the header.
      byte[] start =
          keyRow(lease, range.start().length() == 0 ? Key.EMPTY.successor() : range.start());
      if (row != null && Arrays.compareUnsigned(row, start) < 0) {
        row = rows.seek(start) ? rows.row() : null;
      }
      while (row != null && range.contains(keyOf(row))) {
        boolean _ = reader.add(row, rows.value());
        row = rows.next() ? rows.row() : null;
      }
    }
    return reader.images().getFirst();
  }

  /** Where the cursor for {@link #image} must end; null: with the last row. */
  static byte @Nullable [] endRow(long lease, List<KeyRange> ranges) {
    Key end = ranges.isEmpty() ? Key.EMPTY : ranges.getLast().end();
    if (end != null) {
      return keyRow(lease, end);
    }
    return lease == -1 ? null : headerRow(lease + 1);
  }

  private static Key keyOf(byte[] row) {
    return Key.wrap(Arrays.copyOfRange(row, Long.BYTES, row.length));
  }

  static byte[] headerRow(long lease) {
    return ByteBuffer.allocate(Long.BYTES).putLong(lease).array();
  }

  static byte[] keyRow(long lease, Key key) {
    return ByteBuffer.allocate(Long.BYTES + key.length()).putLong(lease).put(key.bytes()).array();
  }

  static byte[] encode(LeaseHeader header) {
    boolean isOwned = header.owner() != Ownership.NOBODY;
    ByteBuffer row = ByteBuffer.allocate((isOwned ? 3 : 2) * Long.BYTES);
    row.putLong(header.ttlMillis()).putLong(header.deadlineMillis());
    return (isOwned ? row.putLong(header.owner()) : row).array();
  }

  static byte[] encode(long amount) {
    return ByteBuffer.allocate(Long.BYTES).putLong(amount).array();
  }

  /** Assembles leases from the rows that {@link #add} receives in order. */
  private static final class Reader {
    private final List<LeaseImage> images = new ArrayList<>();
    private final List<Key> keys = new ArrayList<>();
    private final NavigableMap<Key, Long> claims = new TreeMap<>();
    private LeaseHeader header = new LeaseHeader(0, 0, 0);

    /** Always returns true, so that the scan continues. */
    boolean add(byte[] row, byte[] value) {
      if (row.length > Long.BYTES) {
        attach(keyOf(row), value);
      } else if (value.length != 2 * Long.BYTES && value.length != 3 * Long.BYTES) {
        throw StorageFailure.unreadable("a lease's header", value.length + " bytes long");
      } else {
        finish();
        ByteBuffer buffer = ByteBuffer.wrap(value);
        header =
            new LeaseHeader(
                ByteBuffer.wrap(row).getLong(),
                buffer.getLong(),
                buffer.getLong(),
                buffer.hasRemaining() ? buffer.getLong() : Ownership.NOBODY);
      }
      return true;
    }

    private void attach(Key key, byte[] value) {
      if (value.length == ATTACHED.length) {
        keys.add(key);
      } else if (value.length == Long.BYTES) {
        claims.put(key, ByteBuffer.wrap(value).getLong());
      } else {
        throw StorageFailure.unreadable("a lease's claim", value.length + " bytes long");
      }
    }

    private void finish() {
      if (header.id() != 0) {
        images.add(new LeaseImage(header, keys, claims));
      }
      keys.clear();
      claims.clear();
    }

    /** Ascending by ID as a signed number, which is not the order of the rows. */
    List<LeaseImage> images() {
      finish();
      images.sort(Comparator.comparingLong(image -> image.header().id()));
      return images;
    }
  }
}
