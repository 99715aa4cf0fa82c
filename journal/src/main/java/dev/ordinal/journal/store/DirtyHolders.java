package dev.ordinal.journal.store;

import com.carrotsearch.hppc.IntArrayList;
import com.carrotsearch.hppc.IntIntHashMap;
import com.carrotsearch.hppc.IntObjectHashMap;
import dev.ordinal.journal.keys.KeyIndex;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.transaction.Key;
import java.util.List;

/**
 * For each pool, the {@link DirtyKeys} that may hold it. Readers check each against its row, so
 * this can be cheap for placements: freeing removes nothing, and a pool is known only by its seeded
 * hash. The keys of a pool are sorted when somebody asks for them. Not thread-safe.
 */
final class DirtyHolders {
  /** The heap of a pool and of an entry, once they are sorted. */
  private static final int POOL_BYTES = 96;

  private static final int ENTRY_BYTES = 16;

  /** Pairs: the position of a key in the log, and the end of its pool's previous pair, or 0. */
  private final IntArrayList entries = new IntArrayList();

  /** By pool, the end of its last pair that {@link #sorted} lacks, or 0. */
  private final IntIntHashMap lastUnsorted = new IntIntHashMap();

  private final IntObjectHashMap<SortedRuns> sorted = new IntObjectHashMap<>();
  private final SortedRuns none;

  DirtyHolders(ByteLog log) {
    this.none = new SortedRuns(log);
  }

  void add(int keyPosition, List<Allocation> allocations) {
    for (int i = 0; i < allocations.size(); i++) {
      int previous = lastUnsorted.put(KeyIndex.hash(allocations.get(i).pool()), entries.size() + 2);
      entries.add(keyPosition, previous);
    }
  }

  SortedRuns of(Key pool) {
    int hash = KeyIndex.hash(pool);
    if (!lastUnsorted.containsKey(hash)) {
      return none;
    }
    IntArrayList added = new IntArrayList();
    for (int end = lastUnsorted.put(hash, 0); end != 0; end = entries.get(end - 1)) {
      added.add(entries.get(end - 2));
    }
    SortedRuns all = sorted.getOrDefault(hash, none).with(added.toArray());
    sorted.put(hash, all);
    return all;
  }

  /** The estimated heap size. */
  long bytes() {
    return (long) POOL_BYTES * lastUnsorted.size() + (long) ENTRY_BYTES * entries.size() / 2;
  }
}
