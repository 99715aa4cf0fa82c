package dev.ordinal.cli.undo;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.internal.wire.PoolText;
import java.util.stream.Collectors;

/** The limits of pools and allocations. An import checks them before it writes anything. */
public final class PoolLimits {
  /** Of the key of a pool and the texts of its capacity and its labels. */
  private static final int POOL_BYTES_MAX = 2048;

  private PoolLimits() {}

  /** Throws {@link IllegalArgumentException} if the store would refuse {@code line}. */
  public static void check(RowLines.Line line) {
    require(line.key(), "allocations", line.stored().allocations().size(), Demand.PER_ROW_MAX);
    Pool pool = line.stored().pool();
    if (pool != null) {
      checkPool(line.key(), pool);
    }
  }

  private static void checkPool(Key key, Pool pool) {
    require(key, "dimensions", pool.dimensions().size(), Amounts.DIMENSIONS_MAX);
    String capacity =
        pool.dimensions().stream()
            .map(name -> name + "=" + pool.capacity().get(name))
            .collect(Collectors.joining(" "));
    require(key, "labels", pool.labels().size(), Pool.LABELS_MAX);
    int bytes = key.toBytes().length + capacity.length() + PoolText.terms(pool.labels()).length();
    require(key, "bytes of key, capacity and labels", bytes, POOL_BYTES_MAX);
  }

  private static void require(Key key, String what, int count, int allowed) {
    if (count > allowed) {
      throw new IllegalArgumentException(
          "%s has %,d %s, but this store allows at most %,d".formatted(key, count, what, allowed));
    }
  }
}
