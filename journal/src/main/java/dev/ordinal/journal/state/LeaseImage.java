package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Key;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A lease with its attached keys and its claims.
 *
 * @param keys deleted when the lease ends; ascending
 * @param claims the amount to subtract from each counter when the lease ends; never 0
 */
public record LeaseImage(LeaseHeader header, List<Key> keys, NavigableMap<Key, Long> claims) {
  public LeaseImage {
    keys = List.copyOf(keys);
    claims = Collections.unmodifiableNavigableMap(new TreeMap<>(claims));
  }
}
