package dev.ordinal.journal.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ModificationLogTest {
  private static final int KEYS = 3000;

  /** Enough for blocks to be used again. */
  private static final int ORDERS = 12 * ModificationLog.BLOCK + 100;

  /** Against a sorted map that is walked through for every question. */
  @Test
  void theLatestOfAKeyAndInARangeIsFoundAtEveryAge() {
    for (long seed = 1; seed <= 8; seed++) {
      RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
      ModificationLog log = new ModificationLog();
      NavigableMap<Key, Modification> plain = new TreeMap<>();
      long horizon = 0;
      for (long order = 1; order <= ORDERS; order++) {
        Key key = key(random);
        Modification modification = new Modification(order, 7, random.nextBoolean());
        log.add(key, modification);
        plain.put(key, modification);
        if (random.nextInt(50) == 0) {
          horizon = random.nextLong(horizon, order + 1);
          log.drop(horizon);
          long dropped = horizon;
          plain.values().removeIf(each -> each.order() <= dropped);
        }
        if (random.nextInt(20) == 0) {
          KeyRange range = range(random);
          long after = random.nextLong(horizon, order + 1);
          assertThat(log.lastIn(range, after))
              .as("seed %d, order %d, %s after %d", seed, order, range, after)
              .isEqualTo(latest(plain, range, after));
          Key asked = key(random);
          assertThat(log.lastOf(asked))
              .as("seed %d, order %d", seed, order)
              .isEqualTo(plain.get(asked));
        }
      }
    }
  }

  @Test
  void aTransactionLargerThanABlockIsFoundWhole() {
    ModificationLog log = new ModificationLog();
    for (int i = 0; i < 6 * ModificationLog.BLOCK; i++) {
      log.add(Key.of("key-%05d".formatted(i)), new Modification(5, 7, false));
    }
    KeyRange first = new KeyRange(Key.of("key-00000"), Key.of("key-00001"));
    assertThat(log.lastIn(first, 4)).isEqualTo(new Modification(5, 7, false));
    assertThat(log.lastIn(first, 5)).isNull();
  }

  /** Nobody asks while the log passes the bound on what its index may lack, and drops a part. */
  @Test
  void theFirstLookupAfterManyBlindWritesFindsEachLastWrite() {
    ModificationLog log = new ModificationLog();
    int keys = ModificationLog.UNINDEXED_MAX / 2 + 1;
    long last = 3L * keys;
    for (long order = 1; order <= last; order++) {
      log.add(Key.of("key-" + order % keys), new Modification(order, 7, false));
    }
    long horizon = last - keys / 2;
    log.drop(horizon);

    for (long order = last - keys + 1; order <= last; order++) {
      assertThat(log.lastOf(Key.of("key-" + order % keys)))
          .isEqualTo(order > horizon ? new Modification(order, 7, false) : null);
    }
  }

  @Test
  void whatIsDroppedIsCounted() {
    ModificationLog log = new ModificationLog();
    for (long order = 1; order <= 3000; order++) {
      log.add(Key.of("k".repeat((int) order % 40 + 1)), new Modification(order, 7, false));
    }
    assertThat(log.drop(40)).isEqualTo(40 * Horizon.Limits.bytesOf(0) + 40 * 41 / 2);
    assertThat(log.drop(40)).isZero();
    log.drop(3000);
    assertThat(log.lastOf(Key.of("k"))).isNull();
    assertThat(log.lastIn(KeyRange.EVERYTHING, 3000)).isNull();
  }

  private static @Nullable Modification latest(
      NavigableMap<Key, Modification> plain, KeyRange range, long after) {
    NavigableMap<Key, Modification> inside =
        range.end() == null
            ? plain.tailMap(range.start(), true)
            : plain.subMap(range.start(), true, range.end(), false);
    return inside.values().stream()
        .filter(modification -> modification.order() > after)
        .max(Comparator.comparingLong(Modification::order))
        .orElse(null);
  }

  private static Key key(RandomGenerator random) {
    return Key.of("key-%04d".formatted(random.nextInt(KEYS)));
  }

  /** Narrow ones mostly: a wide one always finds something in the latest run. */
  private static KeyRange range(RandomGenerator random) {
    int start = random.nextInt(KEYS);
    int width = random.nextInt(4) == 0 ? KEYS : random.nextInt(4);
    Key first = Key.of("key-%04d".formatted(start));
    return random.nextInt(6) == 0
        ? new KeyRange(first, null)
        : new KeyRange(first, Key.of("key-%04d".formatted(Math.min(9999, start + width))));
  }
}
