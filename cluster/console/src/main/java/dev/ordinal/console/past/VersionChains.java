package dev.ordinal.console.past;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.pcollections.TreePMap;

/**
 * The earlier values of some keys. It is immutable.
 *
 * @param chains the values of each key, by the order ID that replaced them
 */
record VersionChains<K extends Comparable<K>, V>(TreePMap<K, TreePMap<Long, V>> chains) {
  static <K extends Comparable<K>, V> VersionChains<K, V> empty() {
    return new VersionChains<>(TreePMap.<K, TreePMap<Long, V>>empty());
  }

  /** Adds what a transaction replaced. */
  VersionChains<K, V> with(Long order, Map<K, V> replaced) {
    TreePMap<K, TreePMap<Long, V>> next = chains;
    for (Map.Entry<K, V> each : replaced.entrySet()) {
      next = next.plus(each.getKey(), chain(each.getKey()).plus(order, each.getValue()));
    }
    return new VersionChains<>(next);
  }

  /** Removes it again. */
  VersionChains<K, V> without(Long order, Set<K> keys) {
    TreePMap<K, TreePMap<Long, V>> next = chains;
    for (K key : keys) {
      TreePMap<Long, V> rest = chain(key).minus(order);
      next = rest.isEmpty() ? next.minus(key) : next.plus(key, rest);
    }
    return new VersionChains<>(next);
  }

  private TreePMap<Long, V> chain(K key) {
    TreePMap<Long, V> known = chains.get(key);
    return known == null ? TreePMap.empty() : known;
  }

  /** The value at {@code order}; empty if the key has not changed since. */
  Optional<V> at(long order, K key) {
    return Optional.ofNullable(chain(key).higherEntry(order)).map(Map.Entry::getValue);
  }

  /** The same for the changed keys from {@code start} to before {@code end}, in their order. */
  List<Map.Entry<K, V>> at(Long order, K start, K end) {
    return first(Integer.MAX_VALUE, order, start, end);
  }

  /** The first {@code count} of them. */
  List<Map.Entry<K, V>> first(int count, Long order, K start, K end) {
    List<Map.Entry<K, V>> values = new ArrayList<>();
    var keys = chains.subMap(start, end).entrySet().iterator();
    while (keys.hasNext() && values.size() < count) {
      var chain = keys.next();
      Map.Entry<Long, V> replaced = chain.getValue().higherEntry(order);
      if (replaced != null) {
        values.add(Map.entry(chain.getKey(), replaced.getValue()));
      }
    }
    return values;
  }
}
