package dev.ordinal.client.internal.transact;

import com.google.common.collect.Iterators;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.mirror.MirrorView;
import dev.ordinal.client.internal.read.StoreSnapshot;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The whole store at the order ID of a mirror's view. It asks only for what the mirror lacks. */
final class ReadThroughView implements ReadView {
  private final MirrorView mirrored;
  private final ReadView store;

  private ReadThroughView(MirrorView mirrored, ReadView store) {
    this.mirrored = mirrored;
    this.store = store;
  }

  /** The scope of an application's own view is unknown, so the store answers all its reads. */
  static ReadView of(Mirror.View view, Calls calls) {
    ReadView store = StoreSnapshot.asOf(calls, view);
    return view instanceof MirrorView mirrored ? new ReadThroughView(mirrored, store) : store;
  }

  @Override
  public HistoryId history() {
    return mirrored.history();
  }

  @Override
  public OrderId order() {
    return mirrored.order();
  }

  @Override
  public Optional<Row> get(Key key) {
    return isMirrored(key) ? Optional.ofNullable(mirrored.rows().get(key)) : store.get(key);
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> keys) {
    Map<Key, Row> fetched = store.getAll(keys.stream().filter(key -> !isMirrored(key)).toList());
    Map<Key, Row> rows = new LinkedHashMap<>();
    for (Key key : keys) {
      Row row = isMirrored(key) ? mirrored.rows().get(key) : fetched.get(key);
      if (row != null) {
        rows.put(key, row);
      }
    }
    return rows;
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    List<KeyRange> parts = mirrored.scope().split(range);
    if (parts.size() == 1) {
      return scanPart(range);
    }
    // The iterator of a flatMap would fetch all pages of a part at once.
    Iterator<Iterator<Row>> rows = parts.stream().map(part -> scanPart(part).iterator()).iterator();
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(Iterators.concat(rows), Spliterator.ORDERED), false);
  }

  private Stream<Row> scanPart(KeyRange part) {
    return isMirrored(part.start()) ? mirrored.rows().scan(part) : store.scan(part);
  }

  private boolean isMirrored(Key key) {
    return mirrored.scope().contains(key);
  }
}
