package dev.ordinal.console.view;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.IdentityHashMap;

/** Counts values that are mostly interned. That is several times faster than hashing each one. */
final class InternedCounts<T> {
  private final IdentityHashMap<T, int[]> counts = new IdentityHashMap<>();

  void add(T value) {
    int[] count = counts.get(value);
    if (count == null) {
      counts.put(value, new int[] {1});
    } else {
      count[0]++;
    }
  }

  /** Equal values count together, whether they were interned or not. */
  Multiset<T> toMultiset() {
    Multiset<T> all = HashMultiset.create();
    counts.forEach((value, count) -> all.add(value, count[0]));
    return all;
  }
}
