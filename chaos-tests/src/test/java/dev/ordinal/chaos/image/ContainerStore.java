package dev.ordinal.chaos.image;

import com.github.dockerjava.api.model.Network.Ipam;
import com.github.dockerjava.api.model.VolumesFrom;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.local.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.lifecycle.Startables;

/**
 * Three replicas in containers, wired as {@code compose.yaml} does it: peers meet on a network of
 * their own, by name; clients come through ports that are published on loopback.
 */
final class ContainerStore implements AutoCloseable {
  private static final int NODES = 3;
  private static final String PEER_PORT = "7101";
  private static final long MEMORY_MAX = 512L << 20;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Of the addresses that are set apart for tests of networks (RFC 2544): nobody is there. */
  private static final String SUBNET = "198.18.71.0/24";

  private final String cluster = UUID.randomUUID().toString();
  private final List<Integer> ports = Ports.free(NODES);
  private final String image;
  private final Network network;
  private final List<GenericContainer<?>> formatted;
  private final List<GenericContainer<?>> replicas;

  private ContainerStore(String image) {
    this.image = image;
    network =
        Network.builder()
            .createNetworkCmdModifier(command ->
                command.withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(SUBNET))))
            .build();
    formatted = nodes().<GenericContainer<?>>mapToObj(this::formatted).toList();
    replicas = nodes().<GenericContainer<?>>mapToObj(this::replica).toList();
  }

  /** Formats and starts them, and waits until all are healthy. */
  static ContainerStore start(String image) {
    ContainerStore store = new ContainerStore(image);
    try {
      Startables.deepStart(store.replicas).join();
      return store;
    } catch (RuntimeException failed) {
      try (store) {
        throw failed;
      }
    }
  }

  /** The client door of each replica, in order of nodes. */
  List<String> addresses() {
    return ports.stream().map(port -> "127.0.0.1:" + port).toList();
  }

  GenericContainer<?> container(int node) {
    return replicas.get(node - 1);
  }

  /** Disks go with the last container that has them. */
  @Override
  public void close() {
    replicas.forEach(GenericContainer::stop);
    formatted.forEach(GenericContainer::stop);
    network.close();
  }

  private GenericContainer<?> formatted(int node) {
    return new GenericContainer<>(image)
        .withCommand(
            "format --dir /data --node %d --cluster %s --members %s"
                .formatted(node, cluster, members()))
        .withEnv("ORDINAL_BRIEF", "1")
        .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(PATIENCE));
  }

  private GenericContainer<?> replica(int node) {
    GenericContainer<?> disk = formatted.get(node - 1);
    GenericContainer<?> replica =
        new GenericContainer<>(image)
            .dependsOn(disk)
            .withCommand(
                "server --dir /data --node %d --listen-peers 0.0.0.0:%s".formatted(node, PEER_PORT)
                    + " --listen-clients 0.0.0.0:7001")
            .withEnv("ORDINAL_BRIEF", "1")
            .withEnv(Processors.VARIABLE, Processors.FOUR.jvmOption())
            .withNetwork(network)
            .withNetworkAliases(name(node))
            .withCreateContainerCmdModifier(command ->
                Objects.requireNonNull(command.getHostConfig())
                    .withVolumesFrom(new VolumesFrom(disk.getContainerId()))
                    .withMemory(MEMORY_MAX))
            .waitingFor(Wait.forHealthcheck().withStartupTimeout(PATIENCE));
    replica.setPortBindings(List.of("127.0.0.1:%d:7001".formatted(ports.get(node - 1))));
    return replica;
  }

  private String members() {
    return nodes()
        .mapToObj(
            node -> "%d=%s:%s/%s".formatted(node, name(node), PEER_PORT, addresses().get(node - 1)))
        .collect(Collectors.joining(","));
  }

  private static String name(int node) {
    return "replica-" + node;
  }

  private static IntStream nodes() {
    return IntStream.rangeClosed(1, NODES);
  }
}
