package dev.ordinal.bench.valkey;

import dev.ordinal.bench.database.DatabaseClients;
import dev.ordinal.bench.database.DatabaseSystem;
import dev.ordinal.bench.database.KeyWriter;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.process.Programs;
import dev.ordinal.bench.process.ReplicaProcesses;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.Setting;
import dev.ordinal.bench.system.SystemSetup;
import io.valkey.Jedis;
import io.valkey.exceptions.JedisException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A primary, which is node 1, and replicas. All sync every write. A script places the tasks. */
public final class ValkeySystem extends DatabaseSystem {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int READY_MILLIS = 1_000;

  /** lab/bench/README.md gives the reasons. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "bind", LOOPBACK,
          "appendonly", "yes",
          "appendfsync", "always",
          "save", "",
          "auto-aof-rewrite-min-size", "512mb",
          "latency-tracking", "no",
          "repl-diskless-sync-delay", "0");

  /** The callers of one process share a few connections, on which their calls are pipelined. */
  private static final List<Integer> POOLS = List.of(2, 1, 4, 16);

  @Override
  public String name() {
    return "valkey";
  }

  @Override
  public List<Setting> settings(BenchRow row) {
    return DatabaseClients.settings(row, row.callsPlacer() ? POOLS : List.of());
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    Path program =
        Programs.find(
            setup.programs().get(name()),
            "valkey-server",
            "Install Valkey 9 (the package valkey-server of conda-forge), or name it with --valkey"
                + " PATH");
    String version = Programs.version(program, "Valkey server v=") + ", without consensus";
    ReplicaProcesses processes = new ReplicaProcesses(name(), setup.replicas());
    try {
      for (int node = 1; node <= setup.replicas(); node++) {
        processes.start(command(program, processes, node, setup), Map.of());
      }
      processes.awaitReady(() -> allSync(processes.clientPort(1), setup.replicas() - 1));
      return new Running(version, processes, setup.replicas() / 2, new DatabaseClients());
    } catch (RuntimeException | InterruptedException | Error failed) {
      processes.close();
      throw failed;
    }
  }

  private static List<String> command(
      Path program, ReplicaProcesses processes, int node, SystemSetup setup) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    SETTINGS.forEach((name, value) -> command.addAll(List.of("--" + name, value)));
    command.addAll(List.of("--port", Integer.toString(processes.clientPort(node))));
    command.addAll(List.of("--dir", processes.folder(node).toString()));
    if (node > 1) {
      int primary = setup.delay().before(processes.clientPort(1));
      command.addAll(List.of("--replicaof", LOOPBACK, Integer.toString(primary)));
    }
    return command;
  }

  /** A new replica acknowledges writes before its first file is complete, but not as synced. */
  private static boolean allSync(int primary, int replicas) {
    try (Jedis client = new Jedis(LOOPBACK, primary)) {
      client.set("ready", "");
      return client.waitAOF(1, replicas, READY_MILLIS).getValue() == replicas;
    } catch (JedisException notYet) {
      return false;
    }
  }

  /** {@code synchronous} is the number of replicas for which a write waits. */
  private record Running(
      String version, ReplicaProcesses processes, int synchronous, DatabaseClients clients)
      implements RunningSystem {
    @Override
    public List<Long> pids() {
      return processes.pids(1);
    }

    private SyncingClient client() {
      return new SyncingClient(LOOPBACK, processes.clientPort(1), synchronous);
    }

    @Override
    public Driver connect(BenchRow workload) {
      SyncingClient client = client();
      return new KeyWriter(
          rows -> {
            byte[][] words =
                rows.entrySet().stream()
                    .flatMap(row -> Stream.of(row.getKey().toBytes(), row.getValue().toBytes()))
                    .toArray(byte[][]::new);
            client.write(pipeline -> pipeline.mset(words)).get();
          },
          client::close);
    }

    @Override
    public PlacementStore connectScheduler(
        BenchRow row, ClusterTrace trace, Map<String, String> variant) {
      return clients.connect(() -> new ValkeyDatabase(client(), trace), trace, variant);
    }

    @Override
    public void close() {
      processes.close();
    }
  }
}
