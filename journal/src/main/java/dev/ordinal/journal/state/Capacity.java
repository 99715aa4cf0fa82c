package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Limits;

/**
 * How much the state machine keeps: the same on every replica, since outcomes depend on it.
 *
 * @param sessionsMax open at a time; one more closes the session that was touched longest ago
 * @param outcomesMax kept a session; one more forgets the lowest sequence
 * @param deletedKeysMax how many keys delete-ranges may bring a transaction to write
 */
record Capacity(
    int sessionsMax, int outcomesMax, int deletedKeysMax, Leasing leasing, Bytes bytes) {
  /** Sessions that one tick ends at most; each drops its outcomes. */
  static final int SESSIONS_ENDED_MAX = 64;

  static final Capacity STANDARD =
      new Capacity(
          100_000,
          256,
          Limits.STANDARD.operationsMax(),
          new Leasing(100_000, 200_000, Limits.STANDARD.operationsMax(), 1 << 20, 1024),
          new Bytes(48L << 20, 32L << 20, 4L << 20));

  /**
   * Bounds of leases. What one tick ends has one order ID, so it is bounded like one lease.
   *
   * @param leasesMax alive at a time, the store's own included
   * @param keysMax attached to all of them; a counter counts once for each that has claimed of it
   * @param leaseKeysMax attached to one, and changed when one tick ends leases
   * @param leaseKeyBytesMax the same in bytes of keys
   * @param endsMax leases that one tick ends
   */
  record Leasing(
      int leasesMax, int keysMax, int leaseKeysMax, long leaseKeyBytesMax, int endsMax) {}

  /**
   * Bounds on the heap, in force from feature level 0.3. They count by fixed weights, so that all
   * replicas count the same. A state that is already over a bound stays, but cannot grow.
   *
   * @param leasesMax of all leases with their keys and claims; more is refused
   * @param sessionsMax of all sessions; more closes those that were touched longest ago
   * @param slotMax of the keys that a slot has changed; beyond it, range deletions wait for another
   *     slot, because a short command can delete megabytes of keys
   */
  record Bytes(long leasesMax, long sessionsMax, long slotMax) {}
}
