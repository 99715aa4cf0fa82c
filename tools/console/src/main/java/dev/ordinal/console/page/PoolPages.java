package dev.ordinal.console.page;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.source.LivePools;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.KeyNames;
import dev.ordinal.console.view.PoolMap;
import dev.ordinal.console.view.ShownContent.ShownPool;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The resource pools under a prefix, as a list and as a map, and the rows that hold one pool. */
record PoolPages(Sources sources, LivePools live) {
  private static final int ITEMS_MAX = 50;

  /** Pools may be rare among the keys, so a page ends after reading this much. */
  private static final long SCANNED_BYTES_MAX = 4 << 20;

  /** The map of an earlier moment has no next page, so it reads more. */
  private static final long MAPPED_BYTES_MAX = 64 << 20;

  /** What reading a row costs beside its key and value. */
  private static final int ROW_BYTES = 256;

  /**
   * One page.
   *
   * @param next the key at which the next page begins; null on the last page
   */
  record Page<T>(List<T> items, @Nullable String next) {}

  record PoolLine(String key, ShownPool pool) {}

  /** A row, with each of its allocations from the pool. */
  record Holder(String key, List<String> amounts) {
    static Holder of(Row row, Key pool) {
      return new Holder(
          KeyNames.of(row.key()),
          row.allocations().stream()
              .filter(each -> each.pool().equals(pool))
              .map(each -> each.amounts().toString())
              .toList());
    }
  }

  Page<PoolLine> pools(PageRequest request) {
    List<KeyRange> ranges = readable(request, request.key("prefix"));
    Snapshot snapshot = sources.snapshot(request.at());
    return page(ranges, snapshot::scan, PoolPages::poolLine);
  }

  private static Optional<PoolLine> poolLine(Row row) {
    return row.isPool()
        ? Optional.of(new PoolLine(KeyNames.of(row.key()), ShownPool.of(row.pool())))
        : Optional.empty();
  }

  /** The present comes from the watch, and the past from the store. Names are no capacity. */
  PoolMap map(PageRequest request) {
    Optional<Key> prefix = request.key("prefix");
    Stream<Map.Entry<Key, Pool>> pools =
        request.at().isEmpty()
            ? live.latest(readablePrefixes(request, prefix)).entrySet().stream()
            : stored(sources.snapshot(request.at()), readable(request, prefix)).stream();
    return PoolMap.of(
        pools.filter(pool -> !pool.getValue().isName()).limit(PoolMap.POOLS_MAX + 1).toList(),
        request.text("resource"));
  }

  private static List<Map.Entry<Key, Pool>> stored(Snapshot snapshot, List<KeyRange> ranges) {
    List<Map.Entry<Key, Pool>> pools = new ArrayList<>();
    long bytes = 0;
    for (KeyRange range : ranges) {
      for (Iterator<Row> rows = snapshot.scan(range).iterator(); rows.hasNext(); ) {
        Row row = rows.next();
        bytes += bytes(row);
        if (bytes > MAPPED_BYTES_MAX) {
          throw new Denied(
              Denied.Reason.INVALID,
              "The map of an earlier moment reads at most %d MiB. Type the prefix of your pools."
                  .formatted(MAPPED_BYTES_MAX >> 20));
        } else if (row.isPool() && !row.pool().isName()) {
          pools.add(Map.entry(row.key(), row.pool()));
        }
        if (pools.size() > PoolMap.POOLS_MAX) {
          return pools;
        }
      }
    }
    return pools;
  }

  private static long bytes(Row row) {
    long keyBytes = row.key().toBytes().length;
    return ROW_BYTES + keyBytes + (row.content() instanceof Value value ? value.size() : 0);
  }

  /** The store knows the holders only for the present. */
  Page<Holder> holders(PageRequest request) {
    Key pool = request.requiredKey("key");
    request.viewer().requireReadable(pool);
    return page(
        readable(request, Optional.empty()),
        range -> sources.client().holders(pool, range),
        row -> Optional.of(Holder.of(row, pool)));
  }

  /** What the viewer may read from the page's first key on, as ascending, disjoint ranges. */
  private static List<KeyRange> readable(PageRequest request, Optional<Key> prefix) {
    List<Key> prefixes = readablePrefixes(request, prefix);
    List<KeyRange> ranges =
        prefixes.isEmpty()
            ? List.of(KeyRange.all())
            : prefixes.stream().map(KeyRange::prefix).toList();
    Key first = request.key("first").orElse(ranges.getFirst().start());
    return ranges.stream()
        .map(range -> range.contains(first) ? new KeyRange(first, range.end()) : range)
        .filter(range -> range.start().compareTo(first) >= 0)
        .toList();
  }

  /** Ascending and disjoint; empty if the viewer asks for all keys, and may read them. */
  private static List<Key> readablePrefixes(PageRequest request, Optional<Key> prefix) {
    List<Key> prefixes = new ArrayList<>();
    for (Key part : request.viewer().partsOf(Right.READ, prefix)) {
      if (prefixes.isEmpty() || !KeyRange.prefix(prefixes.getLast()).contains(part)) {
        prefixes.add(part);
      }
    }
    return prefixes;
  }

  private static <T> Page<T> page(
      List<KeyRange> ranges,
      Function<KeyRange, Stream<Row>> read,
      Function<Row, Optional<T>> show) {
    List<T> items = new ArrayList<>();
    long bytes = 0;
    for (KeyRange range : ranges) {
      for (Iterator<Row> rows = read.apply(range).iterator(); rows.hasNext(); ) {
        Row row = rows.next();
        if (items.size() == ITEMS_MAX || bytes >= SCANNED_BYTES_MAX) {
          return new Page<>(items, KeyNames.of(row.key()));
        }
        show.apply(row).ifPresent(items::add);
        bytes += bytes(row);
      }
    }
    return new Page<>(items, null);
  }
}
