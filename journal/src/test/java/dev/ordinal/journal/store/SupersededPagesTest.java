package dev.ordinal.journal.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cursor finds the same rows, however checkpoints have divided them into pages and runs. */
final class SupersededPagesTest {
  private static final byte[] KEY_BYTES = {0, 0, 1, 'a', -1};
  private static final List<Long> GENERATIONS = List.of(1L, 2L, 300L);

  private final StateDatabase database = new MemoryDatabase();
  private final NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
  private long order;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void seeksAndStepsAgreeWithASortedMap(long seed) {
    Random random = new Random(seed);
    for (long generation : GENERATIONS) {
      for (int left = random.nextInt(2 * SupersededPages.RUNS_MAX); left > 0; left--) {
        checkpoint(generation, random.nextInt(5) > 0, rows(generation, random));
      }
    }
    for (int round = 0; round < 30; round++) {
      walk(GENERATIONS.get(random.nextInt(GENERATIONS.size())), random);
    }
  }

  private void walk(long generation, Random random) {
    byte[] end =
        random.nextBoolean()
            ? SupersededRow.end(generation)
            : SupersededRow.start(generation, key(random));
    NavigableMap<byte[], byte[]> rows = model.headMap(end, false);
    try (var plain = database.cursor(StateFamily.SUPERSEDED, end);
        var pages = database.cursor(StateFamily.SUPERSEDED, null)) {
      SupersededCursor cursor = new SupersededCursor(plain, pages, end);
      byte[] first = SupersededRow.start(generation, key(random));
      boolean isHere = cursor.seek(first);
      Map.Entry<byte[], byte[]> expected = rows.ceilingEntry(first);
      while (expected != null) {
        assertThat(isHere).isTrue();
        assertThat(cursor.row()).isEqualTo(expected.getKey());
        assertThat(cursor.value()).isEqualTo(expected.getValue());
        byte[] nextKey = SupersededRow.key(generation, SupersededRow.keyOf(cursor.row()), -1);
        boolean skipsKey = random.nextInt(4) == 0;
        isHere = skipsKey ? cursor.seek(nextKey) : cursor.next();
        expected = rows.higherEntry(skipsKey ? nextKey : expected.getKey());
      }
      assertThat(isHere).isFalse();
    }
  }

  @Test
  void aGenerationHasABoundedNumberOfRuns() {
    for (int i = 0; i < SupersededPages.RUNS_MAX + 2; i++) {
      checkpoint(1, true, twoSmallRows());
    }

    assertThat(storedRows()).hasSize(SupersededPages.RUNS_MAX + 2 * 2);
  }

  @Test
  void aPageThatIsCutOffIsReportedAsDamage() {
    checkpoint(1, true, twoSmallRows());
    byte[] key = storedRows().getFirst();
    byte[] page = requireNonNull(database.get(StateFamily.SUPERSEDED, key));

    for (int length = 0; length < page.length; length++) {
      database.write(new RowBatch().put(StateFamily.SUPERSEDED, key, Arrays.copyOf(page, length)));
      try (var rows = database.cursor(StateFamily.SUPERSEDED, null)) {
        SupersededCursor cursor = new SupersededCursor(rows, rows, SupersededRow.end(1));
        assertThatThrownBy(() -> cursor.seek(model.lastKey())).isInstanceOf(StorageFailure.class);
      }
    }
  }

  private List<byte[]> storedRows() {
    List<byte[]> keys = new ArrayList<>();
    database.scan(StateFamily.SUPERSEDED, new byte[0], null, (row, _) -> keys.add(row));
    return keys;
  }

  private void checkpoint(long generation, boolean inPages, NavigableMap<byte[], byte[]> rows) {
    SupersededPages pages =
        inPages ? SupersededPages.nextRun(database, generation) : SupersededPages.none();
    RowBatch batch = new RowBatch();
    rows.forEach((row, value) -> pages.add(row, value, batch));
    pages.endPage(batch);
    database.write(batch);
    model.putAll(rows);
  }

  private NavigableMap<byte[], byte[]> twoSmallRows() {
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    rows.put(SupersededRow.key(1, Key.of("a"), ++order), new byte[8]);
    rows.put(SupersededRow.key(1, Key.of("b"), ++order), new byte[8]);
    return rows;
  }

  /** A few values are larger than a page. */
  private NavigableMap<byte[], byte[]> rows(long generation, Random random) {
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    for (int left = random.nextInt(40); left > 0; left--) {
      byte[] value = new byte[1 + random.nextInt(random.nextInt(8) == 0 ? 9_000 : 900)];
      random.nextBytes(value);
      rows.put(SupersededRow.key(generation, key(random), ++order), value);
    }
    return rows;
  }

  private static Key key(Random random) {
    byte[] key = new byte[random.nextInt(4)];
    for (int i = 0; i < key.length; i++) {
      key[i] = KEY_BYTES[random.nextInt(KEY_BYTES.length)];
    }
    return Key.wrap(key);
  }
}
