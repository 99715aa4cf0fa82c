package dev.ordinal.bench.etcd;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import java.util.Set;

/**
 * etcd without tuning. A placement names one node, caches watch whole rows, the collector has its
 * default, and compaction is not timed.
 */
public final class PlainEtcd implements TestedSystem {
  private final EtcdSystem etcd = new EtcdSystem();

  @Override
  public String name() {
    return "etcd-plain";
  }

  @Override
  public Set<BenchRow> workloads() {
    return etcd.workloads();
  }

  @Override
  public boolean prefersNewReplicas() {
    return etcd.prefersNewReplicas();
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    return etcd.start(setup, false);
  }
}
