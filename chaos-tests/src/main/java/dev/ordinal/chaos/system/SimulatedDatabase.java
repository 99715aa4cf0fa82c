package dev.ordinal.chaos.system;

import dev.ordinal.chaos.cluster.DiskWrite;
import dev.ordinal.journal.store.MemoryDatabase;
import dev.ordinal.journal.store.RowBatch;
import dev.ordinal.journal.store.StateDatabase;
import dev.ordinal.journal.store.StateFamily;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What RocksDB is to the state, in memory and for one thread. Its process can be killed before any
 * step, and a crash keeps any prefix of the writes since the last flush.
 */
final class SimulatedDatabase implements StateDatabase {
  /** Thrown instead of the step that the process does not live to take. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Killed() {
      super("killed", null, false, false);
    }
  }

  private final MemoryDatabase durable;
  private final MemoryDatabase present;
  private final List<RowBatch> unflushed = new ArrayList<>();
  private @Nullable DiskWrite fatal;
  private int fatalLeft;

  SimulatedDatabase(MemoryDatabase durable) {
    this.durable = durable;
    this.present = durable.copy();
  }

  /** The process takes {@code spared} more steps of this kind, and dies before the next. */
  void killBefore(DiskWrite step, int spared) {
    fatal = step;
    fatalLeft = spared;
  }

  int unflushedWrites() {
    return unflushed.size();
  }

  /** What a crash leaves that spares the first {@code spared} writes since the last flush. */
  SimulatedDatabase afterCrash(int spared) {
    MemoryDatabase left = durable.copy();
    unflushed.subList(0, spared).forEach(left::write);
    return new SimulatedDatabase(left);
  }

  private void take(DiskWrite step) {
    if (step == fatal && fatalLeft-- <= 0) {
      throw new Killed();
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
    durable.dropFiles(family, first, last);
    present.dropFiles(family, first, last);
  }

  @Override
  public byte @Nullable [] get(StateFamily family, byte[] row) {
    return present.get(family, row);
  }

  @Override
  public Cursor cursor(StateFamily family, byte @Nullable [] end) {
    return present.cursor(family, end);
  }

  @Override
  public long nativeBytes() {
    return 0;
  }

  @Override
  public void close() {}
}
