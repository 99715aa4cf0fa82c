package dev.ordinal.manager.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PoolTest {
  private static final Pool.Terms TERMS = new Pool.Terms(2, 5, Duration.ofMillis(10));

  private static Pool after(Pool pool, long millis, String... holders) {
    return pool.heldBy(List.of(holders), TERMS, new Moment(millis));
  }

  @Test
  void anUnusedNumberComesFirstAndThenTheLongestFree() {
    Pool pool = after(after(after(Pool.EMPTY, 0, "a", "b"), 1, "a"), 2);

    assertThat(after(pool, 99, "c", "d", "e", "f").held())
        .isEqualTo(Map.of("c", 4, "d", 3, "e", 2));
  }

  @Test
  void noNumberHasTwoHoldersOrReturnsEarlyOrGetsLost() {
    Random chance = new Random(1);
    Map<Integer, Long> freedAt = new HashMap<>();
    Pool pool = Pool.EMPTY;
    for (long now = 0; now < 5_000; now++) {
      Pool next =
          after(
              pool,
              now,
              Stream.of("a", "b", "c", "d")
                  .filter(_ -> chance.nextInt(9) > 0)
                  .toArray(String[]::new));
      MapDifference<String, Integer> change = Maps.difference(pool.held(), next.held());
      assertThat(change.entriesDiffering()).isEmpty();
      assertThat(next.held().values()).doesNotHaveDuplicates().isSubsetOf(2, 3, 4);
      for (int number : change.entriesOnlyOnLeft().values()) {
        freedAt.put(number, now);
      }
      for (int number : change.entriesOnlyOnRight().values()) {
        assertThat(now - freedAt.getOrDefault(number, -10L)).isGreaterThanOrEqualTo(10);
      }
      pool = next;
    }

    assertThat(after(after(pool, 6_000), 7_000, "x", "y", "z").held()).hasSize(3);
  }
}
