package dev.ordinal.journal.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class KeyNumbersTest {
  @Test
  void keysKeepTheNumbersOfTheirArrivalWhileTheTableGrows() {
    Random random = new Random(1);
    KeyNumbers numbers = new KeyNumbers(0);
    Map<Key, Integer> model = new HashMap<>();
    for (int step = 0; step < 3_000; step++) {
      Key key = Key.of("x".repeat(random.nextInt(20)) + random.nextInt(100));
      assertThat(numbers.find(key)).isEqualTo(model.getOrDefault(key, -1));

      model.putIfAbsent(key, model.size());

      assertThat(numbers.add(key)).isEqualTo(model.get(key)).isLessThan(numbers.capacity());
      assertThat(numbers.key(numbers.find(key))).isEqualTo(key);
    }
    assertThat(numbers.size()).isEqualTo(model.size());
  }
}
