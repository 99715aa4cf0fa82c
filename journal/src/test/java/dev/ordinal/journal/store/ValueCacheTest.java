package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ValueCacheTest {
  private static final int ROOM = 64 << 10;
  private static final Key KEY = Key.of("k");

  private final ValueCache cache = new ValueCache(ROOM);

  @Test
  void whatIsFoundIsTheValueOfThatOrderId() {
    SplittableRandom random = new SplittableRandom(1);
    Map<Key, Long> orders = new HashMap<>();
    int found = 0;
    for (long order = 1; order <= 20_000; order++) {
      Key key = Key.of("key-" + random.nextInt(600));
      long last = orders.getOrDefault(key, 0L);
      Value value = cache.find(key, last);
      if (value != null) {
        found++;
        assertThat(value).isEqualTo(value(last));
      }
      cache.add(key, order, value(order));
      assertThat(cache.find(key, last)).isNull();
      orders.put(key, order);
    }
    assertThat(found).isGreaterThan(1_000);
  }

  @Test
  void aCacheThatIsLargerThanTheHeapNeverExhaustsIt() throws Exception {
    Process filling =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ValueCacheTest.class.getName())
            .redirectErrorStream(true)
            .start();
    String said = new String(filling.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(filling.waitFor()).as(said).isZero();
  }

  public static void main(String[] arguments) {
    ValueCache large = new ValueCache(64 << 20);
    Value value = Value.wrap(new byte[10_000]);
    for (int key = 1; key <= 10_000; key++) {
      large.add(Key.of("key-" + key), key, value);
    }
  }

  @Test
  void writesKeepOnlyTheKeysThatWereRead() {
    cache.refresh(KEY, 1, value(1));
    assertThat(cache.find(KEY, 1)).isNull();
    cache.add(KEY, 1, value(1));
    cache.refresh(KEY, 2, value(2));
    assertThat(cache.find(KEY, 2)).isEqualTo(value(2));
  }

  @Test
  void aReadOfThePastDoesNotEvictThePresent() {
    cache.add(KEY, 2, value(2));
    cache.add(KEY, 1, value(1));
    assertThat(cache.find(KEY, 2)).isEqualTo(value(2));
  }

  @Test
  void whatIsLargerThanAllRoomIsNotKept() {
    cache.add(KEY, 1, Value.wrap(new byte[ROOM]));
    assertThat(cache.find(KEY, 1)).isNull();
  }

  private static Value value(long order) {
    return Value.of((order + ",").repeat((int) (order % 10 == 0 ? order % 1_500 : order % 50)));
  }
}
