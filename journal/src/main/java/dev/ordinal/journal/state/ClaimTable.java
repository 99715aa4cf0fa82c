package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.validation.Claimed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The claims of leases on counters. Owned by {@link Leases}. */
final class ClaimTable {
  private final Map<Key, OfCounter> byCounter = new HashMap<>();
  private int size;

  private static final class OfCounter {
    /** Never 0. */
    private final NavigableMap<Long, Long> byLease = new TreeMap<>();

    private Claimed total = Claimed.NOTHING;
  }

  /** The number of claims. A lease has at most one on each counter. */
  int size() {
    return size;
  }

  Claimed total(Key counter) {
    OfCounter claims = byCounter.get(counter);
    return claims == null ? Claimed.NOTHING : claims.total;
  }

  /** The claim of {@code lease} on {@code counter}; 0 if it has none. */
  long of(long lease, Key counter) {
    OfCounter claims = byCounter.get(counter);
    return claims == null ? 0 : claims.byLease.getOrDefault(lease, 0L);
  }

  /** The leases with a claim on {@code counter}, ascending. */
  List<Long> leasesOf(Key counter) {
    OfCounter claims = byCounter.get(counter);
    return claims == null ? List.of() : List.copyOf(claims.byLease.keySet());
  }

  /** Sets the total claim of {@code lease} on {@code counter}; 0 removes it. */
  void set(long lease, Key counter, long amount) {
    long before = of(lease, counter);
    OfCounter claims = byCounter.computeIfAbsent(counter, key -> new OfCounter());
    claims.total = claims.total.with(before, amount);
    if (amount == 0) {
      claims.byLease.remove(lease);
    } else {
      claims.byLease.put(lease, amount);
    }
    size += (amount == 0 ? 0 : 1) - (before == 0 ? 0 : 1);
    if (claims.byLease.isEmpty()) {
      byCounter.remove(counter);
    }
  }
}
