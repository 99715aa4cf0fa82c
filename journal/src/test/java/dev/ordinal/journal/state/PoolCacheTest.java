package dev.ordinal.journal.state;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.pool.PoolStatus;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class PoolCacheTest {
  private static final long BYTES_MAX = 8 << 10;

  private final Random random = new Random(1);
  private final PoolCache cache = new PoolCache(BYTES_MAX);

  @Test
  void itReturnsOnlyNewestVersionsAndStaysWithinItsBound() {
    Map<Key, Version> newest = new HashMap<>();
    int hits = 0;
    for (long order = 1; order <= 3_000; order++) {
      Key key = someKey();
      boolean existed = newest.containsKey(key) && newest.get(key).state().exists();
      Effect effect =
          new Effect(key, someState(), existed ? 1 : 0, new KeyAge(1, order), Version.NO_LEASE);
      cache.apply(effect, order);
      newest.put(key, effect.version(order));

      Key asked = someKey();
      VersionHeader found = cache.find(asked);
      if (found != null) {
        assertThat(found).isEqualTo(VersionHeader.of(requireNonNull(newest.get(asked))));
        hits++;
      }
      assertThat(cache.bytes()).isLessThan(BYTES_MAX + 1_024);
    }
    assertThat(hits).isGreaterThan(300);
  }

  @Test
  void aPoolThatWasReturnedDoesNotChangeLater() {
    Key key = Key.of("pool");
    ResourcePool empty = ResourcePool.of(Amounts.of("cpu=8"), Amounts.of(""), 0, PoolStatus.OPEN);
    cache.offer(key, new VersionHeader(1, KeyAge.first(1), 0, 0, new KeyState.Pool(empty)));
    VersionHeader before = requireNonNull(cache.find(key));

    cache.apply(
        new Effect(key, new KeyState.Pool(requireNonNull(empty.allocate(Amounts.of("cpu=5")))), 1),
        2);

    assertThat(before.state()).isEqualTo(new KeyState.Pool(empty));
  }

  private Key someKey() {
    return Key.of("key/" + random.nextInt(40));
  }

  private KeyState someState() {
    Amounts capacity = Amounts.of("cpu=9 gpu=" + random.nextInt(3));
    Amounts used = Amounts.of("cpu=" + random.nextInt(10));
    PoolLabels labels =
        random.nextBoolean() ? PoolLabels.NONE : PoolLabels.of(Map.of("r", "" + random.nextInt(2)));
    return switch (random.nextInt(8)) {
      case 0 -> KeyState.DELETED;
      case 1 -> new KeyState.Stored(Value.of("plain"));
      default ->
          new KeyState.Pool(
              ResourcePool.of(
                  capacity,
                  used,
                  random.nextInt(5),
                  new PoolStatus(random.nextBoolean(), false, Amounts.NONE, labels)));
    };
  }
}
