package dev.ordinal.journal.record;

import dev.ordinal.journal.transaction.Key;

/**
 * What one transaction did to one key.
 *
 * @param priorOrder the order ID of the key's previous version; 0 if it did not exist
 * @param age the age of the new version; unknown for a deletion
 * @param lease the lease of the new version, see {@link Version}
 */
public record Effect(Key key, KeyState state, long priorOrder, KeyAge age, long lease) {
  /** An effect without an age and a lease, as before feature level 0.2. */
  public Effect(Key key, KeyState state, long priorOrder) {
    this(key, state, priorOrder, KeyAge.UNKNOWN, Version.NO_LEASE);
  }

  /** What the key holds after the transaction at {@code order}. */
  public Version version(long order) {
    return new Version(order, state, age, lease);
  }
}
