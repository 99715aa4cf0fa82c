package dev.ordinal.cli.undo;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.ReplicaStatus;
import java.util.Optional;
import java.util.stream.Collectors;

/** The limits that a store puts on pools and allocations, which depend on its feature level. */
public enum PoolLimits {
  BELOW_0_7(0, 0, 0),
  LEVEL_0_7(4, 16, 480),
  LEVEL_0_8(Demand.PER_ROW_MAX, Amounts.DIMENSIONS_MAX, 2048),
  NEWEST(Demand.PER_ROW_MAX, Amounts.DIMENSIONS_MAX, 2048);

  private final int allocationsMax;
  private final int dimensionsMax;

  /** Of the key of a pool and the text of its capacity. */
  private final int poolBytesMax;

  PoolLimits(int allocationsMax, int dimensionsMax, int poolBytesMax) {
    this.allocationsMax = allocationsMax;
    this.dimensionsMax = dimensionsMax;
    this.poolBytesMax = poolBytesMax;
  }

  /** Asks the first replica that answers. If none does, the store itself checks each write. */
  public static PoolLimits of(OrdinalClient client) {
    return client.addresses().stream()
        .flatMap(address -> at(client, address).stream())
        .findFirst()
        .orElse(NEWEST);
  }

  private static Optional<PoolLimits> at(OrdinalClient client, String address) {
    try {
      String level = client.health(address).map(ReplicaStatus::featureLevel).orElse("0.2");
      if (level.matches("0\\.[1-6]")) {
        return Optional.of(BELOW_0_7);
      }
      return Optional.of(
          switch (level) {
            case "0.7" -> LEVEL_0_7;
            case "0.8" -> LEVEL_0_8;
            default -> NEWEST;
          });
    } catch (OrdinalException unanswered) {
      return Optional.empty();
    }
  }

  /** Throws {@link IllegalArgumentException} if the store would refuse {@code line}. */
  public void check(RowLines.Line line) {
    if (!line.usesPools() || !(line.content() instanceof Value value)) {
      return;
    }
    Key key = line.key();
    if (this == BELOW_0_7) {
      throw new IllegalArgumentException(key + " needs pools; upgrade the store to 0.7 or newer");
    }
    if (this != NEWEST
        && value.demands().stream().anyMatch(each -> each.isReserving() || each.isExclusive())) {
      throw new IllegalArgumentException(
          key + " holds a reservation or a name; upgrade the store to 0.9 or newer");
    }
    require(key, "allocations", value.allocations().size(), allocationsMax);
    value.pool().ifPresent(pool -> checkPool(key, pool));
  }

  private void checkPool(Key key, Pool pool) {
    if (pool.isOvercommitted() && this == LEVEL_0_7) {
      throw new IllegalArgumentException(
          key + " is overcommitted; upgrade the store to 0.8 or newer");
    }
    require(key, "dimensions", pool.dimensions().size(), dimensionsMax);
    String capacity =
        pool.dimensions().stream()
            .map(name -> name + "=" + pool.capacity().get(name))
            .collect(Collectors.joining(" "));
    require(
        key, "bytes of key and capacity", key.toBytes().length + capacity.length(), poolBytesMax);
  }

  private static void require(Key key, String what, int count, int allowed) {
    if (count > allowed) {
      throw new IllegalArgumentException(
          "%s has %,d %s, but this store allows at most %,d".formatted(key, count, what, allowed));
    }
  }
}
