package dev.ordinal.console.page;

import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.source.LivePools;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.source.StoreContents;
import dev.ordinal.console.view.KeyNames;
import dev.ordinal.console.view.PoolMap;
import dev.ordinal.console.view.ShownPool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** The resource pools under a prefix, as a list and as a map. */
record PoolPages(Sources sources, LivePools live, Holders holders) {
  private static final int READS_AT_ONCE = 16;

  /**
   * A pool or a name.
   *
   * @param claimants the first rows that reserve or hold it, if they are known
   */
  record PoolLine(String key, ShownPool pool, List<String> claimants) {}

  KeyPaged<PoolLine> pools(PageRequest request) {
    ReadableKeys keys =
        ReadableKeys.of(request.viewer(), request.key("prefix")).from(request.key("first"));
    ReadableKeys rows = ReadableKeys.of(request.viewer(), Optional.empty());
    KeyPaged<Map.Entry<Key, Pool>> page = find(request, keys, _ -> true, KeyPaged.ITEMS_MAX);
    return new KeyPaged<>(
        page.items().stream()
            .gather(Gatherers.mapConcurrent(READS_AT_ONCE, each -> line(request, each, rows)))
            .toList(),
        page.next());
  }

  private PoolLine line(PageRequest request, Map.Entry<Key, Pool> pool, ReadableKeys rows) {
    return new PoolLine(
        KeyNames.of(pool.getKey()),
        ShownPool.of(pool.getValue()),
        request.at().isEmpty()
            ? holders.briefClaimants(pool.getKey(), pool.getValue(), rows)
            : List.of());
  }

  /** Names are no capacity, so the map leaves them out. */
  PoolMap map(PageRequest request) {
    ReadableKeys keys = ReadableKeys.of(request.viewer(), request.key("prefix"));
    KeyPaged<Map.Entry<Key, Pool>> found =
        find(request, keys, pool -> !pool.isName(), PoolMap.POOLS_MAX + 1);
    if (found.next() != null && found.items().size() <= PoolMap.POOLS_MAX) {
      throw new Denied(
          Denied.Reason.INVALID,
          "The console reads at most %d MiB for this map. Type the prefix of your pools."
              .formatted(KeyPaged.SEARCHED_BYTES_MAX >> 20));
    }
    return PoolMap.of(found.items(), request.text("resource"));
  }

  /** A watch has the present pools apart from all other rows, but needs the right to subscribe. */
  private KeyPaged<Map.Entry<Key, Pool>> find(
      PageRequest request, ReadableKeys keys, Predicate<Pool> isWanted, int count) {
    Optional<Map<Key, Pool>> watched =
        request.at().isPresent()
            ? Optional.empty()
            : StoreContents.unlessRefused(
                () -> Optional.of(live.latest(keys.prefixes())), Optional.empty());
    if (watched.isEmpty()) {
      Predicate<Row> isPool = row -> row.isPool() && isWanted.test(row.pool());
      return KeyPaged.search(
              keys,
              sources.snapshot(request.at())::scan,
              isPool,
              count,
              KeyPaged.SEARCHED_BYTES_MAX)
          .map(row -> Map.entry(row.key(), row.pool()));
    }
    List<Map.Entry<Key, Pool>> pools =
        watched.get().entrySet().stream()
            .filter(each -> keys.contains(each.getKey()) && isWanted.test(each.getValue()))
            .limit(count + 1L)
            .toList();
    return pools.size() > count
        ? new KeyPaged<>(pools.subList(0, count), KeyNames.of(pools.getLast().getKey()))
        : new KeyPaged<>(pools, null);
  }
}
