package dev.ordinal.client.internal.watch;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the views of a {@link PoolWatch} have in common, however they hold their pools. */
abstract class PoolView implements PoolWatch.View {
  private final HistoryId history;
  private final OrderId order;

  PoolView(HistoryId history, OrderId order) {
    this.history = history;
    this.order = order;
  }

  abstract int size();

  abstract @Nullable Pool find(Key key);

  /** All pools, ascending by key. */
  abstract Iterator<Map.Entry<Key, Pool>> ascending();

  @Override
  public final HistoryId history() {
    return history;
  }

  @Override
  public final OrderId order() {
    return order;
  }

  @Override
  public final Map<Key, Pool> pools() {
    return Collections.unmodifiableMap(new Pools());
  }

  /** Merges the two ascending lists of pools. */
  @Override
  public List<PoolWatch.Change> changesSince(PoolWatch.View earlier) {
    List<PoolWatch.Change> changes = new ArrayList<>();
    Iterator<Map.Entry<Key, Pool>> olds = earlier.pools().entrySet().iterator();
    Iterator<Map.Entry<Key, Pool>> news = ascending();
    Map.Entry<Key, Pool> before = next(olds);
    for (Map.Entry<Key, Pool> after = next(news); after != null; after = next(news)) {
      for (; before != null && before.getKey().compareTo(after.getKey()) < 0; before = next(olds)) {
        changes.add(new PoolWatch.Change(before.getKey(), before.getValue(), null));
      }
      Pool was = null;
      if (before != null && before.getKey().equals(after.getKey())) {
        was = before.getValue();
        before = next(olds);
      }
      if (was == null || !was.equals(after.getValue())) {
        changes.add(new PoolWatch.Change(after.getKey(), was, after.getValue()));
      }
    }
    for (; before != null; before = next(olds)) {
      changes.add(new PoolWatch.Change(before.getKey(), before.getValue(), null));
    }
    return changes;
  }

  private static Map.@Nullable Entry<Key, Pool> next(Iterator<Map.Entry<Key, Pool>> pools) {
    return pools.hasNext() ? pools.next() : null;
  }

  @Override
  public final String toString() {
    return "PoolWatch.View[order=" + order + ", pools=" + size() + "]";
  }

  private final class Pools extends AbstractMap<Key, Pool> {
    @Override
    public @Nullable Pool get(Object key) {
      return key instanceof Key known ? find(known) : null;
    }

    @Override
    public boolean containsKey(Object key) {
      return get(key) != null;
    }

    @Override
    public Set<Entry<Key, Pool>> entrySet() {
      return new AbstractSet<>() {
        @Override
        public Iterator<Entry<Key, Pool>> iterator() {
          return ascending();
        }

        @Override
        public int size() {
          return PoolView.this.size();
        }
      };
    }
  }
}
