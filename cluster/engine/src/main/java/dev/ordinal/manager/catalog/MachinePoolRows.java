package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import java.util.List;
import java.util.Optional;

/** The rows of machine pools. Only the holder of {@link #SCALER} writes them. */
@Internal
public final class MachinePoolRows {
  /** The lock of the server that scales. Its value is that server's name. */
  public static final Key SCALER = Key.of(Keys.path("scaler"));

  /** By the name of the capacity provider. */
  public static final Shelf<PoolState> POOLS = new Shelf<>("machine-pools", PoolState.class);

  /** By the name of the machine. */
  public static final Shelf<PoolMachine> MACHINES = new Shelf<>("pool-machines", PoolMachine.class);

  private MachinePoolRows() {}

  /** Returns the name of the server that scales. */
  public static Optional<String> scaler(Catalog seen) {
    return seen.view().get(SCALER).map(row -> row.value().text());
  }

  /** Returns the pools of a cluster, by name. */
  public static List<PoolState> of(Catalog seen, String cluster) {
    return seen.all(POOLS).stream().filter(each -> each.pool().cluster().equals(cluster)).toList();
  }

  /** Returns the machines of a provider, by name. */
  public static List<PoolMachine> machines(Catalog seen, String provider) {
    return seen.all(MACHINES).stream().filter(each -> each.provider().equals(provider)).toList();
  }
}
