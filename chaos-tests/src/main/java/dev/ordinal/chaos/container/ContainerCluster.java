package dev.ordinal.chaos.container;

import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.Network.Ipam;
import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.Network;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.local.EndedOnce;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replicas in containers, which reach each other over a network of the engine. */
public final class ContainerCluster implements ChaosCluster {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerCluster.class);
  private static final Duration READY_MAX = Duration.ofMinutes(3);

  private static final int SUBNETS = 256;

  private final Topology topology;
  private final String image;
  private final Processors processors;
  private final List<ContainerMachine> machines = new CopyOnWriteArrayList<>();

  private final EndedOnce end = EndedOnce.by(this::end);

  private ContainerCluster(Topology topology, String image, Processors processors) {
    this.topology = topology;
    this.image = image;
    this.processors = processors;
  }

  /**
   * Starts a new store, and waits until it has a leader.
   *
   * @param image the engine has it, and its entry point is {@code ordinal}
   * @param serverOptions extra server options
   * @param folder for the disks and what replicas say, empty or not there yet
   */
  public static ContainerCluster start(
      String image, List<String> serverOptions, Processors processors, int nodes, Path folder) {
    String subnet = drawSubnet();
    var bridge =
        org.testcontainers.containers.Network.builder()
            .createNetworkCmdModifier(command ->
                command.withIpam(
                    new Ipam().withConfig(new Ipam.Config().withSubnet(subnet + ".0/24"))))
            .build();
    Topology topology =
        new Topology(
            folder.toAbsolutePath(), bridge, subnet, serverOptions, nodes, new PacketNetwork());
    topology.network().add(Network.CLIENTS, new ThisMachine(topology.gateway()));
    ContainerCluster cluster = new ContainerCluster(topology, image, processors);
    try {
      UUID identity = UUID.randomUUID();
      for (int node = 1; node <= nodes; node++) {
        ContainerMachine machine = cluster.add(node);
        topology.formatFounder(node, identity);
        machine.launch(machine.body());
      }
      cluster.awaitLeader();
      return cluster;
    } catch (RuntimeException | Error failed) {
      cluster.close();
      throw failed;
    }
  }

  /**
   * Of the addresses that are set apart for tests of networks (RFC 2544), where nobody is; drawn,
   * so that two clusters may exist.
   */
  private static String drawSubnet() {
    return "198.18.%d".formatted(ThreadLocalRandom.current().nextInt(SUBNETS));
  }

  /** Where clients are; their packets are counted, and their own filter is left alone. */
  private record ThisMachine(String ip) implements PacketNetwork.Host {
    @Override
    public long pid() {
      return 0;
    }
  }

  private ContainerMachine add(int node) {
    ContainerMachine machine =
        new ContainerMachine(
            node, topology, new ContainerSpec(image, topology.ip(node), Map.of(), processors));
    machines.add(machine);
    return machine;
  }

  private void awaitLeader() {
    try (OrdinalClient client = OrdinalClient.connect(addresses())) {
      await("a leader")
          .atMost(READY_MAX)
          .ignoreException(OrdinalException.class)
          .untilAsserted(() -> client.snapshot(Consistency.linearizable()).order());
    }
  }

  @Override
  public List<Machine> machines() {
    return List.copyOf(machines);
  }

  @Override
  public synchronized Machine join(String cluster) {
    int node = machines.size() + 1;
    ContainerMachine machine = add(node);
    topology.formatNewcomer(node, cluster);
    machine.launch(machine.body());
    return machine;
  }

  @Override
  public Network network() {
    return topology.network();
  }

  @Override
  public List<String> addresses() {
    return machines.stream().map(machine -> Topology.clientDoor(machine.ip())).toList();
  }

  /** Removes the containers and their network; disks stay in the folder, not mounted. */
  @Override
  public void close() {
    end.close();
  }

  private void end() {
    try (var _ = topology.bridge()) {
      machines.forEach(ContainerCluster::close);
    }
  }

  /** Continues if one container fails to stop. */
  private static void close(ContainerMachine machine) {
    try {
      machine.close();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("node {} could not be ended", machine.node());
    }
  }
}
