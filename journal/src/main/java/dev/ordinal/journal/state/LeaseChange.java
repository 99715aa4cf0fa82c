package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Key;

/** A change of the stored leases. */
public sealed interface LeaseChange {
  /** Puts or replaces the header. */
  record Saved(LeaseHeader header) implements LeaseChange {}

  /** Attaches {@code key} to {@code lease}. A key has at most one lease. */
  record Attached(long lease, Key key) implements LeaseChange {}

  /** Sets the claim of {@code lease} on {@code counter}. The amount is never 0. */
  record Claimed(long lease, Key counter, long amount) implements LeaseChange {}

  /** Detaches {@code key} from {@code lease}, or removes the claim on it. */
  record Detached(long lease, Key key) implements LeaseChange {}

  /** Drops the header; the lease's keys were detached before. */
  record Removed(long lease) implements LeaseChange {}
}
