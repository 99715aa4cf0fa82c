package dev.ordinal.manager.catalog;

import com.google.common.collect.Iterators;
import com.google.common.collect.Streams;
import dev.ordinal.client.Change;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The rows of the clusters at an earlier order ID: a view of the mirror, and the state of the keys
 * that differ from it. So it costs as much as the changes, not as the clusters.
 */
final class PastView implements Mirror.View {
  /** Beyond this distance, reading all rows is cheaper than reading the journal. */
  private static final long RECORDS_MAX = 200_000;

  private final ReadView mirrored;
  private final OrderId order;

  /** An empty value: the key did not exist. */
  private final TreePMap<Key, Optional<Row>> differing;

  private final List<Key> changedKeys;

  PastView(ReadView near, OrderId order, Map<Key, Optional<Row>> changes) {
    this.order = order;
    this.changedKeys = List.copyOf(changes.keySet());
    this.mirrored = near instanceof PastView past ? past.mirrored : near;
    TreePMap<Key, Optional<Row>> rows =
        near instanceof PastView past ? past.differing : TreePMap.empty();
    for (Map.Entry<Key, Optional<Row>> change : changes.entrySet()) {
      // A key that neither view has needs no entry. Scans would have to skip each such one.
      boolean isAbsent = change.getValue().isEmpty() && mirrored.get(change.getKey()).isEmpty();
      rows = isAbsent ? rows.minus(change.getKey()) : rows.plus(change.getKey(), change.getValue());
    }
    this.differing = rows;
  }

  /**
   * Reads the state at {@code order} as a difference from {@code near}, which may be earlier or
   * later.
   *
   * @throws OrdinalException if the store does not retain it, or does not answer
   */
  static PastView read(OrdinalClient client, ReadView near, OrderId order) {
    if (Math.abs(near.order().value() - order.value()) > RECORDS_MAX) {
      return new PastView(near, order, compared(near, client.snapshot(Consistency.at(order))));
    }
    return new PastView(
        near,
        order,
        order.isBefore(near.order())
            ? undone(client, near.history(), order, near.order())
            : replayed(client, near.order(), order));
  }

  /** The rows that these transactions left. */
  private static Map<Key, Optional<Row>> replayed(
      OrdinalClient client, OrderId after, OrderId through) {
    Map<Key, Optional<Row>> changes = new TreeMap<>();
    forEachChange(
        client,
        after,
        through,
        (change, order) ->
            changes.put(
                change.key(),
                Optional.ofNullable(change.content())
                    .map(content -> new Row(change.key(), content, order))));
    return changes;
  }

  /** The rows that these transactions replaced. */
  private static Map<Key, Optional<Row>> undone(
      OrdinalClient client, HistoryId history, OrderId after, OrderId through) {
    Map<Key, Optional<Row>> changes = new TreeMap<>();
    List<Key> existing = new ArrayList<>();
    forEachChange(
        client,
        after,
        through,
        (change, _) -> {
          boolean isFirst = changes.putIfAbsent(change.key(), Optional.empty()) == null;
          if (isFirst && !change.priorOrder().equals(OrderId.NONE)) {
            existing.add(change.key());
          }
        });
    PastReads.rows(client, history, after, existing)
        .forEach((key, row) -> changes.put(key, Optional.of(row)));
    return changes;
  }

  private static void forEachChange(
      OrdinalClient client, OrderId after, OrderId through, BiConsumer<Change, OrderId> reader) {
    PastReads.records(
        client,
        after,
        through,
        record -> record.changes().forEach(each -> reader.accept(each, record.order())));
  }

  /** The rows of {@code past} that differ from {@code near}. */
  private static Map<Key, Optional<Row>> compared(ReadView near, Snapshot past) {
    Map<Key, Optional<Row>> changes = new TreeMap<>();
    KeyRange all = KeyRange.prefix(Keys.ROOT);
    near.scan(all).forEach(row -> changes.put(row.key(), Optional.empty()));
    past.scan(all).forEach(row -> keep(row, near, changes));
    return changes;
  }

  private static void keep(Row row, ReadView near, Map<Key, Optional<Row>> changes) {
    if (near.get(row.key()).filter(row::equals).isPresent()) {
      changes.remove(row.key());
    } else {
      changes.put(row.key(), Optional.of(row));
    }
  }

  /** The keys that differ from the view that this one was read from. */
  Stream<Key> changedKeys() {
    return changedKeys.stream();
  }

  @Override
  public HistoryId history() {
    return mirrored.history();
  }

  @Override
  public OrderId order() {
    return order;
  }

  @Override
  public Optional<Row> get(Key key) {
    Optional<Row> row = differing.get(key);
    return row == null ? mirrored.get(key) : row;
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    Key end = range.end();
    SortedMap<Key, Optional<Row>> changed =
        end == null ? differing.tailMap(range.start()) : differing.subMap(range.start(), end);
    if (changed.isEmpty()) {
      return mirrored.scan(range);
    }
    return Streams.stream(
        Iterators.mergeSorted(
            List.of(
                mirrored.scan(range).filter(row -> !changed.containsKey(row.key())).iterator(),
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
