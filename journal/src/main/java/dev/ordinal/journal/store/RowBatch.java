package dev.ordinal.journal.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Changes of rows that are written at once, in the order in which they were added. */
public final class RowBatch {
  /** What RocksDB adds to a row at most: its kind, its family and two lengths. */
  private static final int ROW_BYTES = 12;

  private static final byte[] NOTHING = {};

  private final List<Edit> edits = new ArrayList<>();
  private int bytes = ROW_BYTES;

  /** What is done to a row. */
  public enum Kind {
    PUT,
    DELETE,
    /** Of a row that is put once and deleted once in its life. */
    DELETE_ONCE,
    /** Of all rows from this one up to, but not including, the one that the value names. */
    DELETE_RANGE
  }

  /** One change. Nobody changes its arrays. */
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

  /** What a batch with these rows takes at most. */
  int bytes() {
    return bytes;
  }
}
