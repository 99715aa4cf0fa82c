package dev.ordinal.journal.transaction;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolLabels;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One write. Unless it is {@code blind}, it is refused if another transaction wrote the same key
 * after the snapshot.
 */
public sealed interface Operation extends Step {
  /** The key that is written; for a range, its start. */
  Key key();

  /** What replaces the allocations of its row; null if it does not allocate. */
  default @Nullable List<Demand> demands() {
    return null;
  }

  /** The names that it may take, and so create. */
  default List<Key> exclusiveNames() {
    List<Demand> demands = demands();
    List<Key> names = List.of();
    for (int i = 0; demands != null && i < demands.size(); i++) {
      if (demands.get(i).kind() == Demand.Kind.EXCLUSIVE) {
        names = Stream.concat(names.stream(), demands.get(i).pools().stream()).toList();
      }
    }
    return names;
  }

  /**
   * Refused on a counter and on a pool: delete it first.
   *
   * @param demands replace the allocations of the key; null keeps them. Pools never conflict
   */
  record Put(Key key, Value value, boolean blind, Tenure tenure, @Nullable List<Demand> demands)
      implements Operation {
    public Put {
      demands = demands == null ? null : List.copyOf(demands);
    }

    /** Keeps the allocations. */
    public Put(Key key, Value value, boolean blind, Tenure tenure) {
      this(key, value, blind, tenure, null);
    }

    /** Stays until something else writes the key. */
    public Put(Key key, Value value, boolean blind) {
      this(key, value, blind, Tenure.FOREVER);
    }
  }

  /**
   * Deletes a key, if it exists, and frees its allocations. The allocations of a deleted pool must
   * be freed in the same alternative.
   */
  record Delete(Key key, boolean blind) implements Operation {}

  /** Deletes all keys in the range; refused if there are too many of them. */
  record DeleteRange(KeyRange range, boolean blind) implements Operation {
    @Override
    public Key key() {
      return range.start();
    }
  }

  /** Adds to a counter. It never conflicts, and is refused only if it would exceed the bounds. */
  record Add(Key key, long delta) implements Operation {}

  /**
   * Like {@link Add}, but undone when {@code lease} ends, if the counter still exists. The room to
   * undo it is reserved (escrow). An opposite claim releases it in part or in full. To make a claim
   * permanent, combine the opposite claim with an {@link Add} of the original amount.
   */
  record Claim(Key key, long delta, long lease) implements Operation {
    public Claim {
      Numbers.requireWithin("a lease", lease, 1, Long.MAX_VALUE);
    }
  }

  /** Makes a counter that must stay within {@code low} and {@code high}, both inclusive. */
  record CreateCounter(Key key, long initial, Bounds bounds, boolean blind) implements Operation {}

  /**
   * Replaces the bounds of a counter; refused if they exclude its present value, or what it becomes
   * when leases end.
   */
  record SetBounds(Key key, Bounds bounds, boolean blind) implements Operation {}

  /** Makes an open pool; refused if the key exists. */
  record CreatePool(Key key, Amounts capacity, boolean blind) implements Operation {}

  /**
   * Resizes, closes or opens a pool. Null keeps what it had. Refused if it lowers a dimension below
   * its use.
   */
  record ChangePool(Key key, @Nullable Amounts capacity, @Nullable Boolean closed, boolean blind)
      implements Operation {}

  /** Sets one dimension of a pool, even below its use. It never conflicts. */
  record SetCapacity(Key key, String dimension, long capacity) implements Operation {
    public SetCapacity {
      Amounts.requireName(dimension);
      Numbers.requireNatural("a capacity", capacity);
    }
  }

  /** Sets and removes labels of a pool, in order, and keeps its others. It never conflicts. */
  record LabelPool(Key key, List<Change> changes) implements Operation {
    public LabelPool {
      changes = List.copyOf(changes);
    }

    /** Sets a label, or removes it if {@code value} is null. */
    public record Change(String name, @Nullable String value) {
      public Change {
        PoolLabels.require(name, value);
      }
    }
  }

  /** Replaces the value of an existing row, which keeps its lease, deadline and allocations. */
  record UpdateValue(Key key, Value value, boolean blind) implements Operation {}

  /**
   * Lets a row with a time to live stay for at least {@code ttlMillis} from now. It keeps its value
   * and allocations. Refused on any other key.
   */
  record Extend(Key key, long ttlMillis, boolean blind) implements Operation {
    public Extend {
      Numbers.requireTtl(ttlMillis);
    }
  }

  /**
   * Replaces allocations of an existing row, which keeps its value, lease and deadline.
   *
   * @param replaced the pools whose allocations are replaced; null: all. It has all candidates,
   *     because any other pool would be charged again by each move
   */
  record Reallocate(Key key, List<Demand> demands, @Nullable KeyRange replaced, boolean blind)
      implements Operation {
    public Reallocate {
      demands = List.copyOf(demands);
      if (replaced != null) {
        demands.forEach(demand -> requireWithin(replaced, demand));
      }
    }

    private static void requireWithin(KeyRange replaced, Demand demand) {
      for (Key pool : demand.pools()) {
        if (!replaced.contains(pool)) {
          throw new IllegalArgumentException(
              ("the candidate %s is outside %s, whose allocations are replaced; the row keeps its"
                      + " other allocations, so leave that demand out, or correct the range")
                  .formatted(pool, replaced));
        }
      }
    }

    /** Replaces all allocations. */
    public Reallocate(Key key, List<Demand> demands, boolean blind) {
      this(key, demands, null, blind);
    }
  }

  /** Deletes the rows of {@code range} that hold {@code pool}. It never conflicts. */
  record DeleteHolders(Key pool, KeyRange range) implements Operation {
    @Override
    public Key key() {
      return range.start();
    }
  }
}
