package dev.ordinal.console.page;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The keys under a prefix that a viewer may read.
 *
 * @param ranges ascending and disjoint
 * @param prefixes ascending and disjoint, and they contain the ranges; empty for all keys
 */
record ReadableKeys(List<KeyRange> ranges, List<Key> prefixes) {
  /** Throws {@link Denied} if there are none. */
  static ReadableKeys of(Viewer viewer, Optional<Key> prefix) {
    List<Key> folders = disjoint(viewer.partsOf(Right.READ, prefix));
    if (folders.isEmpty()) {
      return new ReadableKeys(List.of(KeyRange.all()), folders);
    }
    List<KeyRange> ranges = new ArrayList<>(folders.stream().map(KeyRange::prefix).toList());
    List<Key> prefixes = new ArrayList<>(folders);
    for (Key key : viewer.ownKeys(prefix)) {
      byte[] bytes = key.toBytes();
      ranges.add(
          bytes.length < Key.BYTES_MAX
              ? KeyRange.between(key, Key.of(Arrays.copyOf(bytes, bytes.length + 1)))
              : KeyRange.prefix(key));
      prefixes.add(key);
    }
    ranges.sort(Comparator.comparing(KeyRange::start));
    return new ReadableKeys(ranges, disjoint(prefixes));
  }

  /** Ascending, and without those that lie under another one. */
  static List<Key> disjoint(List<Key> prefixes) {
    List<Key> shortest = new ArrayList<>();
    for (Key each : prefixes.stream().sorted().toList()) {
      if (shortest.isEmpty() || !each.startsWith(shortest.getLast())) {
        shortest.add(each);
      }
    }
    return shortest;
  }

  /** The same without the keys before {@code first}. */
  ReadableKeys from(Optional<Key> first) {
    Key start = first.orElse(ranges.getFirst().start());
    return new ReadableKeys(
        ranges.stream()
            .map(range -> range.contains(start) ? new KeyRange(start, range.end()) : range)
            .filter(range -> range.start().compareTo(start) >= 0)
            .toList(),
        prefixes);
  }

  boolean contains(Key key) {
    return ranges.stream().anyMatch(range -> range.contains(key));
  }
}
