package dev.ordinal.client.internal.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.feed.StreamGapException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowTreeTest {
  private static Key key(int number) {
    return Key.of(Integer.toString(100_000 + number));
  }

  /** Each run grows to several levels, and shrinks to nothing. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void everyVersionStaysEqualToASortedMap(int seed) throws StreamGapException {
    Random random = new Random(seed);
    NavigableMap<Key, Row> model = new TreeMap<>();
    RowTree tree = RowTree.EMPTY;
    for (int step = 1; step < 100 || !model.isEmpty(); step++) {
      List<Row> rowsBefore = List.copyOf(model.values());
      RowTree before = tree;
      int from = random.nextInt(4_000);
      NavigableSet<Key> keys = new TreeSet<>();
      random
          .ints(1L << random.nextInt(11), from, from + (1 << random.nextInt(12)))
          .forEach(number -> keys.add(key(number)));
      if (step >= 100) {
        model.keySet().stream().filter(key -> random.nextInt(3) == 0).forEach(keys::add);
      }

      tree = tree.with(new ModelEdits(List.copyOf(keys), model, random, step));

      assertThat(before.scan(KeyRange.all()).toList()).isEqualTo(rowsBefore);
      assertThat(tree.size()).isEqualTo(model.size());
      Key end = key(from + 1 + random.nextInt(200));
      assertThat(tree.scan(KeyRange.between(key(from), end)).toList())
          .isEqualTo(List.copyOf(model.subMap(key(from), end).values()));
      assertThat(tree.get(end)).isEqualTo(model.get(end));
    }
    assertThat(tree).isEqualTo(RowTree.EMPTY);
  }

  /** The later the step, the more keys it deletes. */
  private record ModelEdits(List<Key> keys, Map<Key, Row> model, Random random, int step)
      implements RowTree.Edits {
    @Override
    public int count() {
      return keys.size();
    }

    @Override
    public Key key(int index) {
      return keys.get(index);
    }

    @Override
    public @Nullable Row apply(int index, @Nullable Row present) {
      assertThat(present).isSameAs(model.get(key(index)));
      return model.compute(
          key(index),
          (key, old) ->
              random.nextInt(100) < step ? null : Row.of(key, Value.of(""), OrderId.of(step)));
    }
  }

  @Test
  void keysThatAreNotAscendingAreAGap() {
    Row row = Row.of(key(1), Value.of(""), OrderId.of(1));

    assertThatThrownBy(() -> RowTree.EMPTY.with(List.of(row, row)))
        .isInstanceOf(StreamGapException.class);
  }
}
