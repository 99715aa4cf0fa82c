package dev.ordinal.journal.store;

import com.carrotsearch.hppc.LongArrayList;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An atomic write batch. Its edits apply in the order in which they were added. A checkpoint has
 * very many small ones, so these are packed: as objects they would lengthen garbage collections.
 */
public final class RowBatch {
  /** RocksDB's largest overhead for a row: its kind, its column family and two lengths. */
  private static final int ROW_BYTES = 12;

  private static final byte[] NOTHING = {};

  private static final int PACKED_BYTES_MAX = 256;
  private static final List<Kind> KINDS = List.of(Kind.values());
  private static final List<StateFamily> FAMILIES = List.of(StateFamily.values());

  /** The entry of a row links to that of its value, whose link holds the kind and the family. */
  private final ByteLog packed = new ByteLog();

  private final List<Edit> large = new ArrayList<>();

  /** By edit, the position of its row in {@link #packed}, or its inverted index in large. */
  private final LongArrayList places = new LongArrayList();

  private int bytes = ROW_BYTES;

  /** What is done to a row. */
  public enum Kind {
    PUT,
    DELETE,
    /** RocksDB's single delete, for a row that is never overwritten. */
    DELETE_ONCE,
    /** Deletes from the edit's row up to, but not including, the row in the edit's value. */
    DELETE_RANGE
  }

  /** One edit. Its arrays must not be modified. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Edit(Kind kind, StateFamily family, byte[] row, byte[] value) {}

  RowBatch put(StateFamily family, byte[] row, byte[] value) {
    return add(new Edit(Kind.PUT, family, row, value));
  }

  RowBatch delete(StateFamily family, byte[] row) {
    return add(new Edit(Kind.DELETE, family, row, NOTHING));
  }

  RowBatch deleteOnce(StateFamily family, byte[] row) {
    return add(new Edit(Kind.DELETE_ONCE, family, row, NOTHING));
  }

  RowBatch deleteRange(StateFamily family, byte[] first, byte[] end) {
    return add(new Edit(Kind.DELETE_RANGE, family, first, end));
  }

  private RowBatch add(Edit edit) {
    if (edit.row.length + edit.value.length <= PACKED_BYTES_MAX) {
      int type = KINDS.indexOf(edit.kind) * FAMILIES.size() + FAMILIES.indexOf(edit.family);
      places.add(Integer.toUnsignedLong(packed.append(packed.append(type, edit.value), edit.row)));
    } else {
      places.add(~large.size());
      large.add(edit);
    }
    bytes = Math.addExact(bytes, ROW_BYTES + edit.row.length + edit.value.length);
    return this;
  }

  public List<Edit> edits() {
    return new AbstractList<>() {
      @Override
      public Edit get(int index) {
        long place = places.get(Objects.checkIndex(index, size()));
        return place < 0 ? large.get((int) ~place) : unpacked((int) place);
      }

      @Override
      public int size() {
        return places.size();
      }
    };
  }

  private Edit unpacked(int row) {
    int value = packed.link(row);
    int type = packed.link(value);
    return new Edit(
        KINDS.get(type / FAMILIES.size()),
        FAMILIES.get(type % FAMILIES.size()),
        packed.content(row),
        packed.content(value));
  }

  boolean isEmpty() {
    return places.isEmpty();
  }

  /** An upper bound for the size of the batch in RocksDB. */
  int bytes() {
    return bytes;
  }
}
