package dev.ordinal.journal.record;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.transaction.Key;
import java.util.List;

/** What a row holds of a pool. The use of a pool is the sum of all its allocations. */
public record Allocation(Key pool, Amounts amounts, Kind kind) {
  public enum Kind {
    ORDINARY(0),
    /** It counts as used, but the row must wait until that much is free. */
    RESERVATION(1),
    /** Its pool exists only as long as it does. */
    NAME(2);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    /** Identifies the kind in digests, in files and in record.proto. It is its position here. */
    public int number() {
      return number;
    }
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
