package dev.ordinal.console.past;

import com.google.common.collect.Iterators;
import com.google.common.collect.Streams;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** A view of the mirror in which {@link Backfill} has undone the changes of some keys. */
final class PatchedView implements ReadView {

  private final ReadView mirrored;
  private final OrderId order;

  /** An empty value: the key did not exist. */
  private final TreePMap<Key, Optional<Row>> differing;

  PatchedView(ReadView near, OrderId order, Map<Key, Optional<Row>> changes) {
    this.order = order;

    this.mirrored = near instanceof PatchedView past ? past.mirrored : near;
    TreePMap<Key, Optional<Row>> rows =
        near instanceof PatchedView past ? past.differing : TreePMap.empty();
    for (Map.Entry<Key, Optional<Row>> change : changes.entrySet()) {
      // A key that neither view has needs no entry. Scans would have to skip each such one.
      boolean isAbsent = change.getValue().isEmpty() && mirrored.get(change.getKey()).isEmpty();
      rows = isAbsent ? rows.minus(change.getKey()) : rows.plus(change.getKey(), change.getValue());
    }
    this.differing = rows;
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
}
