package dev.ordinal.console.past;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.collect.Maps;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Keys;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rows of the clusters at an earlier order ID. It takes unchanged rows from a later view of the
 * mirror, and reads the others from the store when they are needed. A scan must stay within one
 * kind of keys.
 */
final class RewoundView implements ReadView {
  private static final int READ_AHEAD = 100;

  private final OrdinalClient client;
  private final ReadView present;
  private final OrderId order;
  private final VersionChains<Key, OrderId> versions;
  private final Cache<Map.Entry<Key, OrderId>, Row> cache;

  /** The rows of the last read-ahead, which a full cache may have rejected. */
  private volatile Map<Key, Row> ahead = Map.of();

  /**
   * @param cache has rows by key and version; the views of one history share it
   */
  RewoundView(
      OrdinalClient client,
      ReadView present,
      OrderId order,
      VersionChains<Key, OrderId> versions,
      Cache<Map.Entry<Key, OrderId>, Row> cache) {
    this.client = client;
    this.present = present;
    this.order = order;
    this.versions = versions;
    this.cache = cache;
  }

  @Override
  public HistoryId history() {
    return present.history();
  }

  @Override
  public OrderId order() {
    return order;
  }

  @Override
  public Optional<Row> get(Key key) {
    if (UndoKind.of(key) != UndoKind.VERSION) {
      return Optional.ofNullable(getAll(List.of(key)).get(key));
    }
    return versions
        .at(order.value(), key)
        .map(version -> replaced(Map.entry(key, version)))
        .orElseGet(() -> present.get(key));
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> keys) {
    List<Key> changed = keys.stream().filter(key -> unchanged(key).isEmpty()).toList();
    Map<Key, Row> read = PastReads.rows(client, history(), order, changed);
    Map<Key, Row> rows = new LinkedHashMap<>();
    for (Key key : keys) {
      Optional.ofNullable(read.get(key))
          .or(() -> unchanged(key))
          .ifPresent(row -> rows.put(key, row));
    }
    return rows;
  }

  private Optional<Row> unchanged(Key key) {
    return present.get(key).filter(row -> !order.isBefore(row.modifiedAt()));
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    if (UndoKind.of(range.start()) != UndoKind.VERSION) {
      return PastReads.snapshot(client, history(), order).scan(range);
    }
    SortedMap<Key, Row> rows = new TreeMap<>();
    present.scan(range).forEach(row -> rows.put(row.key(), row));
    List<Map.Entry<Key, OrderId>> changed = changedIn(range);
    changed.forEach(version -> rows.remove(version.getKey()));
    rows.putAll(read(changed.stream().filter(RewoundView::exists).toList()));
    return rows.values().stream();
  }

  private List<Map.Entry<Key, OrderId>> changedIn(KeyRange range) {
    return versions.at(order.value(), range.start(), Objects.requireNonNull(range.end()));
  }

  private static boolean exists(Map.Entry<Key, OrderId> version) {
    return !version.getValue().equals(OrderId.NONE);
  }

  private Optional<Row> replaced(Map.Entry<Key, OrderId> version) {
    Key key = version.getKey();
    return exists(version)
        ? Optional.ofNullable(cache.getIfPresent(version))
            .or(() -> Optional.ofNullable(ahead.get(key)))
            .or(() -> Optional.ofNullable(readAhead(key).get(key)))
        : Optional.empty();
  }

  /** Also reads the next replaced rows of the kind, as a list asks for them one by one. */
  private Map<Key, Row> readAhead(Key first) {
    KeyRange kind = KeyRange.prefix(Keys.ROOT.text() + Keys.parts(first).get(1) + "/");
    Map<Key, Row> rows =
        read(
            versions
                .first(READ_AHEAD, order.value(), first, Objects.requireNonNull(kind.end()))
                .stream()
                .filter(RewoundView::exists)
                .toList());
    ahead = rows;
    return rows;
  }

  private Map<Key, Row> read(List<Map.Entry<Key, OrderId>> wanted) {
    Map<Map.Entry<Key, OrderId>, Row> rows =
        cache.getAll(
            wanted,
            missing -> {
              List<Key> keys = missing.stream().map(Map.Entry::getKey).toList();
              return Maps.uniqueIndex(
                  PastReads.rows(client, history(), order, keys).values(),
                  row -> Map.entry(row.key(), row.modifiedAt()));
            });
    return Maps.uniqueIndex(rows.values(), Row::key);
  }
}
