package dev.ordinal.manager.catalog;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Remembers the latest rows of a view whose reads ask the store. For one thread. */
final class CachedView implements ReadView {
  /** A transaction reads fewer. */
  private static final int ROWS_MAX = 8_192;

  private final ReadView stored;
  private final SequencedMap<Key, Optional<Row>> rows = new LinkedHashMap<>();

  /** Holds the revisions of families, which many jobs of a file share. */
  private final Map<KeyRange, List<Row>> definitions = new HashMap<>();

  CachedView(ReadView stored) {
    this.stored = stored;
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
    return Optional.ofNullable(getAll(List.of(key)).get(key));
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> keys) {
    List<Key> unknown = keys.stream().filter(key -> !rows.containsKey(key)).toList();
    Map<Key, Row> read = unknown.isEmpty() ? Map.of() : stored.getAll(unknown);
    Map<Key, Row> found = new LinkedHashMap<>();
    for (Key key : keys) {
      rows.getOrDefault(key, Optional.ofNullable(read.get(key)))
          .ifPresent(row -> found.put(key, row));
    }
    keys.forEach(key -> remember(key, found.get(key)));
    return found;
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    return Keys.DEFINITIONS.under().contains(range.start())
        ? definitions.computeIfAbsent(range, _ -> stored.scan(range).toList()).stream()
        : stored.scan(range).peek(row -> remember(row.key(), row));
  }

  private void remember(Key key, @Nullable Row row) {
    rows.putLast(key, Optional.ofNullable(row));
    if (rows.size() > ROWS_MAX) {
      rows.pollFirstEntry();
    }
  }
}
