package dev.ordinal.journal.record;

/**
 * One MVCC version of a key.
 *
 * @param order the order ID that wrote it: etcd's {@code mod_revision}
 * @param lease the lease that it was written with, negative for a time to live: see {@link Expiry}.
 *     It is {@link #NO_LEASE} in all versions from before feature level 0.3, even if their key has
 *     a lease
 */
public record Version(long order, KeyState state, KeyAge age, long lease) {
  public static final long NO_LEASE = 0;

  /** A version without a lease. */
  public Version(long order, KeyState state, KeyAge age) {
    this(order, state, age, NO_LEASE);
  }

  /** A version without an age, as before feature level 0.2. */
  public Version(long order, KeyState state) {
    this(order, state, KeyAge.UNKNOWN);
  }

  /** Its age. If that was not recorded, this version counts as the first write of its key. */
  public KeyAge knownAge() {
    return age.equals(KeyAge.UNKNOWN) ? new KeyAge(order, 1) : age;
  }
}
