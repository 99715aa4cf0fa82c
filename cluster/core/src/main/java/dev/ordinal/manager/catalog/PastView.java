package dev.ordinal.manager.catalog;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.ordinal.client.Change;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRange;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rows of the clusters at an earlier order ID: a later view, and the earlier state of the keys
 * that have changed in between. So it costs as much as the changes, not as the clusters.
 */
final class PastView implements Mirror.View {
  /** Further back, reading all rows is cheaper than reading the journal. */
  private static final long RECORDS_MAX = 200_000;

  private static final int KEYS_IN_READ = 500;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Mirror.View later;
  private final OrderId order;

  /** An empty value: the key did not exist. */
  private final NavigableMap<Key, Optional<Row>> earlier;

  private PastView(Mirror.View later, OrderId order, NavigableMap<Key, Optional<Row>> earlier) {
    this.later = later;
    this.order = order;
    this.earlier = earlier;
  }

  /**
   * Reads the state at {@code order}, which is before {@code later}.
   *
   * @throws OrdinalException if the store does not retain it, or does not answer
   */
  static PastView read(OrdinalClient client, Mirror.View later, OrderId order) {
    Snapshot past = client.snapshot(Consistency.at(order));
    NavigableMap<Key, Optional<Row>> earlier = new TreeMap<>();
    if (later.order().value() - order.value() > RECORDS_MAX) {
      KeyRange all = KeyRange.prefix(Keys.ROOT);
      later.scan(all).forEach(row -> earlier.put(row.key(), Optional.empty()));
      past.scan(all).forEach(row -> keep(row, later, earlier));
      return new PastView(later, order, earlier);
    }
    List<Key> existed = new ArrayList<>();
    new JournalRange(order, later.order(), List.of(Keys.ROOT))
        .forEach(
            client,
            PATIENCE,
            (record, _) -> record.changes().forEach(change -> note(change, earlier, existed)));
    for (List<Key> keys : Lists.partition(existed, KEYS_IN_READ)) {
      past.getAll(keys).forEach((key, row) -> earlier.put(key, Optional.of(row)));
    }
    return new PastView(later, order, earlier);
  }

  private static void keep(Row row, ReadView later, Map<Key, Optional<Row>> earlier) {
    if (later.get(row.key()).filter(row::equals).isPresent()) {
      earlier.remove(row.key());
    } else {
      earlier.put(row.key(), Optional.of(row));
    }
  }

  /** The first change of a key tells whether it existed. */
  private static void note(Change change, Map<Key, Optional<Row>> earlier, List<Key> existed) {
    boolean isFirst = earlier.putIfAbsent(change.key(), Optional.empty()) == null;
    if (isFirst && !change.priorOrder().equals(OrderId.NONE)) {
      existed.add(change.key());
    }
  }

  /** The keys that differ from the later view. */
  Stream<Key> changedKeys() {
    return earlier.keySet().stream();
  }

  @Override
  public HistoryId history() {
    return later.history();
  }

  @Override
  public OrderId order() {
    return order;
  }

  @Override
  public Optional<Row> get(Key key) {
    Optional<Row> row = earlier.get(key);
    return row == null ? later.get(key) : row;
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    Key end = range.end();
    SortedMap<Key, Optional<Row>> changed =
        end == null ? earlier.tailMap(range.start()) : earlier.subMap(range.start(), end);
    if (changed.isEmpty()) {
      return later.scan(range);
    }
    return Streams.stream(
        Iterators.mergeSorted(
            List.of(
                later.scan(range).filter(row -> !changed.containsKey(row.key())).iterator(),
                changed.values().stream()
                    .filter(Optional::isPresent)
                    .map(Optional::get)
                    .iterator()),
            Comparator.comparing(Row::key)));
  }

  @Override
  public int size() {
    return (int) scan(KeyRange.all()).count();
  }
}
