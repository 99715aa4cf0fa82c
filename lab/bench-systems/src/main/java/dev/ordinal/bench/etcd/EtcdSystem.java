package dev.ordinal.bench.etcd;

import dev.ordinal.bench.load.Filling;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.process.ReplicaProcesses;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * etcd with its defaults, but that it may store more, takes larger transactions, and forgets old
 * versions as Ordinal does.
 */
public final class EtcdSystem implements TestedSystem {
  private static final long STORED_BYTES_MAX = 8L << 30;
  private static final int VERSIONS_KEPT = 4 << 20;

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public Set<BenchRow> workloads() {
    return BenchRow.common();
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    EtcdProgram program = EtcdProgram.find(setup.etcd());
    ReplicaProcesses processes = new ReplicaProcesses(name(), setup.replicas());
    EtcdEndpoints endpoints = new EtcdEndpoints(processes.ports().clientPorts());
    try {
      for (int node = 1; node <= setup.replicas(); node++) {
        processes.start(command(program, processes, node, setup.delay()), Map.of());
      }
      processes.awaitReady(() -> endpoints.leader() > 0);
      return new Running(program, processes, endpoints);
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
  private record Running(EtcdProgram program, ReplicaProcesses processes, EtcdEndpoints endpoints)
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
    public PlacementStore connectScheduler(BenchRow row, ClusterTrace trace) {
      return endpoints.connectScheduler(row);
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
