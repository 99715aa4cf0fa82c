package dev.ordinal.bench.postgresql;

import dev.ordinal.bench.database.DatabaseClients;
import dev.ordinal.bench.database.DatabaseSystem;
import dev.ordinal.bench.database.KeyWriter;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.process.Programs;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.Setting;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A primary with synchronous standbys. A stored procedure places the tasks of a commit. */
public final class PostgresSystem extends DatabaseSystem {
  private static final String WRITE_KEYS =
      "insert into keys select * from unnest(?, ?)"
          + " on conflict (key) do update set value = excluded.value";

  /** Each connection is a process, so many schedulers share a pool too, as through PgBouncer. */
  private static final List<Integer> POOLS = List.of(16, 4, 8, 32, 64);

  @Override
  public String name() {
    return "postgresql";
  }

  @Override
  public List<Setting> settings(BenchRow row) {
    boolean hasPool = row.callsPlacer() || row.clients() > POOLS.getFirst();
    return Stream.concat(
            Stream.of(PostgresDatabase.DESIGN, PostgresDatabase.SYNC),
            DatabaseClients.settings(row, hasPool ? POOLS : List.of()).stream())
        .toList();
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    Path program =
        Programs.find(
            setup.programs().get(name()),
            "postgres",
            "Install PostgreSQL 18 (the package postgresql of conda-forge), or name it with"
                + " --postgresql PATH");
    String version = Programs.version(program, "postgres (PostgreSQL) ");
    return new Running(version, PostgresServers.start(program, setup), new DatabaseClients());
  }

  private record Running(String version, PostgresServers servers, DatabaseClients clients)
      implements RunningSystem {
    @Override
    public List<Long> pids() {
      return servers.pids();
    }

    @Override
    public Driver connect(BenchRow workload) {
      Session session = servers.connect();
      return new KeyWriter(
          rows ->
              session.execute(
                  WRITE_KEYS,
                  rows.keySet().stream().map(Key::toBytes).toArray(byte[][]::new),
                  rows.values().stream().map(Value::toBytes).toArray(byte[][]::new)),
          session::close);
    }

    @Override
    public PlacementStore connectScheduler(
        BenchRow row, ClusterTrace trace, Map<String, String> variant) {
      return clients.connect(
          () -> new PostgresDatabase(servers.connect(), trace, variant), trace, variant);
    }

    @Override
    public void close() {
      servers.close();
    }
  }
}
