package dev.ordinal.journal.record;

/**
 * One MVCC version of a key. {@code order} is the order ID that wrote it: etcd's {@code
 * mod_revision}.
 */
public record Version(long order, KeyState state, KeyAge age) {
  /** A version without an age, as before feature level 0.2. */
  public Version(long order, KeyState state) {
    this(order, state, KeyAge.UNKNOWN);
  }
}
