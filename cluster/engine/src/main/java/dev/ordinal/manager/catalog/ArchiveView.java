package dev.ordinal.manager.catalog;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.collect.Streams;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows archived rows under their former keys, among the live rows. A live row hides an archived
 * one.
 */
record ArchiveView(ReadView live, ArchiveReader archive) implements ReadView {
  private static final int PAGE_ROWS = 256;

  private static final List<Key> PREFIXES =
      Stream.of("tasks/", "tags/task/", "never-placed/", "jobs/", "job-requests/", "receipts/")
          .map(kind -> Key.of(Keys.ROOT.text() + kind))
          .toList();

  private static boolean mayBeArchived(Key key) {
    return PREFIXES.stream().anyMatch(key::startsWith);
  }

  @Override
  public HistoryId history() {
    return live.history();
  }

  @Override
  public OrderId order() {
    return live.order();
  }

  @Override
  public Optional<Row> get(Key key) {
    return live.get(key).or(() -> Optional.ofNullable(archived(Stream.of(key)).get(key)));
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> keys) {
    Map<Key, Row> found = new HashMap<>(live.getAll(keys));
    found.putAll(archived(keys.stream().filter(key -> !found.containsKey(key))));
    Map<Key, Row> ordered = new LinkedHashMap<>();
    keys.forEach(key -> ordered.computeIfAbsent(key, found::get));
    return ordered;
  }

  private Map<Key, Row> archived(Stream<Key> missing) {
    List<Key> keys = missing.filter(ArchiveView::mayBeArchived).map(ArchiveKeys::of).toList();
    return keys.isEmpty()
        ? Map.of()
        : archive.getAll(live, keys).values().stream()
            .map(ArchiveView::restored)
            .collect(Collectors.toMap(Row::key, row -> row));
  }

  private static Row restored(Row row) {
    return row.withKey(ArchiveKeys.live(row.key()));
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    if (!mayBeArchived(range.start())) {
      return live.scan(range);
    }
    Stream<Row> archived =
        archive.scan(live, ArchiveKeys.of(range), PAGE_ROWS).map(ArchiveView::restored);
    // The live row is the later one, because it was created after the other had left.
    PeekingIterator<Row> all =
        Iterators.peekingIterator(
            Iterators.mergeSorted(
                List.of(live.scan(range).iterator(), archived.iterator()),
                Comparator.comparing(Row::key).thenComparing(Row::modifiedAt)));
    return Streams.stream(all).filter(row -> !all.hasNext() || !all.peek().key().equals(row.key()));
  }
}
