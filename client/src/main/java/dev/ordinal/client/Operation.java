package dev.ordinal.client;

import dev.ordinal.client.internal.wire.LeaseTimes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A write in a transaction. Make one with a static method, or add it directly with the method of
 * the same name in {@link Writes}.
 *
 * <p>A written key counts as read: the transaction conflicts if the key has changed since the
 * snapshot. {@link #asBlind} turns that check off for one operation. {@link Add}, {@link Claim},
 * {@link SetCapacity}, {@link LabelPool} and {@link DeleteHolders} never count as reads, because
 * their effect does not depend on what else has changed.
 *
 * <p>Operations apply in order, and each sees the effects of the earlier ones.
 */
public sealed interface Operation {
  /** The key that is written; for a range, its start. */
  Key key();

  /** The same operation, whose key does not count as read. */
  Operation asBlind();

  /** A {@link Put} of a permanent value. */
  static Operation put(Key key, Value value) {
    return put(key, value, Tenure.forever());
  }

  /** A {@link Put} of a value that ends with a lease or a time to live. */
  static Operation put(Key key, Value value, Tenure tenure) {
    return new Put(key, value, tenure, false);
  }

  /** An {@link Update}. */
  static Operation update(Key key, Value value) {
    return new Update(key, value, false);
  }

  /** An {@link Extend}. {@code ttl} is 1 ms to a year, in whole milliseconds. */
  static Operation extend(Key key, Duration ttl) {
    return new Extend(key, LeaseTimes.checkedMillis(ttl), false);
  }

  /** A {@link Delete}. */
  static Operation delete(Key key) {
    return new Delete(key, false);
  }

  /** A {@link DeleteRange}. */
  static Operation deleteRange(KeyRange range) {
    return new DeleteRange(range, false);
  }

  /** A {@link CreateCounter}. */
  static Operation createCounter(Key key, Counter counter) {
    return new CreateCounter(key, counter, false);
  }

  /** An {@link Add}. */
  static Operation add(Key key, long delta) {
    return new Add(key, delta);
  }

  /** A {@link Claim}. */
  static Operation claim(Key key, long delta, Lease lease) {
    return new Claim(key, delta, lease.id());
  }

  /** A {@link SetBounds}. */
  static Operation setBounds(Key key, long low, long high) {
    return new SetBounds(key, low, high, false);
  }

  /** An {@link Allocate} for a permanent row. */
  static Operation allocate(Key key, Value value, Demand... demands) {
    return allocate(key, value, Tenure.forever(), demands);
  }

  /** An {@link Allocate} for a row that ends with a lease or a time to live. */
  static Operation allocate(Key key, Value value, Tenure tenure, Demand... demands) {
    return new Allocate(key, value, tenure, List.of(demands), false);
  }

  /** A {@link Reallocate} that replaces all allocations of the row. */
  static Operation reallocate(Key key, Demand... demands) {
    return reallocate(key, KeyRange.all(), demands);
  }

  /** A {@link Reallocate} that replaces only the allocations from the range {@code pools}. */
  static Operation reallocate(Key key, KeyRange pools, Demand... demands) {
    return new Reallocate(key, pools, List.of(demands), false);
  }

  /** A {@link CreatePool}. */
  static Operation createPool(Key key, Amounts capacity) {
    return new CreatePool(key, capacity, false);
  }

  /** A {@link ResizePool}. */
  static Operation resizePool(Key key, Amounts capacity) {
    return new ResizePool(key, capacity, false);
  }

  /** A {@link SetCapacity}. */
  static Operation setCapacity(Key pool, String dimension, long capacity) {
    return new SetCapacity(pool, dimension, capacity);
  }

  /** A {@link LabelPool} that sets {@code labels}. */
  static Operation labelPool(Key pool, Map<String, String> labels) {
    return new LabelPool(pool, labels, Set.of());
  }

  /** A {@link LabelPool} that removes the labels with these {@code names}. */
  static Operation unlabelPool(Key pool, String... names) {
    return new LabelPool(pool, Map.of(), Set.copyOf(List.of(names)));
  }

  /** A {@link ClosePool}. */
  static Operation closePool(Key key) {
    return new ClosePool(key, false);
  }

  /** An {@link OpenPool}. */
  static Operation openPool(Key key) {
    return new OpenPool(key, false);
  }

  /** A {@link DeleteHolders}. */
  static Operation deleteHolders(Key pool, KeyRange rows) {
    return new DeleteHolders(pool, rows);
  }

  private static List<Demand> checked(List<Demand> demands) {
    long allocations = 0;
    for (Demand demand : demands) {
      allocations += demand.count();
    }
    if (allocations > Demand.PER_ROW_MAX) {
      throw new IllegalArgumentException(
          "a row has at most %d allocations, but these demands ask for %d"
              .formatted(Demand.PER_ROW_MAX, allocations));
    }
    return List.copyOf(demands);
  }

  /**
   * Sets the value and the tenure of a key, new or not. The row keeps its allocations. Refused on a
   * counter and on a pool.
   */
  record Put(Key key, Value value, Tenure tenure, boolean blind) implements Operation {
    @Override
    public Put asBlind() {
      return new Put(key, value, tenure, true);
    }
  }

  /**
   * Replaces the value of a row, and keeps its lease, its deadline and its allocations. A missing
   * row is refused with {@link RefusalReason.GuardFailed}.
   */
  record Update(Key key, Value value, boolean blind) implements Operation {
    @Override
    public Update asBlind() {
      return new Update(key, value, true);
    }
  }

  /**
   * Lets a row with a time to live stay for at least this long from now. A later deadline stays,
   * and so do the row's value and allocations. A key that is missing, or has no time to live, is
   * refused with {@link RefusalReason.GuardFailed}.
   */
  record Extend(Key key, long ttlMillis, boolean blind) implements Operation {
    @Override
    public Extend asBlind() {
      return new Extend(key, ttlMillis, true);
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

  /** Makes a new counter; refused if the key exists. */
  record CreateCounter(Key key, Counter counter, boolean blind) implements Operation {
    @Override
    public CreateCounter asBlind() {
      return new CreateCounter(key, counter, true);
    }
  }

  /**
   * Changes a counter by {@code delta}; refused if the counter is missing, or a bound would break.
   */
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

  /**
   * Changes the bounds of a counter, both inclusive. Refused if its value is outside them, now or
   * when its claims are released.
   */
  record SetBounds(Key key, long low, long high, boolean blind) implements Operation {
    /** Throws {@link IllegalArgumentException} if {@code low} is above {@code high}. */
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

  /**
   * Sets the value and the tenure of a key, frees the allocations that it had, and makes new ones
   * for {@code demands}. Whatever deletes the row frees them. The pools never count as read.
   *
   * <p>It is refused with a {@link PoolRefusal} if a demand is not met. It cannot be a step of a
   * {@link ConditionalTransaction}.
   */
  record Allocate(Key key, Value value, Tenure tenure, List<Demand> demands, boolean blind)
      implements Operation {
    /** Throws {@link IllegalArgumentException} beyond {@link Demand#PER_ROW_MAX} allocations. */
    public Allocate {
      demands = checked(demands);
    }

    @Override
    public Allocate asBlind() {
      return new Allocate(key, value, tenure, demands, true);
    }
  }

  /**
   * Replaces the allocations that a row has from the range {@code pools}, such as those of
   * machines. Without demands, it only frees them. The row keeps its value, its lease, its deadline
   * and its other allocations, which need no right.
   *
   * <p>A candidate outside the range makes the transaction invalid. A missing row is refused with
   * {@link RefusalReason.GuardFailed}. It cannot be a step of a {@link ConditionalTransaction}.
   */
  record Reallocate(Key key, KeyRange pools, List<Demand> demands, boolean blind)
      implements Operation {
    /** Throws {@link IllegalArgumentException} beyond {@link Demand#PER_ROW_MAX} allocations. */
    public Reallocate {
      demands = checked(demands);
    }

    @Override
    public Reallocate asBlind() {
      return new Reallocate(key, pools, demands, true);
    }
  }

  /** Makes an open resource pool; refused if the key exists. */
  record CreatePool(Key key, Amounts capacity, boolean blind) implements Operation {
    @Override
    public CreatePool asBlind() {
      return new CreatePool(key, capacity, true);
    }
  }

  /** Replaces the capacity of a pool in all dimensions; refused if it lowers one below its use. */
  record ResizePool(Key key, Amounts capacity, boolean blind) implements Operation {
    @Override
    public ResizePool asBlind() {
      return new ResizePool(key, capacity, true);
    }
  }

  /**
   * Sets the capacity of a pool in one dimension, even below its use. Existing allocations stay,
   * and new ones are refused until they fit.
   */
  record SetCapacity(Key key, String dimension, long capacity) implements Operation {
    /** Throws {@link IllegalArgumentException} for what {@link Amounts} does not allow. */
    public SetCapacity {
      Amounts.check(dimension, capacity);
    }

    @Override
    public SetCapacity asBlind() {
      return this;
    }
  }

  /**
   * Removes the labels of a pool that are named in {@code removed}, if it has them, and then sets
   * {@code labels}. The pool keeps its other labels. Refused if it would have more than {@link
   * Pool#LABELS_MAX}.
   */
  record LabelPool(Key key, Map<String, String> labels, Set<String> removed) implements Operation {
    /**
     * Throws {@link IllegalArgumentException} unless each name and value has 1 to 63 ASCII letters,
     * digits or {@code ._/-}.
     */
    public LabelPool {
      labels = Collections.unmodifiableSortedMap(new TreeMap<>(Map.copyOf(labels)));
      removed = Collections.unmodifiableSortedSet(new TreeSet<>(Set.copyOf(removed)));
      removed.forEach(name -> Amounts.checkName("the name of a label", name));
      labels.forEach((name, value) -> {
        Amounts.checkName("the name of a label", name);
        Amounts.checkName("the value of the label " + name, value);
      });
    }

    @Override
    public LabelPool asBlind() {
      return this;
    }
  }

  /** Makes a pool refuse new allocations. Existing allocations stay. */
  record ClosePool(Key key, boolean blind) implements Operation {
    @Override
    public ClosePool asBlind() {
      return new ClosePool(key, true);
    }
  }

  /** Makes a closed pool accept new allocations again. */
  record OpenPool(Key key, boolean blind) implements Operation {
    @Override
    public OpenPool asBlind() {
      return new OpenPool(key, true);
    }
  }

  /**
   * Deletes the rows in the range {@code rows} that hold an allocation of the pool {@code key},
   * which frees all their allocations. A missing pool has no holders. It has the limits of {@link
   * DeleteRange}, and needs the right to write {@code rows}.
   */
  record DeleteHolders(Key key, KeyRange rows) implements Operation {
    @Override
    public DeleteHolders asBlind() {
      return this;
    }
  }
}
