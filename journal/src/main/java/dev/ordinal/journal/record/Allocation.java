package dev.ordinal.journal.record;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.transaction.Key;
import java.util.List;

/** What a row holds of a pool. The use of a pool is the sum of all its allocations. */
public record Allocation(Key pool, Amounts amounts, Kind kind) {
  /** Their numbers enter digests and files, so their order must not change. */
  public enum Kind {
    ORDINARY,
    /** It counts as used, but the row must wait until that much is free. */
    RESERVATION,
    /** Its pool exists only as long as it does. */
    NAME
  }

  /** An ordinary allocation. */
  public Allocation(Key pool, Amounts amounts) {
    this(pool, amounts, Kind.ORDINARY);
  }

  /** The state of its pool once it is freed. */
  public KeyState freedFrom(ResourcePool held) {
    return switch (kind) {
      case ORDINARY -> new KeyState.Pool(held.free(amounts));
      case RESERVATION -> new KeyState.Pool(held.freeReservation(amounts));
      case NAME -> KeyState.DELETED;
    };
  }

  /** Whether one of {@code allocations} is a reservation. */
  public static boolean anyReserves(List<Allocation> allocations) {
    for (int i = 0; i < allocations.size(); i++) {
      if (allocations.get(i).kind == Kind.RESERVATION) {
        return true;
      }
    }
    return false;
  }

  /** The bytes of the keys and amounts of {@code allocations}. */
  public static int bytesOf(List<Allocation> allocations) {
    int bytes = 0;
    for (int i = 0; i < allocations.size(); i++) {
      bytes += allocations.get(i).pool.length() + allocations.get(i).amounts.text().length;
    }
    return bytes;
  }
}
