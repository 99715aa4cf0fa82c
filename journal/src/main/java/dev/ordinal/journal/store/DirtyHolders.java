package dev.ordinal.journal.store;

import com.carrotsearch.hppc.IntArrayList;
import dev.ordinal.journal.keys.KeyNumbers;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.List;

/**
 * For each pool, the {@link DirtyKeys} that have held it since the last checkpoint. A placement
 * only appends a number, and freeing does nothing. So a key may be listed twice, or hold the pool
 * no longer. The keys of a pool are sorted when somebody asks for them. Not thread-safe.
 */
final class DirtyHolders {
  /** The heap of a pool without its key, and of an entry in a list that has just grown. */
  private static final int POOL_BYTES = 160;

  private static final int ENTRY_BYTES = 2 * Integer.BYTES;

  private final SortedRuns none;
  private final KeyNumbers pools = new KeyNumbers(0);

  /** Both by the numbers of the pools. They hold the positions of keys in the log. */
  private final List<IntArrayList> unsorted = new ArrayList<>();

  private final List<SortedRuns> sorted = new ArrayList<>();
  private long bytes;

  DirtyHolders(ByteLog log) {
    this.none = new SortedRuns(log);
  }

  void add(int keyPosition, List<Allocation> allocations) {
    for (int i = 0; i < allocations.size(); i++) {
      Key pool = allocations.get(i).pool();
      int number = pools.add(pool);
      if (number == unsorted.size()) {
        unsorted.add(new IntArrayList());
        sorted.add(none);
        bytes += POOL_BYTES + pool.length();
      }
      unsorted.get(number).add(keyPosition);
      bytes += ENTRY_BYTES;
    }
  }

  SortedRuns of(Key pool) {
    int number = pools.find(pool);
    if (number < 0) {
      return none;
    }
    sorted.set(number, sorted.get(number).with(unsorted.get(number).toArray()));
    unsorted.get(number).release();
    return sorted.get(number);
  }

  /** The estimated heap size. */
  long bytes() {
    return bytes;
  }
}
