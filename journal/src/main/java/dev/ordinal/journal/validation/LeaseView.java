package dev.ordinal.journal.validation;

import dev.ordinal.journal.transaction.Key;

/** A read-only view of the leases as they were before the transaction. */
public interface LeaseView {
  /** What a lease without keys counts towards the bound on the heap. Verdicts depend on it. */
  long LEASE_BYTES = 200;

  /** What an attached key or a claim counts towards that bound. Verdicts depend on it. */
  static long bytesOf(Key key) {
    return 112L + key.length();
  }

  boolean isAlive(long lease);

  /** The lease that {@code key} is attached to; 0: none. */
  long leaseOf(Key key);

  /** The time that {@code lease}, which is alive, has left at {@code clockMillis}. */
  long remainingMillis(long lease, long clockMillis);

  /** Whether {@code key} is attached to {@code lease}, or is a counter on which it has a claim. */
  boolean isAttached(long lease, Key key);

  /** The sum of what {@code lease} has claimed of {@code counter}; 0: nothing. */
  long claimOf(long lease, Key counter);

  /** What all leases have claimed of {@code counter}. */
  Claimed claimed(Key counter);

  /** How many allocations the rows of {@code lease}, which is alive, have in {@code present}. */
  int allocations(long lease, CurrentState present);

  /** What may still be attached to {@code lease}, which is alive. */
  LeaseRoom room(long lease);

  /** What may still be attached to all leases together, and how many more there may be. */
  StoreRoom room();

  /** The remaining capacity of one lease. */
  record LeaseRoom(int keys, long keyBytes) {}

  /** The remaining capacity of all leases together. */
  record StoreRoom(int keys, int leases, long bytes) {}
}
