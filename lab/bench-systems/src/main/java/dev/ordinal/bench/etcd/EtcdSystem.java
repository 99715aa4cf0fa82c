package dev.ordinal.bench.etcd;

import dev.ordinal.bench.load.Filling;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.process.ReplicaProcesses;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.Setting;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * etcd with its defaults, but that it may store more, takes larger transactions, and forgets old
 * versions as Ordinal does. In the rows of schedulers, trials tune it and its client.
 */
public final class EtcdSystem implements TestedSystem {
  private static final long STORED_BYTES_MAX = 8L << 30;
  private static final int VERSIONS_KEPT = 4 << 20;

  /** By how many percent the heap may grow before Go collects it. The default is 100. */
  private static final Setting COLLECTOR = new Setting("GOGC", List.of("400"), true);

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public Set<BenchRow> workloads() {
    return BenchRow.common();
  }

  @Override
  public List<Setting> settings(BenchRow row) {
    return Stream.concat(EtcdVariant.settings(row.clients()).stream(), Stream.of(COLLECTOR))
        .toList();
  }

  /** It needs no warm-up, and its heap grows with the last 100,000 entries of its log. */
  @Override
  public boolean prefersNewReplicas() {
    return true;
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    return start(setup, true);
  }

  /** Unless {@code isCompactionTimed}, it is compacted between the windows of schedulers. */
  RunningSystem start(SystemSetup setup, boolean isCompactionTimed) throws InterruptedException {
    EtcdProgram program = EtcdProgram.find(setup.programs().get(name()));
    ReplicaProcesses processes = new ReplicaProcesses(name(), setup.replicas());
    EtcdEndpoints endpoints = new EtcdEndpoints(processes.ports().clientPorts());
    try {
      for (int node = 1; node <= setup.replicas(); node++) {
        // The settings of its replicas are variables of the environment.
        processes.start(command(program, processes, node, setup.delay()), setup.variant());
      }
      processes.awaitReady(() -> endpoints.leader() > 0);
      return new Running(program, processes, endpoints, isCompactionTimed);
    } catch (RuntimeException | InterruptedException | Error failed) {
      processes.close();
      throw failed;
    }
  }

  private static List<String> command(
      EtcdProgram program, ReplicaProcesses processes, int node, PeerDelay delay) {
    List<Integer> peers = processes.ports().peerPorts();
    String members =
        IntStream.rangeClosed(1, peers.size())
            .mapToObj(each -> "node-%d=%s".formatted(each, url(delay.before(peers.get(each - 1)))))
            .collect(Collectors.joining(","));
    String clients = url(processes.clientPort(node));
    int peer = peers.get(node - 1);
    return List.of(
        program.path().toString(),
        "--name=node-" + node,
        "--data-dir=" + processes.folder(node),
        "--listen-client-urls=" + clients,
        "--advertise-client-urls=" + clients,
        "--listen-peer-urls=" + url(peer),
        "--initial-advertise-peer-urls=" + url(delay.before(peer)),
        "--initial-cluster=" + members,
        "--quota-backend-bytes=" + STORED_BYTES_MAX,
        "--max-txn-ops=" + Filling.ROWS_MAX,
        "--auto-compaction-mode=revision",
        "--auto-compaction-retention=" + VERSIONS_KEPT);
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  /** Replicas that answer. */
  private record Running(
      EtcdProgram program,
      ReplicaProcesses processes,
      EtcdEndpoints endpoints,
      boolean isCompactionTimed)
      implements RunningSystem {
    @Override
    public String version() {
      return program.version();
    }

    @Override
    public List<Long> pids() {
      return processes.pids(Math.max(1, endpoints.leader()));
    }

    @Override
    public PlacementStore connectScheduler(
        BenchRow row, ClusterTrace trace, Map<String, String> variant) {
      return endpoints.connectScheduler(row, variant);
    }

    @Override
    public Runnable markHistory() {
      long revision = endpoints.revision();
      if (!isCompactionTimed) {
        endpoints.compact(revision);
      }
      return () -> endpoints.compact(revision);
    }

    @Override
    public Driver connect(BenchRow workload) {
      return endpoints.connect(workload);
    }

    @Override
    public void close() {
      processes.close();
    }
  }
}
