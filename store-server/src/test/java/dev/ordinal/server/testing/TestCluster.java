package dev.ordinal.server.testing;

import static org.awaitility.Awaitility.await;

import dev.ordinal.client.tls.NettyTls;
import dev.ordinal.client.tls.TlsCredentials;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.local.Ports;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.MemoryPlan;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.wiring.ServerSupervisor;
import dev.ordinal.server.wiring.StoreServer;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Replicas in this process, with real RocksDB under a folder and real gRPC on loopback. {@link
 * #stop} is a graceful stop; what a killed process does is for tests with real processes.
 */
public final class TestCluster implements AutoCloseable {

  /** A pause of this process must not cost a leader its place. */
  private static final Timing CALM = new Timing(5, 80, 120, 10, 0);

  /** A single replica has no rival, so its first election may come sooner. */
  private static final Timing ALONE = new Timing(5, 11, 120, 10, 0);

  private final Path folder;
  private final UUID id = UUID.randomUUID();
  private final int processors = TestProcessors.ofCallingTest();
  private final Members members;
  private final UnaryOperator<ServerConfig> tuning;
  private final Map<Integer, ServerSupervisor> servers = new TreeMap<>();
  private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  private TestCluster(Path folder, Members members, UnaryOperator<ServerConfig> tuning) {
    this.folder = folder;
    this.members = members;
    this.tuning = tuning;
  }

  /** Formats and starts replicas 1 to {@code replicas}, and waits until one leads. */
  public static TestCluster start(Path folder, int replicas) {
    return start(folder, replicas, UnaryOperator.identity());
  }

  /** As {@link #start(Path, int)}, with replicas that are configured otherwise. */
  public static TestCluster start(Path folder, int replicas, UnaryOperator<ServerConfig> tuning) {
    return start(folder, replicas, tuning, _ -> Stores.DIRECT);
  }

  /** The same, with each node's log and state reached through {@code stores}. */
  public static TestCluster start(
      Path folder, int replicas, UnaryOperator<ServerConfig> tuning, IntFunction<Stores> stores) {
    TestCluster cluster = new TestCluster(folder, loopback(replicas), tuning);
    for (int node : cluster.members.nodes()) {
      Formatting.founder(cluster.dir(node), cluster.id, node, cluster.members, Profile.SMALL);
      cluster.start(node, stores.apply(node));
    }
    await().until(cluster::hasElected);
    int _ = cluster.awaitLeader();
    return cluster;
  }

  /** Starts replicas on the directories that {@code making} fills, and waits until one leads. */
  public static TestCluster startOn(Path folder, int replicas, Consumer<TestCluster> making) {
    return startOn(folder, replicas, UnaryOperator.identity(), making);
  }

  /** The same, with replicas that are configured otherwise. */
  public static TestCluster startOn(
      Path folder, int replicas, UnaryOperator<ServerConfig> tuning, Consumer<TestCluster> making) {
    TestCluster cluster = new TestCluster(folder, loopback(replicas), tuning);
    making.accept(cluster);
    cluster.members.nodes().forEach(cluster::start);
    int _ = cluster.awaitLeader();
    return cluster;
  }

  /** Replicas that keep so many bytes of the log for members that are behind. */
  public static UnaryOperator<ServerConfig> keepingLogOf(long bytes) {
    return config -> {
      ServerConfig.Consensus usual = config.consensus();
      return Configs.withConsensus(
          config,
          new ServerConfig.Consensus(
              usual.tick(),
              usual.timing(),
              usual.queue(),
              bytes,
              usual.rates(),
              usual.threading()));
    };
  }

  /** Replicas that also serve etcd's API, each on a port that it keeps across restarts. */
  public static UnaryOperator<ServerConfig> withEtcd() {
    Map<Integer, HostPort> addresses = new ConcurrentHashMap<>();
    return config -> {
      HostPort address =
          addresses.computeIfAbsent(
              config.node().number(), _ -> new HostPort("127.0.0.1", Ports.free(1).getFirst()));
      return config.withEtcd(EtcdSettings.at(address));
    };
  }

  /** Members 1 to {@code count} on free ports of loopback. */
  public static Members loopback(int count) {
    Map<Integer, NodeAddress> members = new TreeMap<>();
    List<Integer> ports = Ports.free(2 * count);
    for (int node = 1; node <= count; node++) {
      members.put(
          node,
          new NodeAddress(
              new HostPort("127.0.0.1", ports.get(2 * node - 2)),
              new HostPort("127.0.0.1", ports.get(2 * node - 1))));
    }
    return new Members(members);
  }

  /** How replica {@code node} is started. */
  public ServerConfig config(int node) {
    ServerConfig.Consensus usual = ServerConfig.Consensus.DEFAULT;
    Timing timing = members.nodes().size() == 1 ? ALONE : CALM;
    return tuning.apply(
        new ServerConfig(
                new ServerConfig.Node(dir(node), node, id),
                Addressing.asConfigured(new Addressing.Metrics.At(new HostPort("127.0.0.1", 0))),
                new ServerConfig.Consensus(
                    usual.tick(),
                    timing,
                    usual.queue(),
                    usual.logBytesMax(),
                    usual.rates(),
                    usual.threading()),
                MemoryPlan.of(Profile.SMALL),
                ServerConfig.ClientLimits.DEFAULT,
                ServerConfig.Tls.NONE)
            .withProcessors(processors));
  }

  public UUID id() {
    return id;
  }

  public Members members() {
    return members;
  }

  public Path dir(int node) {
    return folder.resolve("node-" + node);
  }

  /** The client addresses of all replicas, {@code host:port}. */
  public List<String> addresses() {
    return members.byNode().values().stream().map(member -> member.clients().toString()).toList();
  }

  public void start(int node) {
    start(node, Stores.DIRECT);
  }

  /** The same, with log and state reached through {@code stores}. */
  public void start(int node, Stores stores) {
    servers.put(
        node, ServerSupervisor.start(config(node), stores, (_, failure) -> failures.add(failure)));
  }

  /** Starts a node whose log names nobody yet, and that asks {@code asked} who is there. */
  public void join(int node, int asked) {
    ServerConfig usual = config(node);
    Addressing place =
        new Addressing(
            members.member(node),
            null,
            null,
            usual.addressing().metrics(),
            List.of(members.member(asked).peers()),
            null);
    ServerConfig joining =
        new ServerConfig(
            usual.node(),
            place,
            usual.consensus(),
            usual.memory(),
            usual.clientLimits(),
            usual.tls(),
            usual.etcd(),
            usual.processors());
    servers.put(node, ServerSupervisor.start(joining, (_, failure) -> failures.add(failure)));
  }

  /** Stops replica {@code node}; {@link #start(int)} brings it back. */
  public void stop(int node) {
    ServerSupervisor server = servers.remove(node);
    if (server == null) {
      throw new IllegalArgumentException("node %d does not run".formatted(node));
    }
    server.close();
  }

  public StoreServer server(int node) {
    ServerSupervisor server = servers.get(node);
    if (server == null) {
      throw new IllegalArgumentException("node %d does not run".formatted(node));
    }
    return server.server();
  }

  public ManagedChannel channel(int node) {
    return channel(node, members.member(node).clients());
  }

  /** A channel to the port for etcd's API, see {@link #withEtcd}. */
  public ManagedChannel etcdChannel(int node) {
    return channel(node, Objects.requireNonNull(config(node).etcd()).listen());
  }

  private ManagedChannel channel(int node, HostPort port) {
    return channels.computeIfAbsent(
        port,
        address -> {
          NettyChannelBuilder builder =
              NettyChannelBuilder.forAddress(address.host(), address.port())
                  .maxInboundMessageSize(Integer.MAX_VALUE)
                  .disableRetry();
          TlsCredentials tls = config(node).tls().clients().credentials();
          return (tls == null
                  ? builder.usePlaintext()
                  : builder.sslContext(NettyTls.grpcClient(tls)))
              .build();
        });
  }

  public StoreGrpc.StoreBlockingStub stub(int node) {
    return StoreGrpc.newBlockingStub(channel(node)).withDeadlineAfter(10, TimeUnit.SECONDS);
  }

  public StatusReply status(int node) {
    return stub(node).withWaitForReady().status(StatusRequest.getDefaultInstance());
  }

  /** The node that leads, once all running replicas agree on it and it is ready to serve. */
  public int awaitLeader() {
    int[] leader = {0};
    await()
        .until(() -> {
          leader[0] = agreedLeader();
          return leader[0] != 0;
        });
    return leader[0];
  }

  /** Needs no calls, which would cost more than the start while the election timeout runs. */
  private boolean hasElected() {
    requireHealthy();
    return servers.keySet().stream()
        .allMatch(node -> server(node).replica().consensus().leader() != 0);
  }

  private int agreedLeader() {
    requireHealthy();
    int agreed = 0;
    for (int node : servers.keySet()) {
      int seen = leaderSeenBy(node);
      if (seen == 0 || (agreed != 0 && agreed != seen)) {
        return 0;
      }
      agreed = seen;
    }
    return servers.containsKey(agreed) && isLeading(agreed) ? agreed : 0;
  }

  private int leaderSeenBy(int node) {
    try {
      return status(node).getLeader().getNode();
    } catch (StatusRuntimeException e) {
      return 0;
    }
  }

  private boolean isLeading(int node) {
    return status(node).getRole() == StatusReply.Role.LEADER;
  }

  /** A node that does not lead. */
  public int aFollower() {
    int leader = awaitLeader();
    return servers.keySet().stream().filter(node -> node != leader).findFirst().orElseThrow();
  }

  /** Throws if a replica had to give up. */
  public void requireHealthy() {
    Throwable failure = failures.peek();
    if (failure != null) {
      throw new AssertionError("a replica halted", failure);
    }
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
    servers.values().forEach(ServerSupervisor::close);
    requireHealthy();
  }
}
