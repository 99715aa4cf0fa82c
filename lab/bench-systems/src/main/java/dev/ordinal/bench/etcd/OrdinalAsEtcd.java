package dev.ordinal.bench.etcd;

import dev.ordinal.bench.load.Filling;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.Setting;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.local.ReplicaProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The store of this build behind etcd's API, with the same client as {@link EtcdSystem}. */
public final class OrdinalAsEtcd implements TestedSystem {
  @Override
  public String name() {
    return OrdinalSystem.NAME_AS_ETCD;
  }

  @Override
  public Set<BenchRow> workloads() {
    return BenchRow.common();
  }

  @Override
  public List<Setting> settings(BenchRow row) {
    return EtcdVariant.settings(row.clients());
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    List<Integer> ports = Ports.free(setup.replicas());
    LocalCluster cluster =
        OrdinalSystem.startReplicas(
            Launcher.ofThisProgram().serving("--etcd-max-txn-ops=" + Filling.ROWS_MAX),
            setup,
            layout -> layout.withEtcd(ports));
    OrdinalClient observer =
        OrdinalClient.builder(cluster.addresses()).name("bench-observer").build();
    return new Running(cluster, new EtcdEndpoints(ports), observer);
  }

  private record Running(LocalCluster cluster, EtcdEndpoints endpoints, OrdinalClient observer)
      implements RunningSystem {
    @Override
    public String version() {
      return OrdinalSystem.versionOf(cluster);
    }

    @Override
    public List<Long> pids() {
      List<Long> pids =
          new ArrayList<>(cluster.replicas().stream().map(ReplicaProcess::pid).toList());
      pids.addFirst(pids.remove(Math.max(1, endpoints.leader()) - 1));
      return pids;
    }

    @Override
    public PlacementStore connectScheduler(
        BenchRow row, ClusterTrace trace, Map<String, String> variant) {
      return endpoints.connectScheduler(row, variant);
    }

    /** A compaction through etcd's API would not make this store collect anything. */
    @Override
    public Runnable markHistory() {
      return OrdinalSystem.markHistory(observer);
    }

    @Override
    public Driver connect(BenchRow workload) {
      return endpoints.connect(workload);
    }

    @Override
    public void close() {
      observer.close();
      cluster.close();
    }
  }
}
