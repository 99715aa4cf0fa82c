package dev.ordinal.client;

import java.util.List;

/**
 * A write in a transaction.
 *
 * <p>A written key counts as read: the transaction conflicts if the key has changed since the
 * snapshot. {@link #asBlind} turns that check off for one operation. {@link Add}, {@link Claim},
 * {@link #setCapacity} and {@link #deleteHolders} never count as reads.
 */
public sealed interface Operation {
  /** The key that is written; for a range, its start. */
  Key key();

  /** The same operation, whose key does not count as read. */
  Operation asBlind();

  static Operation put(Key key, Value value) {
    return new Put(key, value, false, Tenure.forever());
  }

  /** Puts a value that expires with a lease or a time to live. */
  static Operation put(Key key, Value value, Tenure tenure) {
    return new Put(key, value, false, tenure);
  }

  static Operation delete(Key key) {
    return new Delete(key, false);
  }

  static Operation deleteRange(KeyRange range) {
    return new DeleteRange(range, false);
  }

  static Operation add(Key key, long delta) {
    return new Add(key, delta);
  }

  /** An addition that is undone when {@code lease} ends; see {@link Claim}. */
  static Operation claim(Key key, long delta, Lease lease) {
    return new Claim(key, delta, lease.id());
  }

  static Operation createCounter(Key key, Counter counter) {
    return new CreateCounter(key, counter, false);
  }

  static Operation setBounds(Key key, long low, long high) {
    return new SetBounds(key, low, high, false);
  }

  /**
   * Puts a value, frees the allocations that its key had, and makes one for each demand. Like a
   * put, it replaces the row's lease or time to live; {@link #reallocate} keeps them. A later put
   * keeps the allocations, and whatever deletes the row frees them. The pools never count as read.
   *
   * <p>It is refused if a demand fits none of its candidate pools. It cannot be a step of a {@link
   * ConditionalTransaction}.
   */
  static Operation allocate(Key key, Value value, Demand... demands) {
    return allocate(key, value, Tenure.forever(), demands);
  }

  /** Allocates for a row that expires with a lease or a time to live. */
  static Operation allocate(Key key, Value value, Tenure tenure, Demand... demands) {
    return allocate(key, value, tenure, (AllocationRequest[]) demands);
  }

  /** Allocates for demands that may have options. */
  static Operation allocate(Key key, Value value, AllocationRequest... demands) {
    return allocate(key, value, Tenure.forever(), demands);
  }

  /** Allocates for demands that may have options, in a row that expires. */
  static Operation allocate(Key key, Value value, Tenure tenure, AllocationRequest... demands) {
    return put(key, value.carrying(new PutVariant.Allocate(List.of(demands))), tenure);
  }

  /**
   * Replaces all allocations of a row, and keeps its value, its lease and its deadline. Without
   * demands, it only frees the existing allocations. A missing row is refused with {@link
   * RefusalReason.GuardFailed}.
   *
   * <p>It needs feature level 0.8, and cannot be a step of a {@link ConditionalTransaction}.
   */
  static Operation reallocate(Key key, AllocationRequest... demands) {
    return withoutValue(key, new PutVariant.Reallocate(null, List.of(demands)));
  }

  /**
   * As {@link #reallocate(Key, AllocationRequest...)}, but replaces only the allocations from the
   * range {@code pools}, such as those of machines. The row keeps its others, and they need no
   * right. A candidate outside the range makes the transaction invalid. It needs feature level 0.9.
   */
  static Operation reallocate(Key key, KeyRange pools, AllocationRequest... demands) {
    return withoutValue(key, new PutVariant.Reallocate(pools, List.of(demands)));
  }

  /**
   * Replaces the value of a row, and keeps its lease, its deadline and its allocations. A missing
   * row is refused with {@link RefusalReason.GuardFailed}. It needs feature level 0.8.
   */
  static Operation update(Key key, Value value) {
    return put(key, value.carrying(new PutVariant.Update()));
  }

  /** Makes an open resource pool; refused if the key exists. */
  static Operation createPool(Key key, Amounts capacity) {
    return withoutValue(key, new PutVariant.CreatePool(capacity));
  }

  /** Replaces the capacity of a pool in all dimensions; refused if it lowers one below its use. */
  static Operation resizePool(Key key, Amounts capacity) {
    return withoutValue(key, new PutVariant.ResizePool(capacity));
  }

  /**
   * Sets the capacity of a pool in one dimension, even below its use. Existing allocations stay,
   * and new ones are refused until they fit. It never conflicts, and needs feature level 0.8.
   */
  static Operation setCapacity(Key pool, String dimension, long capacity) {
    return withoutValue(pool, new PutVariant.SetCapacity(dimension, capacity)).asBlind();
  }

  /** Makes a pool refuse new allocations. Existing allocations stay. */
  static Operation closePool(Key key) {
    return withoutValue(key, new PutVariant.SetPoolClosed(true));
  }

  /** Undoes {@link #closePool}. */
  static Operation openPool(Key key) {
    return withoutValue(key, new PutVariant.SetPoolClosed(false));
  }

  /**
   * Deletes the rows in the range {@code rows} that hold an allocation of {@code pool}, which frees
   * all their allocations. A missing pool has no holders. It never conflicts, and has the limits of
   * {@link #deleteRange}. It needs the right to write {@code rows}, and feature level 0.8.
   */
  static Operation deleteHolders(Key pool, KeyRange rows) {
    return withoutValue(pool, new PutVariant.DeleteHolders(rows)).asBlind();
  }

  private static Operation withoutValue(Key key, PutVariant variant) {
    return put(key, Value.of("").carrying(variant));
  }

  /**
   * Sets the bytes of a key, new or not. Refused on a counter and on a pool.
   *
   * <p>{@link #update} and the operations on pools have this type too, because a new case would
   * break existing switches. {@link #isPlain} tells them apart.
   */
  record Put(Key key, Value value, boolean blind, Tenure tenure) implements Operation {
    /** Whether this is an ordinary put, rather than an update or an operation on pools. */
    public boolean isPlain() {
      return value.variant() == null;
    }

    @Override
    public String toString() {
      PutVariant variant = value.variant();
      return variant == null
          ? "Put[key=%s, value=%s, blind=%b, tenure=%s]".formatted(key, value, blind, tenure)
          : variant.describe(this);
    }

    @Override
    public Put asBlind() {
      return new Put(key, value, true, tenure);
    }
  }

  /**
   * Removes a key, if it exists, and frees its allocations. A pool can be removed only if the same
   * alternative frees all its allocations.
   */
  record Delete(Key key, boolean blind) implements Operation {
    @Override
    public Delete asBlind() {
      return new Delete(key, true);
    }
  }

  /** Removes every key of a range. */
  record DeleteRange(KeyRange range, boolean blind) implements Operation {
    @Override
    public Key key() {
      return range.start();
    }

    @Override
    public DeleteRange asBlind() {
      return new DeleteRange(range, true);
    }
  }

  /** Changes a counter by {@code delta}; refused only if a bound would break. */
  record Add(Key key, long delta) implements Operation {
    @Override
    public Add asBlind() {
      return this;
    }
  }

  /**
   * Changes a counter by {@code delta} until the lease with this ID ends. The store then undoes the
   * change, atomically with the end of the lease. This is an escrow: the store refuses any addition
   * after which releasing the open claims would break a bound. Claims of one lease on one counter
   * add up, so an opposite claim releases a part or all. Deleting a counter deletes its claims.
   *
   * <p>Refused if a bound would break, now or on release, or if the lease has ended.
   */
  record Claim(Key key, long delta, long lease) implements Operation {
    @Override
    public Claim asBlind() {
      return this;
    }
  }

  /** Makes a new counter; refused if the key exists. */
  record CreateCounter(Key key, Counter counter, boolean blind) implements Operation {
    @Override
    public CreateCounter asBlind() {
      return new CreateCounter(key, counter, true);
    }
  }

  /**
   * Changes the bounds of a counter, both inclusive. Refused if its value is outside them, now or
   * when its claims are released.
   */
  record SetBounds(Key key, long low, long high, boolean blind) implements Operation {
    public SetBounds {
      if (low > high) {
        throw new IllegalArgumentException(
            "the bounds of %s are in the wrong order: low %d, high %d".formatted(key, low, high));
      }
    }

    @Override
    public SetBounds asBlind() {
      return new SetBounds(key, low, high, true);
    }
  }
}
