package dev.ordinal.chaos.system;

import dev.ordinal.chaos.cluster.DiskWrite;
import dev.ordinal.journal.store.RowBatch;
import dev.ordinal.journal.store.StateDatabase;
import dev.ordinal.journal.store.StateFamily;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What RocksDB is to the state, in memory and for one thread. Its process can be killed before any
 * step, and a crash keeps any prefix of the writes since the last flush.
 */
final class SimulatedDatabase implements StateDatabase {
  /** Thrown instead of the step that the process does not live to take. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final DiskWrite step;

    private Killed(DiskWrite step) {
      super("killed before " + step, null, false, false);
      this.step = step;
    }

    DiskWrite step() {
      return step;
    }
  }

  private final Tables durable = new Tables();
  private final Tables present = new Tables();
  private final List<RowBatch> unflushed = new ArrayList<>();
  private long stepsLeft = Long.MAX_VALUE;

  /** The process takes so many more writes, flushes and drops of files. */
  void killAfter(int steps) {
    stepsLeft = steps;
  }

  int unflushedWrites() {
    return unflushed.size();
  }

  /** What a crash leaves that spares the first {@code spared} writes since the last flush. */
  SimulatedDatabase afterCrash(int spared) {
    SimulatedDatabase left = new SimulatedDatabase();
    for (Tables tables : List.of(left.durable, left.present)) {
      durable.families.forEach((family, rows) -> tables.of(family).putAll(rows));
      unflushed.subList(0, spared).forEach(tables::write);
    }
    return left;
  }

  private void take(DiskWrite step) {
    if (stepsLeft-- <= 0) {
      throw new Killed(step);
    }
  }

  @Override
  public void write(RowBatch rows) {
    take(DiskWrite.of(rows));
    present.write(rows);
    unflushed.add(rows);
  }

  @Override
  public void flush() {
    take(DiskWrite.STATE_FLUSH);
    unflushed.forEach(durable::write);
    unflushed.clear();
  }

  @Override
  public void dropFiles(StateFamily family, byte[] first, byte[] last) {
    take(DiskWrite.STATE_COLLECT);
    Map<byte[], byte[]> inFiles = durable.of(family).subMap(first, true, last, true);
    inFiles.keySet().forEach(present.of(family)::remove);
    inFiles.clear();
  }

  @Override
  public byte @Nullable [] get(StateFamily family, byte[] row) {
    return present.of(family).get(row);
  }

  @Override
  public Cursor cursor(StateFamily family, byte @Nullable [] end) {
    return new Place(present.of(family), end);
  }

  @Override
  public long nativeBytes() {
    return 0;
  }

  @Override
  public void close() {}

  private static final class Tables {
    private final Map<StateFamily, NavigableMap<byte[], byte[]>> families =
        new EnumMap<>(StateFamily.class);

    NavigableMap<byte[], byte[]> of(StateFamily family) {
      return families.computeIfAbsent(family, _ -> new TreeMap<>(Arrays::compareUnsigned));
    }

    void write(RowBatch batch) {
      for (RowBatch.Edit edit : batch.edits()) {
        NavigableMap<byte[], byte[]> rows = of(edit.family());
        switch (edit.kind()) {
          case PUT -> rows.put(edit.row(), edit.value());
          case DELETE, DELETE_ONCE -> rows.remove(edit.row());
          case DELETE_RANGE -> rows.subMap(edit.row(), edit.value()).clear();
        }
      }
    }
  }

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
