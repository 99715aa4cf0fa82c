package dev.ordinal.journal.store;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A database in memory that records what is read, and can show what any crash would leave. */
final class RecordingDatabase implements StateDatabase {
  private final MemoryDatabase rows = new MemoryDatabase();
  private final List<RowBatch> writes = new ArrayList<>();
  private final List<Drop> drops = new ArrayList<>();
  private final Set<StateFamily> read = EnumSet.noneOf(StateFamily.class);
  private int flushed;
  private int lookups;

  /** Dropping files is durable at once, so it meets every crash that keeps the flushed writes. */
  private record Drop(int flushed, Consumer<MemoryDatabase> action) {}

  List<RowBatch> writes() {
    return writes;
  }

  /** What is left if a crash keeps only the first {@code kept} writes. */
  MemoryDatabase afterCrash(int kept) {
    MemoryDatabase left = new MemoryDatabase();
    writes.subList(0, kept).forEach(left::write);
    drops.stream().filter(drop -> drop.flushed <= kept).forEach(drop -> drop.action.accept(left));
    return left;
  }

  /** The families that were read since the last call. */
  Set<StateFamily> takeRead() {
    Set<StateFamily> taken = Set.copyOf(read);
    read.clear();
    return taken;
  }

  /** The number of point lookups so far. */
  int lookups() {
    return lookups;
  }

  @Override
  public byte @Nullable [] get(StateFamily family, byte[] row) {
    lookups++;
    read.add(family);
    return rows.get(family, row);
  }

  @Override
  public Cursor cursor(StateFamily family, byte @Nullable [] end) {
    read.add(family);
    return rows.cursor(family, end);
  }

  @Override
  public void write(RowBatch batch) {
    writes.add(batch);
    rows.write(batch);
  }

  @Override
  public void dropFiles(StateFamily family, byte[] first, byte[] last) {
    drops.add(new Drop(flushed, database -> database.dropFiles(family, first, last)));
    rows.dropFiles(family, first, last);
  }

  @Override
  public void flush() {
    flushed = writes.size();
  }

  @Override
  public long nativeBytes() {
    return 0;
  }

  @Override
  public void close() {}
}
