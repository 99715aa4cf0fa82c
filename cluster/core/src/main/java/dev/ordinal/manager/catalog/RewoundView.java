package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    Map<Key, Row> read = PastReads.rows(client, order, changed);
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
      return client.snapshot(Consistency.at(order)).scan(range);
    }
    SortedMap<Key, Row> rows = new TreeMap<>();
    present.scan(range).forEach(row -> rows.put(row.key(), row));
    for (Map.Entry<Key, OrderId> version : changedIn(range)) {
      rows.compute(version.getKey(), (_, _) -> replaced(version).orElse(null));
    }
    return rows.values().stream();
  }

  private List<Map.Entry<Key, OrderId>> changedIn(KeyRange range) {
    return versions.at(order.value(), range.start(), Objects.requireNonNull(range.end()));
  }

  private Optional<Row> replaced(Map.Entry<Key, OrderId> version) {
    if (version.getValue().equals(OrderId.NONE)) {
      return Optional.empty();
    }
    Row cached = cache.getIfPresent(version);
    return Optional.ofNullable(cached != null ? cached : readAhead(version.getKey()));
  }

  /** Also caches the next replaced rows of the kind, as a list asks for them one by one. */
  private @Nullable Row readAhead(Key first) {
    KeyRange kind = KeyRange.prefix(Keys.ROOT.text() + Keys.parts(first).get(1) + "/");
    Stream<Key> next =
        changedIn(new KeyRange(first, kind.end())).stream()
            .skip(1)
            .filter(
                each -> !each.getValue().equals(OrderId.NONE) && !cache.asMap().containsKey(each))
            .map(Map.Entry::getKey);
    Map<Key, Row> rows =
        PastReads.rows(
            client, order, Stream.concat(Stream.of(first), next).limit(READ_AHEAD).toList());
    rows.forEach((key, row) -> cache.put(Map.entry(key, row.modifiedAt()), row));
    return rows.get(first);
  }
}
