package dev.ordinal.journal.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An atomic write batch. Its edits apply in the order in which they were added. */
public final class RowBatch {
  /** RocksDB's largest overhead for a row: its kind, its column family and two lengths. */
  private static final int ROW_BYTES = 12;

  private static final byte[] NOTHING = {};

  private final List<Edit> edits = new ArrayList<>();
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
    edits.add(edit);
    bytes = Math.addExact(bytes, ROW_BYTES + edit.row.length + edit.value.length);
    return this;
  }

  public List<Edit> edits() {
    return Collections.unmodifiableList(edits);
  }

  /** An upper bound for the size of the batch in RocksDB. */
  int bytes() {
    return bytes;
  }
}
