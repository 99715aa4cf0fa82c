package dev.ordinal.journal.store;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory database for single-threaded simulation. Nothing is durable, and nothing may be
 * written while a cursor is open.
 */
public final class MemoryDatabase implements StateDatabase {
  private final Map<StateFamily, NavigableMap<byte[], byte[]>> families =
      new EnumMap<>(StateFamily.class);

  /** Returns an independent copy. */
  public MemoryDatabase copy() {
    MemoryDatabase copy = new MemoryDatabase();
    families.forEach((family, rows) -> copy.rows(family).putAll(rows));
    return copy;
  }

  private NavigableMap<byte[], byte[]> rows(StateFamily family) {
    return families.computeIfAbsent(family, _ -> new TreeMap<>(Arrays::compareUnsigned));
  }

  @Override
  public byte @Nullable [] get(StateFamily family, byte[] row) {
    return rows(family).get(row);
  }

  @Override
  public Cursor cursor(StateFamily family, byte @Nullable [] end) {
    return new Place(rows(family), end);
  }

  @Override
  public void write(RowBatch batch) {
    for (RowBatch.Edit edit : batch.edits()) {
      NavigableMap<byte[], byte[]> rows = rows(edit.family());
      switch (edit.kind()) {
        case PUT -> rows.put(edit.row(), edit.value());
        case DELETE, DELETE_ONCE -> rows.remove(edit.row());
        case DELETE_RANGE -> rows.subMap(edit.row(), edit.value()).clear();
      }
    }
  }

  @Override
  public void dropFiles(StateFamily family, byte[] first, byte[] last) {
    rows(family).subMap(first, true, last, true).clear();
  }

  @Override
  public void flush() {}

  @Override
  public long nativeBytes() {
    return 0;
  }

  @Override
  public void close() {}

  private static final class Place implements Cursor {
    private final NavigableMap<byte[], byte[]> rows;
    private Map.@Nullable Entry<byte[], byte[]> here;

    Place(NavigableMap<byte[], byte[]> all, byte @Nullable [] end) {
      rows = end == null ? all : all.headMap(end, false);
    }

    private boolean moveTo(Map.@Nullable Entry<byte[], byte[]> entry) {
      here = entry;
      return entry != null;
    }

    @Override
    public boolean seek(byte[] row) {
      return moveTo(rows.ceilingEntry(row));
    }

    @Override
    public boolean seekBack(byte[] row) {
      return moveTo(rows.floorEntry(row));
    }

    @Override
    public boolean next() {
      return moveTo(rows.higherEntry(row()));
    }

    @Override
    public byte[] row() {
      return Objects.requireNonNull(here).getKey();
    }

    @Override
    public byte[] value() {
      return Objects.requireNonNull(here).getValue();
    }

    @Override
    public void close() {}
  }
}
