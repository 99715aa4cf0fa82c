package dev.ordinal.client;

import java.time.Duration;
import java.util.Map;

/**
 * The guards and writes that a transaction takes, be it in a builder or in the body of {@link
 * OrdinalClient#transact}. Each method returns this object, for further calls.
 *
 * @param <B> the type of this object
 */
public interface Writes<B extends Writes<B>> {
  /** Adds a condition that must hold when the transaction is applied. */
  B require(Guard guard);

  /** Adds a write. The methods below are short forms of this one. */
  B operation(Operation operation);

  /** Sets a permanent value; see {@link Operation.Put}. */
  default B put(Key key, Value value) {
    return operation(Operation.put(key, value));
  }

  /** Sets a value that expires; see {@link Operation.Put}. */
  default B put(Key key, Value value, Tenure tenure) {
    return operation(Operation.put(key, value, tenure));
  }

  /** Replaces only the value of a row; see {@link Operation.Update}. */
  default B update(Key key, Value value) {
    return operation(Operation.update(key, value));
  }

  /** Extends the time to live of a row; see {@link Operation.Extend}. */
  default B extend(Key key, Duration ttl) {
    return operation(Operation.extend(key, ttl));
  }

  /** Removes a key; see {@link Operation.Delete}. */
  default B delete(Key key) {
    return operation(Operation.delete(key));
  }

  /** Removes the keys of a range; see {@link Operation.DeleteRange}. */
  default B deleteRange(KeyRange range) {
    return operation(Operation.deleteRange(range));
  }

  /** Makes a counter; see {@link Operation.CreateCounter}. */
  default B createCounter(Key key, Counter counter) {
    return operation(Operation.createCounter(key, counter));
  }

  /** Changes a counter; see {@link Operation.Add}. */
  default B add(Key key, long delta) {
    return operation(Operation.add(key, delta));
  }

  /** Changes a counter until a lease ends; see {@link Operation.Claim}. */
  default B claim(Key key, long delta, Lease lease) {
    return operation(Operation.claim(key, delta, lease));
  }

  /** Sets the bounds of a counter; see {@link Operation.SetBounds}. */
  default B setBounds(Key key, long low, long high) {
    return operation(Operation.setBounds(key, low, high));
  }

  /** Writes a permanent row that holds resources; see {@link Operation.Allocate}. */
  default B allocate(Key key, Value value, Demand... demands) {
    return operation(Operation.allocate(key, value, demands));
  }

  /** Writes an expiring row that holds resources; see {@link Operation.Allocate}. */
  default B allocate(Key key, Value value, Tenure tenure, Demand... demands) {
    return operation(Operation.allocate(key, value, tenure, demands));
  }

  /** Replaces all allocations of a row; see {@link Operation.Reallocate}. */
  default B reallocate(Key key, Demand... demands) {
    return operation(Operation.reallocate(key, demands));
  }

  /** Replaces its allocations from some pools; see {@link Operation.Reallocate}. */
  default B reallocate(Key key, KeyRange pools, Demand... demands) {
    return operation(Operation.reallocate(key, pools, demands));
  }

  /** Makes a pool; see {@link Operation.CreatePool}. */
  default B createPool(Key key, Amounts capacity) {
    return operation(Operation.createPool(key, capacity));
  }

  /** Makes a pool with labels. Counts as two operations, unless {@code labels} is empty. */
  default B createPool(Key key, Amounts capacity, Map<String, String> labels) {
    Operation labelling = Operation.labelPool(key, labels);
    B created = createPool(key, capacity);
    return labels.isEmpty() ? created : created.operation(labelling);
  }

  /** Sets labels of a pool, and keeps its others; see {@link Operation.LabelPool}. */
  default B labelPool(Key pool, Map<String, String> labels) {
    return operation(Operation.labelPool(pool, labels));
  }

  /** Removes labels of a pool; see {@link Operation.LabelPool}. */
  default B unlabelPool(Key pool, String... names) {
    return operation(Operation.unlabelPool(pool, names));
  }

  /** Replaces the capacity of a pool; see {@link Operation.ResizePool}. */
  default B resizePool(Key key, Amounts capacity) {
    return operation(Operation.resizePool(key, capacity));
  }

  /** Sets one capacity of a pool; see {@link Operation.SetCapacity}. */
  default B setCapacity(Key pool, String dimension, long capacity) {
    return operation(Operation.setCapacity(pool, dimension, capacity));
  }

  /** Stops new allocations from a pool; see {@link Operation.ClosePool}. */
  default B closePool(Key key) {
    return operation(Operation.closePool(key));
  }

  /** Allows new allocations again; see {@link Operation.OpenPool}. */
  default B openPool(Key key) {
    return operation(Operation.openPool(key));
  }

  /** Removes the holders of a pool; see {@link Operation.DeleteHolders}. */
  default B deleteHolders(Key pool, KeyRange rows) {
    return operation(Operation.deleteHolders(pool, rows));
  }

  /**
   * Makes {@code delta} of the claim of {@code lease} permanent. It releases that much of the claim
   * and adds it again, so the counter's value stays. Give it the sign of the claim. Refused if the
   * lease has ended. What exceeds the claim is added when the lease ends. Counts as two operations.
   */
  default B confirm(Key key, long delta, Lease lease) {
    return claim(key, Math.negateExact(delta), lease).add(key, delta);
  }
}
