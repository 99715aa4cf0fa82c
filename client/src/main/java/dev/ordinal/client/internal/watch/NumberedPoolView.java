package dev.ordinal.client.internal.watch;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Pools in an array, by the numbers that their stream has given them. A view with changes copies
 * that array, at four bytes a pool. Views share their {@link Index} until a pool is created or
 * deleted, and they share the pools that have not changed.
 */
final class NumberedPoolView extends PoolView {
  private final Index index;
  private final Revision revision;

  /** The keys of all pools, ascending, and the number of each. */
  static final class Index {
    static final Index EMPTY = new Index(new Key[0], new int[0]);

    final Key[] keys;
    final int[] numbers;

    /** By number, the position of each pool in the two other arrays. */
    final int[] positions;

    Index(Key[] keys, int[] numbers) {
      this.keys = keys;
      this.numbers = numbers;
      this.positions = new int[Arrays.stream(numbers).max().orElse(-1) + 1];
      for (int position = 0; position < numbers.length; position++) {
        positions[numbers[position]] = position;
      }
    }
  }

  /** The pools after an update that has changed some. It takes both arguments over. */
  static final class Revision {
    static final Revision NONE = new Revision(0, new Pool[0], new BitSet());

    private final long count;
    private final @Nullable Pool[] byNumber;

    /** The positions of the pools that differ from the previous revision, if that had its index. */
    private final BitSet changed;

    private Revision(long count, @Nullable Pool[] byNumber, BitSet changed) {
      this.count = count;
      this.byNumber = byNumber;
      this.changed = changed;
    }

    Revision next(@Nullable Pool[] nextByNumber, BitSet nextChanged) {
      return new Revision(count + 1, nextByNumber, nextChanged);
    }
  }

  NumberedPoolView(HistoryId history, OrderId order, Index index, Revision revision) {
    super(history, order);
    this.index = index;
    this.revision = revision;
  }

  @Override
  int size() {
    return index.keys.length;
  }

  @Override
  @Nullable Pool find(Key key) {
    int position = Arrays.binarySearch(index.keys, key);
    return position < 0 ? null : poolAt(position);
  }

  private Pool poolAt(int position) {
    return Objects.requireNonNull(revision.byNumber[index.numbers[position]]);
  }

  @Override
  Iterator<Map.Entry<Key, Pool>> ascending() {
    return new Iterator<>() {
      private int position;

      @Override
      public boolean hasNext() {
        return position < size();
      }

      @Override
      public Map.Entry<Key, Pool> next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return Map.entry(index.keys[position], poolAt(position++));
      }
    };
  }

  /**
   * With a shared index this compares only references. After a single update it knows the changes,
   * so its time does not grow with the number of pools.
   */
  @Override
  @SuppressWarnings("ReferenceEquality")
  public List<PoolWatch.Change> changesSince(PoolWatch.View earlier) {
    if (!(earlier instanceof NumberedPoolView old) || old.index != index) {
      return super.changesSince(earlier);
    }
    BitSet changed = revision.changed;
    if (old.revision.count != revision.count - 1) {
      changed = new BitSet(size());
      for (int position = 0; position < size(); position++) {
        changed.set(position, old.poolAt(position) != poolAt(position));
      }
    }
    List<PoolWatch.Change> changes = new ArrayList<>(changed.cardinality());
    for (int at = changed.nextSetBit(0); at >= 0; at = changed.nextSetBit(at + 1)) {
      changes.add(new PoolWatch.Change(index.keys[at], old.poolAt(at), poolAt(at)));
    }
    return changes;
  }
}
