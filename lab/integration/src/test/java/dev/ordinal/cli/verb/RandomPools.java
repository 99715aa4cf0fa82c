package dev.ordinal.cli.verb;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Replaces all keys under {@code p/}. Any key can be of any kind, and the pools are nearly full,
 * full, overcommitted or reserved.
 */
final class RandomPools {
  private static final int KEYS = 12;
  private static final int POOLS = 3;

  private final Random random;
  private final List<Key> keys =
      new ArrayList<>(IntStream.range(0, KEYS).mapToObj(i -> Key.of("p/" + i)).toList());
  private final long[] used = new long[POOLS];
  private final List<Key> freeNames = new ArrayList<>();

  private RandomPools(Random random) {
    this.random = random;
  }

  static Transaction.Builder state(Random random) {
    return new RandomPools(random).state();
  }

  private Transaction.Builder state() {
    Collections.swap(keys, random.nextInt(KEYS), random.nextInt(KEYS));
    freeNames.addAll(keys.subList(9, KEYS));
    Transaction.Builder state = Transaction.blind().deleteRange(KeyRange.prefix("p/"));
    keys.subList(0, POOLS).forEach(pool -> state.createPool(pool, cpu(99)));
    state.createCounter(keys.get(POOLS), new Counter(0, 0, 1));
    for (Key row : keys.subList(4, 8)) {
      Demand[] demands = new Demand[random.nextInt(6)];
      boolean expires = random.nextInt(3) == 0;
      for (int i = 0; i < demands.length; i++) {
        demands[i] = demand(expires);
      }
      Tenure tenure = expires ? Tenure.limited(Duration.ofHours(1)) : Tenure.forever();
      state.operation(Operation.allocate(row, Value.of("v" + random.nextInt(2)), tenure, demands));
    }
    for (int i = 0; i < POOLS; i++) {
      Key pool = keys.get(i);
      state.setCapacity(pool, "cpu", Math.max(0, used[i] + random.nextInt(-2, 3)));
      for (int labels = random.nextInt(3); labels > 0; labels--) {
        state.labelPool(pool, Map.of("n" + random.nextInt(3), "v" + random.nextInt(2)));
      }
      state.operation(random.nextBoolean() ? Operation.closePool(pool) : Operation.openPool(pool));
    }
    return state;
  }

  private Demand demand(boolean mayReserve) {
    if (!freeNames.isEmpty() && random.nextInt(4) == 0) {
      return Demand.exclusive(freeNames.remove(random.nextInt(freeNames.size())));
    }
    int pool = random.nextInt(POOLS);
    int amount = random.nextInt(3);
    if (mayReserve && random.nextBoolean()) {
      return Demand.of(cpu(1 + amount), keys.get(pool)).reserving();
    }
    used[pool] += amount;
    return Demand.of(cpu(amount), keys.get(pool));
  }

  private static Amounts cpu(long amount) {
    return Amounts.of("cpu", amount);
  }
}
