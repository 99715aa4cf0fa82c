package dev.ordinal.journal.record;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Key;
import java.util.List;

/** What a row holds of a pool. The use of a pool is the sum of all its allocations. */
public record Allocation(Key pool, Amounts amounts) {
  /** The bytes of the keys and amounts of {@code allocations}. */
  public static int bytesOf(List<Allocation> allocations) {
    int bytes = 0;
    for (int i = 0; i < allocations.size(); i++) {
      bytes += allocations.get(i).pool.length() + allocations.get(i).amounts.text().length;
    }
    return bytes;
  }
}
