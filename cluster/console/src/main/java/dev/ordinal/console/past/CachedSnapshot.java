package dev.ordinal.console.past;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Keys;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A snapshot of the store for a moment before the index. Lists ask for rows one by one, so it reads
 * each kind of rows with one scan. Tasks are too many to keep. A scan must stay within one kind.
 */
final class CachedSnapshot implements ReadView {
  private final ReadView stored;
  private final ReadView present;
  private final LoadingCache<String, SortedMap<Key, Row>> kinds =
      Caffeine.newBuilder().build(this::read);

  CachedSnapshot(ReadView stored, ReadView present) {
    this.stored = stored;
    this.present = present;
  }

  /** An unchanged row is that of the mirror, so it takes no memory and is not parsed again. */
  private SortedMap<Key, Row> read(String kind) {
    ImmutableSortedMap.Builder<Key, Row> rows = ImmutableSortedMap.naturalOrder();
    stored
        .scan(KeyRange.prefix(Keys.ROOT.text() + kind + "/"))
        .map(row -> present.get(row.key()).filter(row::equals).orElse(row))
        .forEach(row -> rows.put(row.key(), row));
    return rows.buildOrThrow();
  }

  private SortedMap<Key, Row> kindOf(Key key) {
    return kinds.get(Keys.parts(key).get(1));
  }

  @Override
  public HistoryId history() {
    return stored.history();
  }

  @Override
  public OrderId order() {
    return stored.order();
  }

  @Override
  public Optional<Row> get(Key key) {
    return Keys.TASKS.has(key) ? stored.get(key) : Optional.ofNullable(kindOf(key).get(key));
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> keys) {
    Map<Key, Row> rows = new LinkedHashMap<>();
    Iterables.partition(keys, PastReads.KEYS_IN_READ)
        .forEach(some -> rows.putAll(stored.getAll(some)));
    return rows;
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    return Keys.TASKS.has(range.start())
        ? stored.scan(range)
        : kindOf(range.start())
            .subMap(range.start(), Objects.requireNonNull(range.end()))
            .values()
            .stream();
  }
}
