package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

final class ApplyCacheTest {
  private static final long ROOM = 64 << 10;

  /** It may forget a key, but never answers an older version than the last. */
  @Test
  void whatIsFoundIsTheNewest() {
    for (long seed = 1; seed <= 8; seed++) {
      RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
      ApplyCache recent = new ApplyCache(ROOM);
      Map<Key, Version> newest = new HashMap<>();
      int found = 0;
      for (long order = 1; order <= 20_000; order++) {
        Key key = Key.of("key-" + random.nextInt(600));
        Version version = recent.find(key);
        if (version != null) {
          found++;
          assertThat(version)
              .as("seed %d, order %d, %s", seed, order, key)
              .isEqualTo(newest.get(key));
        }
        Version next = new Version(order, state(random));
        recent.put(key, next);
        newest.put(key, next);
      }
      assertThat(found).as("seed %d", seed).isGreaterThan(2_000);
    }
  }

  @Test
  void aKeyWithoutAVersionIsRememberedAsThat() {
    ApplyCache recent = new ApplyCache(ROOM);
    Key key = Key.of("k");
    assertThat(recent.find(key)).isNull();
    Version none = recent.found(key, null);
    assertThat(none.order()).isZero();
    assertThat(recent.find(key)).isEqualTo(none);
  }

  @Test
  void whatIsLargerThanAllRoomIsForgotten() {
    ApplyCache recent = new ApplyCache(ROOM);
    Key key = Key.of("k");
    recent.put(key, new Version(1, KeyState.DELETED));
    recent.put(key, new Version(2, new KeyState.Stored(Value.wrap(new byte[(int) ROOM]))));
    assertThat(recent.find(key)).isNull();
  }

  private static KeyState state(RandomGenerator random) {
    return switch (random.nextInt(10)) {
      case 0 -> KeyState.DELETED;
      case 1 -> new KeyState.Counter(random.nextInt(100), new Bounds(0, 100));
      case 2 -> new KeyState.Stored(Value.wrap(new byte[random.nextInt(10_000)]));
      default -> new KeyState.Stored(Value.wrap(new byte[random.nextInt(300)]));
    };
  }
}
