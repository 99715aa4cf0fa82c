package dev.ordinal.bench.database;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.TestedSystem;
import java.util.EnumSet;
import java.util.Set;

/** A database that is measured as an allocator. */
public abstract class DatabaseSystem implements TestedSystem {
  @Override
  public final Set<BenchRow> workloads() {
    Set<BenchRow> rows = EnumSet.allOf(BenchRow.class);
    rows.removeIf(row -> !row.places() || row.ofOthers() != row);
    return rows;
  }

  @Override
  public final boolean needsWarmUp() {
    return false;
  }

  @Override
  public final String whyNot(BenchRow row) {
    return "its adapter has only the rows of placements";
  }
}
