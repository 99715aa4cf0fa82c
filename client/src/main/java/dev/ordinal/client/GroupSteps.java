package dev.ordinal.client;

/**
 * The methods that build a group: those of a {@link Group.Builder}, and of a {@link
 * Transaction.Builder} for the transaction's first group.
 *
 * @param <B> the builder itself
 */
public sealed interface GroupSteps<B extends GroupSteps<B>>
    permits Group.Builder, Transaction.Builder {

  B read(Group.ReadKey read);

  B read(Group.ReadRange read);

  /** A condition on the group as a whole. */
  B require(Guard guard);

  B operation(Operation operation);

  /** Adds an alternative, less preferred than the earlier ones. */
  B alternative(Alternative alternative);

  /** {@code key} was read at the transaction's snapshot. */
  default B read(Key key) {
    return read(new Group.ReadKey(key, null));
  }

  /** {@code key} was read at {@code at}. */
  default B read(Key key, OrderId at) {
    return read(new Group.ReadKey(key, at));
  }

  /** All of {@code range} was read at the transaction's snapshot, missing keys included. */
  default B read(KeyRange range) {
    return read(new Group.ReadRange(range, null));
  }

  /** All of {@code range} was read at {@code at}. */
  default B read(KeyRange range, OrderId at) {
    return read(new Group.ReadRange(range, at));
  }

  default B put(Key key, Value value) {
    return operation(Operation.put(key, value));
  }

  /** Puts a value that expires with a lease or a time to live. */
  default B put(Key key, Value value, Tenure tenure) {
    return operation(Operation.put(key, value, tenure));
  }

  default B delete(Key key) {
    return operation(Operation.delete(key));
  }

  default B deleteRange(KeyRange range) {
    return operation(Operation.deleteRange(range));
  }

  default B add(Key key, long delta) {
    return operation(Operation.add(key, delta));
  }

  /** Changes a counter until {@code lease} ends, or the claim is confirmed. */
  default B claim(Key key, long delta, Lease lease) {
    return operation(Operation.claim(key, delta, lease));
  }

  /**
   * Makes {@code delta} of the claim of {@code lease} permanent. It releases that much of the claim
   * and adds it again, so the counter's value stays. Refused if the lease has ended. Counts as two
   * operations.
   */
  default B confirm(Key key, long delta, Lease lease) {
    return claim(key, Math.negateExact(delta), lease).add(key, delta);
  }

  default B createCounter(Key key, Counter counter) {
    return operation(Operation.createCounter(key, counter));
  }

  default B setBounds(Key key, long low, long high) {
    return operation(Operation.setBounds(key, low, high));
  }

  /** See {@link Operation#allocate(Key, Value, Demand...)}. */
  default B allocate(Key key, Value value, Demand... demands) {
    return operation(Operation.allocate(key, value, demands));
  }

  /** Allocates for a row that expires with a lease or a time to live. */
  default B allocate(Key key, Value value, Tenure tenure, Demand... demands) {
    return operation(Operation.allocate(key, value, tenure, demands));
  }

  /** See {@link Operation#allocate(Key, Value, AllocationRequest...)}. */
  default B allocate(Key key, Value value, AllocationRequest... demands) {
    return operation(Operation.allocate(key, value, demands));
  }

  /** See {@link Operation#allocate(Key, Value, Tenure, AllocationRequest...)}. */
  default B allocate(Key key, Value value, Tenure tenure, AllocationRequest... demands) {
    return operation(Operation.allocate(key, value, tenure, demands));
  }

  /** See {@link Operation#reallocate(Key, KeyRange, AllocationRequest...)}. */
  default B reallocate(Key key, KeyRange pools, AllocationRequest... demands) {
    return operation(Operation.reallocate(key, pools, demands));
  }

  /** See {@link Operation#reallocate(Key, AllocationRequest...)}. */
  default B reallocate(Key key, AllocationRequest... demands) {
    return operation(Operation.reallocate(key, demands));
  }

  /** See {@link Operation#update}. */
  default B update(Key key, Value value) {
    return operation(Operation.update(key, value));
  }

  /** See {@link Operation#setCapacity}. */
  default B setCapacity(Key pool, String dimension, long capacity) {
    return operation(Operation.setCapacity(pool, dimension, capacity));
  }

  /** See {@link Operation#deleteHolders}. */
  default B deleteHolders(Key pool, KeyRange rows) {
    return operation(Operation.deleteHolders(pool, rows));
  }

  /** See {@link Operation#createPool}. */
  default B createPool(Key key, Amounts capacity) {
    return operation(Operation.createPool(key, capacity));
  }

  /** See {@link Operation#resizePool}. */
  default B resizePool(Key key, Amounts capacity) {
    return operation(Operation.resizePool(key, capacity));
  }

  /** See {@link Operation#closePool}. */
  default B closePool(Key key) {
    return operation(Operation.closePool(key));
  }

  /** See {@link Operation#openPool}. */
  default B openPool(Key key) {
    return operation(Operation.openPool(key));
  }
}
