package dev.ordinal.journal.record;

import org.jspecify.annotations.Nullable;

/**
 * When a key was created and how often it was written: etcd's {@code create_revision} and {@code
 * version}.
 *
 * @param createdAt the order ID that created it; 0: unknown
 * @param writes the number of writes since, including the creation; 0: unknown
 */
public record KeyAge(long createdAt, long writes) {
  /** The age of versions from before feature level 0.2. */
  public static final KeyAge UNKNOWN = new KeyAge(0, 0);

  /**
   * The age of the version that {@code order} writes.
   *
   * @param prior the previous version; null if there is none. If its age is unknown, it counts as
   *     the first write, so that all replicas agree
   */
  public static KeyAge after(@Nullable Version prior, long order) {
    return prior == null ? first(order) : prior.knownAge().next();
  }

  /** The age of a key that {@code order} creates. */
  public static KeyAge first(long order) {
    return new KeyAge(order, 1);
  }

  public boolean isKnown() {
    return createdAt != 0 || writes != 0;
  }

  /** The age after one more write. */
  public KeyAge next() {
    return new KeyAge(createdAt, writes + 1);
  }
}
