package dev.ordinal.bench.database;

import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Setting;
import dev.ordinal.bench.system.Shared;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Connects the schedulers and callers of one database, each by itself or through one pool. */
public final class DatabaseClients {
  private static final String POOL = "pool";

  private final Shared<ConnectionPool> shared = new Shared<>(ConnectionPool::close);

  /**
   * What trials choose for the clients of any database.
   *
   * @param pools the numbers of shared connections to try; none: each client has its own
   */
  public static List<Setting> settings(BenchRow row, List<Integer> pools) {
    List<Setting> settings = new ArrayList<>();
    // A single scheduler has no refusals, so it has nothing to reload.
    if (row.clients() > 1) {
      settings.add(DatabasePlacements.RELOAD_AFTER);
    }
    if (row.callsPlacer()) {
      settings.add(DatabasePlacements.CHOOSER);
    }
    if (row.clients() > 1 && !pools.isEmpty()) {
      List<String> sizes =
          pools.stream().filter(size -> size <= row.clients()).map(String::valueOf).toList();
      settings.add(new Setting(POOL, sizes, false));
    }
    return settings;
  }

  /** All clients that are open at a time must have the same trace and variant. */
  public PlacementStore connect(
      Supplier<Database> connect, ClusterTrace trace, Map<String, String> variant) {
    String size = variant.get(POOL);
    if (size == null) {
      ConnectionPool own = new ConnectionPool(1, connect);
      return new DatabasePlacements(own, own::close, trace, variant);
    }
    ConnectionPool pool = shared.acquire(() -> new ConnectionPool(Integer.parseInt(size), connect));
    return new DatabasePlacements(pool, shared::release, trace, variant);
  }
}
