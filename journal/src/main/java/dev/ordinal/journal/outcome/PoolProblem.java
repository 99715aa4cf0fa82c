package dev.ordinal.journal.outcome;

/** Why a pool caused a refusal. The names enter the state's digest, so they must not change. */
public enum PoolProblem {
  /** A dimension has too little free, a name is taken, or another reservation is in the way. */
  EXHAUSTED,
  CLOSED,
  /** The key does not exist, or is not a pool. */
  MISSING,
  /** A put on a pool. */
  OVERWRITTEN,
  /** A new pool on a key that exists. */
  KEY_EXISTS,
  /** A deleted pool would still have allocations. */
  IN_USE,
  /** The new capacity of a dimension is below its use. */
  BELOW_USE,
  /** The rows of a lease would have too many allocations. */
  LEASE_FULL,
  /** The transaction would write too many bytes of pools and allocations. */
  TOO_MANY_CHANGES,
  /** The pool would have too many dimensions, labels or bytes, or a use would overflow. */
  TOO_LARGE,
  /** With those that it keeps, a row would have too many allocations. */
  ROW_FULL,
  /** A row would have a reservation, but neither a lease nor a time to live. */
  ENDLESS_RESERVATION
}
