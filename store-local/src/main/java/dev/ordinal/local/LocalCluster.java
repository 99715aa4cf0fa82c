package dev.ordinal.local;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replicas 1 to N on loopback, each a process with a directory and ports of its own. */
public final class LocalCluster implements AutoCloseable {
  private static final Duration READY_MAX = Duration.ofMinutes(3);
  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final String TEMPORARY = "ordinal-";
  private static final Logger LOG = LoggerFactory.getLogger(LocalCluster.class);

  private final Launcher launcher;
  private final Path data;
  private final boolean temporary;
  private final @Nullable ReplicaProxy proxy;

  /** In order of nodes, as {@code replicas}. */
  private final List<NodeSpec> specs = new CopyOnWriteArrayList<>();

  private final List<ReplicaProcess> replicas = new CopyOnWriteArrayList<>();

  private final EndedOnce end = EndedOnce.by(this::end);

  private LocalCluster(
      Launcher launcher, Path data, boolean temporary, @Nullable ReplicaProxy proxy) {
    this.launcher = launcher;
    this.data = data;
    this.temporary = temporary;
    this.proxy = proxy;
  }

  /**
   * The folder and the ports of a cluster.
   *
   * @param data a folder for each node: {@code node-1}, {@code node-2}, …
   * @param clientPorts one for each node, in order
   * @param peerPorts one for each node, in order
   * @param metricsPorts one for each node, in order
   * @param etcdPorts the same; empty if the nodes do not serve etcd's API
   */
  public record Layout(
      Path data,
      List<Integer> clientPorts,
      List<Integer> peerPorts,
      List<Integer> metricsPorts,
      List<Integer> etcdPorts) {
    /** The highest {@code first} of {@link #from}: the ports for metrics lie 200 above it. */
    public static final int FIRST_PORT_MAX = 65_335;

    public Layout {
      clientPorts = List.copyOf(clientPorts);
      peerPorts = List.copyOf(peerPorts);
      metricsPorts = List.copyOf(metricsPorts);
      etcdPorts = List.copyOf(etcdPorts);
      if (clientPorts.isEmpty()
          || clientPorts.size() != peerPorts.size()
          || clientPorts.size() != metricsPorts.size()) {
        throw new IllegalArgumentException(
            "each node has a port for clients, for peers and for metrics: %s, %s, %s"
                .formatted(clientPorts, peerPorts, metricsPorts));
      }
    }

    /** A layout without etcd's API. */
    public Layout(
        Path data, List<Integer> clientPorts, List<Integer> peerPorts, List<Integer> metricsPorts) {
      this(data, clientPorts, peerPorts, metricsPorts, List.of());
    }

    /** The same layout, with etcd's API on {@code ports}, one for each node. */
    public Layout withEtcd(List<Integer> ports) {
      if (ports.size() != nodes()) {
        throw new IllegalArgumentException("each node needs a port for etcd's API: " + ports);
      }
      return new Layout(data, clientPorts, peerPorts, metricsPorts, ports);
    }

    /**
     * The same layout, with etcd's API on the ports from {@code first} on. It stays as it is if one
     * of them is taken or does not exist.
     */
    public Layout withEtcdIfFree(int first) {
      List<Integer> wanted = IntStream.range(first, first + nodes()).boxed().toList();
      return wanted.stream().allMatch(port -> Ports.isFree(port) && !ports().contains(port))
          ? withEtcd(wanted)
          : this;
    }

    private List<Integer> ports() {
      return Stream.of(clientPorts, peerPorts, metricsPorts, etcdPorts)
          .flatMap(List::stream)
          .toList();
    }

    /** {@code nodes} nodes on ports that are free now. */
    public static Layout onFreePorts(Path data, int nodes) {
      List<Integer> ports = Ports.free(3 * nodes);
      return new Layout(
          data,
          ports.subList(0, nodes),
          ports.subList(nodes, 2 * nodes),
          ports.subList(2 * nodes, 3 * nodes));
    }

    /** Ports for clients from {@code first} on; 100 above them for peers, 200 for metrics. */
    public static Layout from(Path data, int first, int nodes) {
      return new Layout(
          data,
          Ports.from(first, nodes),
          Ports.from(first + 100, nodes),
          Ports.from(first + 200, nodes));
    }

    /** Reserves all ports that {@link #from} needs, and returns the first. */
    public static int reserve(int nodes) {
      return Ports.consecutive(200 + nodes);
    }

    int nodes() {
      return clientPorts.size();
    }

    /** Throws {@link IllegalArgumentException} if a process uses the folder or one of the ports. */
    public void requireUnused() {
      requireNoLeftovers();
      requireFreePorts();
    }

    private void requireNoLeftovers() {
      List<ProcessHandle> leftovers = Leftovers.in(data);
      if (!leftovers.isEmpty()) {
        throw new IllegalArgumentException(
            "replicas of a run that was killed still use %s; '%s' ends them"
                .formatted(data, Leftovers.ending(leftovers)));
      }
    }

    private void requireFreePorts() {
      ports().stream()
          .filter(port -> !Ports.isFree(port))
          .forEach(port -> {
            throw new IllegalArgumentException(
                "port %d of 127.0.0.1 is in use; end what listens there, or choose other ports"
                    .formatted(port));
          });
    }

    private List<NodeSpec> specs(@Nullable ReplicaProxy proxy) {
      return IntStream.range(0, nodes())
          .mapToObj(i -> {
            NodeSpec.Endpoints endpoints =
                new NodeSpec.Endpoints(peerPorts.get(i), clientPorts.get(i));
            return NodeSpec.of(i + 1, data, endpoints, metricsPorts.get(i), proxy)
                .withEtcd(etcdPorts.isEmpty() ? 0 : etcdPorts.get(i));
          })
          .toList();
    }
  }

  /**
   * Starts a new cluster on free ports, and waits until it has a leader.
   *
   * @param data its folder, empty or not there yet; null: a temporary one that {@link #close}
   *     deletes
   */
  public static LocalCluster start(int nodes, @Nullable Path data) throws InterruptedException {
    if (data != null && Files.exists(data.resolve("node-1"))) {
      throw new IllegalArgumentException(data + " holds a store already; name an empty folder");
    }
    if (data == null && LocalTls.administrator().isPresent()) {
      return startEncrypted(Launcher.ofThisProgram(), nodes);
    }
    Path folder = data == null ? temporaryFolder() : data;
    return start(Launcher.ofThisProgram(), Layout.onFreePorts(folder, nodes), data == null);
  }

  /** As {@link #start(int, Path)} in a temporary folder, with TLS between all. */
  public static LocalCluster startEncrypted(Launcher plain, int nodes) throws InterruptedException {
    Path folder = temporaryFolder();
    Launcher launcher;
    try {
      launcher = LocalTls.switchOn(plain, folder.resolve("certs"));
    } catch (RuntimeException | Error failed) {
      Formatting.delete(folder);
      throw failed;
    }
    return start(launcher, Layout.onFreePorts(folder, nodes), true);
  }

  /**
   * As {@link #start(int, Path)}, with an explicit launcher and layout. Formats a new cluster.
   *
   * @throws IllegalArgumentException if one of the ports is in use
   * @throws ReplicaEnded if a replica does not stay up
   */
  public static LocalCluster start(Launcher launcher, Layout layout, boolean temporary)
      throws InterruptedException {
    return start(launcher, layout, temporary, null);
  }

  /** As {@link #start(Launcher, Layout, boolean)}, with {@code proxy} in front of all ports. */
  public static LocalCluster start(Launcher launcher, Layout layout, ReplicaProxy proxy)
      throws InterruptedException {
    return start(launcher, layout, false, proxy);
  }

  /** As {@link #start(Launcher, Layout, boolean)}, behind {@code proxy} unless that is null. */
  public static LocalCluster start(
      Launcher launcher, Layout layout, boolean temporary, @Nullable ReplicaProxy proxy)
      throws InterruptedException {
    layout.requireUnused();
    LocalTls.follow(launcher);
    LocalCluster cluster = new LocalCluster(launcher, layout.data, temporary, proxy);
    try {
      List<NodeSpec> founders = layout.specs(proxy);
      Formatting.formatNew(launcher, founders);
      for (NodeSpec spec : founders) {
        cluster.specs.add(spec);
        cluster.replicas.add(started(launcher, spec, spec.server()));
      }
      cluster.awaitLeader();
      return cluster;
    } catch (RuntimeException | InterruptedException | Error failed) {
      cluster.close();
      throw failed;
    }
  }

  private static ReplicaProcess started(Launcher launcher, NodeSpec spec, List<String> server) {
    List<String> arguments = new ArrayList<>(server);
    arguments.addAll(launcher.serverOptions());
    // Several replicas share this machine, so none may take the default, a quarter of its memory.
    if (arguments.stream().noneMatch(option -> option.startsWith("--profile"))) {
      arguments.addAll(List.of("--profile", "small"));
    }
    ReplicaProcess replica =
        new ReplicaProcess(spec.node(), launcher.command(arguments), spec.output());
    replica.start();
    return replica;
  }

  /** The client address of each replica, in order of nodes. */
  public List<String> addresses() {
    return specs.stream().map(spec -> NodeSpec.loopback(spec.found().clients())).toList();
  }

  /** The address of etcd's API on each replica that serves it, in order of nodes. */
  public List<String> etcdEndpoints() {
    return specs.stream()
        .filter(spec -> spec.etcdPort() != 0)
        .map(spec -> NodeSpec.loopback(spec.etcdPort()))
        .toList();
  }

  /** Where replica {@code node} answers {@code /metrics}, {@code /health} and {@code /ready}. */
  public String metricsAddress(int node) {
    return NodeSpec.loopback(spec(node).metricsPort());
  }

  /** The data directory of replica {@code node}. */
  public Path directory(int node) {
    return spec(node).directory();
  }

  public List<ReplicaProcess> replicas() {
    return List.copyOf(replicas);
  }

  /** Throws {@link IllegalArgumentException} if there is no such node. */
  public ReplicaProcess replica(int node) {
    return replicas.get(spec(node).node() - 1);
  }

  private NodeSpec spec(int node) {
    if (node < 1 || node > specs.size()) {
      throw new IllegalArgumentException(
          "node must be 1 to %d, was %d".formatted(specs.size(), node));
    }
    return specs.get(node - 1);
  }

  /**
   * Formats and starts one more replica, under the next free number, that waits to be made a
   * member.
   *
   * @param cluster the identity of this cluster, as a list of its members says it
   */
  public ReplicaProcess join(String cluster) {
    List<Integer> ports = Ports.free(3);
    NodeSpec.Endpoints endpoints = new NodeSpec.Endpoints(ports.get(0), ports.get(1));
    NodeSpec spec = NodeSpec.of(specs.size() + 1, data, endpoints, ports.get(2), proxy);
    ReplicaProcess replica = newcomer(spec, cluster);
    specs.add(spec);
    replicas.add(replica);
    return replica;
  }

  /**
   * Restarts the stopped replica {@code node} with a wiped disk.
   *
   * @param cluster as in {@link #join}
   */
  public ReplicaProcess comeBack(int node, String cluster) {
    NodeSpec spec = spec(node);
    Formatting.delete(spec.directory());
    ReplicaProcess replica = newcomer(spec, cluster);
    replicas.set(node - 1, replica);
    return replica;
  }

  /** Stops the member {@code node}, and starts it again with the launcher {@code other}. */
  public ReplicaProcess restart(int node, Launcher other) {
    replica(node).stop();
    ReplicaProcess replica = started(other, spec(node), spec(node).server());
    replicas.set(node - 1, replica);
    return replica;
  }

  /**
   * Starts a second process of {@code node}, on other ports behind the proxy. The caller stops it.
   *
   * @param copy a copy of the node's directory, with the same name
   */
  public ReplicaProcess startClone(int node, Path copy) {
    NodeSpec spec = spec(node).in(Objects.requireNonNull(copy.getParent())).onFreePorts();
    return started(launcher, spec, spec.server());
  }

  private ReplicaProcess newcomer(NodeSpec spec, String cluster) {
    Formatting.formatNewcomer(launcher, spec, cluster);
    String others =
        specs.stream()
            .filter(other -> other.node() != spec.node())
            .map(other -> NodeSpec.loopback(other.found().peers()))
            .collect(Collectors.joining(","));
    List<String> server = new ArrayList<>(spec.server());
    server.addAll(List.of("--address", spec.found().address(), "--join", others));
    return started(launcher, spec, server);
  }

  /** Waits until a linearizable read is answered; throws {@link IllegalStateException} if not. */
  public void awaitLeader() throws InterruptedException {
    long until = System.nanoTime() + READY_MAX.toNanos();
    try (OrdinalClient client =
        OrdinalClient.builder(addresses()).name("local-cluster").readTimeout(LOOK).build()) {
      while (!answers(client)) {
        checkAlive();
        if (System.nanoTime() > until) {
          throw new StoreNotReady(
              "no leader within %d s; see %s"
                  .formatted(READY_MAX.toSeconds(), replicas.getFirst().output()));
        }
        TimeUnit.MILLISECONDS.sleep(20);
      }
    }
  }

  /** Runs {@code stopClients} before the replicas stop, on close and in the shutdown hook. */
  public void beforeStopping(Runnable stopClients) {
    end.precedeWith(stopClients);
  }

  /**
   * Stops every replica for good, and deletes a temporary folder. A shutdown hook does the same.
   */
  @Override
  public void close() {
    end.close();
  }

  private void end() {
    List<Thread> stopping =
        replicas.stream().map(replica -> Thread.ofVirtual().start(replica::retire)).toList();
    stopping.forEach(Uninterruptibles::joinUninterruptibly);
    if (temporary) {
      Formatting.delete(data);
    }
  }

  private static boolean answers(OrdinalClient client) {
    try {
      client.snapshot(Consistency.linearizable()).order();
      return true;
    } catch (OrdinalException notYet) {
      // A denial counts as an answer, so that the first real call reports it without a long wait.
      return notYet.kind() == OrdinalException.Kind.REFUSED;
    }
  }

  private void checkAlive() {
    for (ReplicaProcess replica : replicas) {
      if (!replica.isRunning()) {
        throw new ReplicaEnded(
            replica.node(), replica.onExit().join(), lastLine(replica.output()), replica.output());
      }
    }
  }

  private static String lastLine(Path output) {
    try {
      return Files.readAllLines(output).stream()
          .filter(line -> !line.isBlank())
          .reduce((_, later) -> later)
          .orElse("no output");
    } catch (IOException e) {
      return "its output cannot be read: " + e;
    }
  }

  private static Path temporaryFolder() {
    Path parent = Path.of(System.getProperty("java.io.tmpdir"));
    try {
      Files.createDirectories(parent);
      warnOfLeftovers(parent);
      return Files.createTempDirectory(parent, TEMPORARY);
    } catch (IOException e) {
      throw new UncheckedIOException("no temporary folder for the replicas", e);
    }
  }

  /** Warns of orphaned replicas in the temporary folders of earlier runs. */
  private static void warnOfLeftovers(Path parent) throws IOException {
    try (DirectoryStream<Path> others = Files.newDirectoryStream(parent, TEMPORARY + "*")) {
      List<ProcessHandle> leftovers = new ArrayList<>();
      others.forEach(other -> leftovers.addAll(Leftovers.in(other)));
      if (!leftovers.isEmpty()) {
        LOG.warn(
            "replicas of a run that was killed are still there; '{}' ends them",
            Leftovers.ending(leftovers));
      }
    }
  }
}
