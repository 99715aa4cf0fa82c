package dev.ordinal.bench.load;

import dev.ordinal.bench.system.Driver;
import dev.ordinal.client.Key;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** A lane that creates a key that never existed, and deletes its oldest one, in turn. */
final class ShortLivedRows implements Lanes.Lane {
  /** A key lives for twice as many operations of its lane. */
  private static final int ALIVE = 8;

  private final Driver driver;
  private final RandomRows random;
  private final Queue<Key> alive = new ArrayDeque<>();

  ShortLivedRows(Driver driver, RandomRows random) {
    this.driver = driver;
    this.random = random;
  }

  @Override
  public CompletableFuture<?> next() {
    if (alive.size() > ALIVE) {
      return driver.delete(alive.remove());
    }
    // Not from the seed: the keys that an earlier lane left behind must not come again.
    String suffix = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    Key key = Key.of(random.key().text() + "-" + suffix);
    alive.add(key);
    return driver.put(key, random.value());
  }
}
