package dev.ordinal.client;

import java.util.ArrayList;
import java.util.Arrays;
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
  private final @Nullable Pool[] byNumber;

  /** The keys of all pools, ascending, and the number of each. */
  static final class Index {
    static final Index EMPTY = new Index(new Key[0], new int[0]);

    final Key[] keys;
    final int[] numbers;

    Index(Key[] keys, int[] numbers) {
      this.keys = keys;
      this.numbers = numbers;
    }
  }

  /** Takes {@code byNumber} over. */
  NumberedPoolView(HistoryId history, OrderId order, Index index, @Nullable Pool[] byNumber) {
    super(history, order);
    this.index = index;
    this.byNumber = byNumber;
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
    return Objects.requireNonNull(byNumber[index.numbers[position]]);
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

  /** With a shared index this compares only references, and reads no key or pool. */
  @Override
  @SuppressWarnings("ReferenceEquality")
  public List<PoolWatch.Change> changesSince(PoolWatch.View earlier) {
    if (!(earlier instanceof NumberedPoolView old) || old.index != index) {
      return super.changesSince(earlier);
    }
    List<PoolWatch.Change> changes = new ArrayList<>();
    for (int position = 0; position < index.numbers.length; position++) {
      int number = index.numbers[position];
      if (old.byNumber[number] != byNumber[number]) {
        changes.add(
            new PoolWatch.Change(index.keys[position], old.byNumber[number], byNumber[number]));
      }
    }
    return changes;
  }
}
