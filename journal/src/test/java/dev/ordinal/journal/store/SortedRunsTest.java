package dev.ordinal.journal.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SortedRunsTest {
  private final Random random = new Random(1);
  private final ByteLog log = new ByteLog();
  private final NavigableSet<String> all = new TreeSet<>();

  /** Each record adds its keys in ascending order. */
  @ParameterizedTest
  @ValueSource(ints = {1, 6, 200})
  void keysAscendHoweverTheyArrive(int recordKeysMax) {
    SortedRuns runs = new SortedRuns(log);
    for (int round = 0; round < 12; round++) {
      List<Integer> positions = new ArrayList<>();
      for (int records = random.nextInt(12); records > 0; records--) {
        newKeys(1 + random.nextInt(recordKeysMax))
            .forEach(key -> positions.add(log.append(0, key.getBytes(US_ASCII))));
      }
      runs = runs.with(positions.stream().mapToInt(Integer::intValue).toArray());

      String first = Integer.toString(random.nextInt(50_000));
      assertThat(keys(runs.from(first.getBytes(US_ASCII))))
          .isEqualTo(List.copyOf(all.tailSet(first)));
    }
  }

  /** They lie close together or far apart, so merging meets both long and short streaks. */
  private List<String> newKeys(int count) {
    int base = random.nextInt(100_000);
    int spread = random.nextBoolean() ? 4 * count : 100_000;
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String key = Integer.toString(base + random.nextInt(spread));
      if (all.add(key)) {
        keys.add(key);
      }
    }
    Collections.sort(keys);
    return keys;
  }

  private List<String> keys(SortedRuns.Cursor cursor) {
    List<String> keys = new ArrayList<>();
    for (int position = cursor.next(); position != 0; position = cursor.next()) {
      keys.add(new String(log.content(position), US_ASCII));
    }
    return keys;
  }
}
