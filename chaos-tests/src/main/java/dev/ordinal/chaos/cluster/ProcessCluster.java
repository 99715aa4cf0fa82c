package dev.ordinal.chaos.cluster;

import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.local.Supervisor;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replicas as processes of this machine, connected through this process. */
public final class ProcessCluster implements ChaosCluster {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessCluster.class);

  private final LoopbackNetwork network;
  private final LocalCluster replicas;
  private final Supervisor supervisor = new Supervisor(LOG::info);
  private final List<Machine> machines = new CopyOnWriteArrayList<>();

  private ProcessCluster(LoopbackNetwork network, LocalCluster replicas) {
    this.network = network;
    this.replicas = replicas;
    for (ReplicaProcess replica : replicas.replicas()) {
      machines.add(new ProcessMachine(replica.node(), replicas, supervisor));
    }
  }

  /**
   * Starts a new store, and waits until it has a leader.
   *
   * @param launcher starts the verbs {@code format} and {@code server}; for faults of disks, those
   *     of {@link FaultyServer}
   * @param folder for the disks and the output of the processes; empty or missing
   */
  public static ProcessCluster start(Launcher launcher, int nodes, Path folder)
      throws InterruptedException {
    return start(launcher, LocalCluster.Layout.onFreePorts(folder, nodes));
  }

  /** As {@link #start(Launcher, int, Path)}, with replicas that also serve etcd's API. */
  public static ProcessCluster startWithEtcd(Launcher launcher, int nodes, Path folder)
      throws InterruptedException {
    return start(
        launcher, LocalCluster.Layout.onFreePorts(folder, nodes).withEtcd(Ports.free(nodes)));
  }

  private static ProcessCluster start(Launcher launcher, LocalCluster.Layout layout)
      throws InterruptedException {
    LoopbackNetwork network = new LoopbackNetwork();
    try {
      return new ProcessCluster(network, LocalCluster.start(launcher, layout, network));
    } catch (RuntimeException | InterruptedException | Error failed) {
      network.close();
      throw failed;
    }
  }

  @Override
  public List<Machine> machines() {
    return List.copyOf(machines);
  }

  @Override
  public synchronized Machine join(String cluster) {
    machines.add(new ProcessMachine(replicas.join(cluster).node(), replicas, supervisor));
    return machines.getLast();
  }

  /** Restarts a member with another program, started by {@code launcher}, on the same disk. */
  public void restart(int node, Launcher launcher) {
    supervisor.watch(replicas.restart(node, launcher));
  }

  /** As {@link LocalCluster#startClone}. */
  public ReplicaProcess startClone(int node, Path copy) {
    return replicas.startClone(node, copy);
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public List<String> addresses() {
    return replicas.addresses();
  }

  @Override
  public List<String> etcdEndpoints() {
    return replicas.etcdEndpoints();
  }

  @Override
  public void close() {
    supervisor.close();
    replicas.close();
    network.close();
  }
}
