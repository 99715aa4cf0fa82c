package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Values under prefixes. Finding those of a key takes one lookup for each length of prefix. */
final class PrefixMap<V> {
  private final Map<Key, V> values = new LinkedHashMap<>();
  private final NavigableMap<Integer, Integer> countByLength = new TreeMap<>();

  V obtain(Key prefix, Function<Key, V> create) {
    return values.computeIfAbsent(
        prefix,
        _ -> {
          countByLength.merge(prefix.length(), 1, Integer::sum);
          return create.apply(prefix);
        });
  }

  void remove(Key prefix) {
    if (values.remove(prefix) != null) {
      countByLength.computeIfPresent(prefix.length(), (_, count) -> count == 1 ? null : count - 1);
    }
  }

  /** The values of the prefixes of {@code key}, shortest first. */
  List<V> over(Key key) {
    List<V> found = new ArrayList<>(1);
    for (int length : countByLength.headMap(key.length(), true).keySet()) {
      V value = values.get(Key.wrap(Arrays.copyOf(key.bytes(), length)));
      if (value != null) {
        found.add(value);
      }
    }
    return found;
  }

  Collection<V> values() {
    return values.values();
  }
}
