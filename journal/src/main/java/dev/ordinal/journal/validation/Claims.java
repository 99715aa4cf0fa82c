package dev.ordinal.journal.validation;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The claims on a key after a transaction.
 *
 * @param total the claims of all leases, including those that the transaction does not touch
 * @param changed the new claim of each lease that it touches; 0 removes the claim
 * @param reset whether all earlier claims are void, because the counter was deleted
 */
public record Claims(Claimed total, NavigableMap<Long, Long> changed, boolean reset) {
  /** For a new counter, and for a key that is not a counter. */
  public static final Claims NONE =
      new Claims(Claimed.NOTHING, Collections.emptyNavigableMap(), true);

  public Claims {
    changed = Collections.unmodifiableNavigableMap(changed);
  }

  /** For a write that changes no claim. */
  public static Claims unchanged(Claimed total) {
    return new Claims(total, Collections.emptyNavigableMap(), false);
  }

  /** The claims after {@code lease} has changed its own from {@code before} to {@code after}. */
  Claims with(long lease, long before, long after) {
    NavigableMap<Long, Long> next = new TreeMap<>(changed);
    next.put(lease, after);
    return new Claims(total.with(before, after), next, reset);
  }
}
