package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Limits;

/**
 * The limits of the state machine. Outcomes depend on them, so they are equal on all replicas.
 *
 * @param sessionsMax open sessions; one more evicts the least recently used
 * @param outcomesMax stored outcomes per session; one more evicts the lowest sequence
 * @param deletedKeysMax the most keys that a transaction with range deletions may write, and that
 *     its conditions on ranges may visit, below feature level 0.4
 */
record Capacity(
    int sessionsMax, int outcomesMax, int deletedKeysMax, Leasing leasing, Bytes bytes) {
  /** The most sessions that one tick expires. Each drops its outcomes. */
  static final int SESSIONS_ENDED_MAX = 64;

  /** The limits of a store with the profile {@code small}. */
  static final Capacity STANDARD = with(LeaseBounds.SMALL);

  static Capacity with(LeaseBounds leases) {
    return new Capacity(
        100_000,
        256,
        Limits.STANDARD.operationsMax(),
        new Leasing(
            LeaseBounds.LEASES_MAX,
            leases.keysMax(),
            Limits.STANDARD.operationsMax(),
            1 << 20,
            1024),
        new Bytes(leases.bytesMax(), 32L << 20, 4L << 20));
  }

  /**
   * The limits of leases. All leases that expire in one tick share one order ID, so their keys are
   * limited together. A larger lease expires alone.
   *
   * @param leasesMax live leases; below feature level 0.10 with the implicit ones
   * @param keysMax keys attached to all leases; each claim on a counter counts as one. Below
   *     feature level 0.3 it is at most that of {@link LeaseBounds#SMALL}
   * @param leaseKeysMax keys of the leases that expire together; below feature level 0.4 also keys
   *     attached to one lease
   * @param leaseKeyBytesMax the same in bytes of keys
   * @param endsMax leases that one tick expires
   */
  record Leasing(
      int leasesMax, int keysMax, int leaseKeysMax, long leaseKeyBytesMax, int endsMax) {}

  /**
   * Bounds on the heap. They count by fixed weights, so that all replicas count the same. A state
   * that is already over a bound stays, but cannot grow.
   *
   * @param leasesMax of all leases with their keys and claims; more is refused
   * @param sessionsMax of all sessions; more closes those that were touched longest ago
   * @param slotMax of the keys that a slot has changed, and of the ranges and values that its
   *     transactions read. Beyond it, transactions that read more of them wait for another slot,
   *     because a short command can cost megabytes
   */
  record Bytes(long leasesMax, long sessionsMax, long slotMax) {}
}
