package dev.ordinal.server.testing;

import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.local.Ports;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.wiring.InProcessReplicas;
import dev.ordinal.server.wiring.StoreServer;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Opens the inside of replicas to the server's own tests: their settings, disks and plain gRPC. A
 * test that needs only a client uses the embedded store.
 */
public final class TestCluster implements AutoCloseable {
  private final Path folder;
  private final UUID id = UUID.randomUUID();
  private final int processors = TestProcessors.ofCallingTest();
  private final Members members;
  private final UnaryOperator<ServerConfig> tuning;
  private final InProcessReplicas replicas = new InProcessReplicas();
  private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();

  private TestCluster(Path folder, Members members, UnaryOperator<ServerConfig> tuning) {
    this.folder = folder;
    this.members = members;
    this.tuning = tuning;
  }

  /** Formats and starts replicas 1 to {@code replicas}, and waits until they offer all features. */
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
    cluster.replicas.awaitFeatures();
    int _ = cluster.awaitLeader();
    return cluster;
  }

  /** Replicas that the caller formats and starts. */
  public static TestCluster unformatted(Path folder, int replicas) {
    return new TestCluster(folder, loopback(replicas), UnaryOperator.identity());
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

  /** Replicas that keep this many bytes of the log for members that are behind. */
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
    return Members.onLoopback(Ports.free(2 * count));
  }

  /** How replica {@code node} is started. */
  public ServerConfig config(int node) {
    return tuning.apply(
        InProcessReplicas.config(
                new ServerConfig.Node(dir(node), node, id),
                Addressing.asConfigured(new Addressing.Metrics.At(new HostPort("127.0.0.1", 0))),
                members.nodes().size())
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
    replicas.start(config(node), stores);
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
            usual.processors(),
            usual.poolMetrics());
    replicas.start(joining, Stores.DIRECT);
  }

  /** Stops replica {@code node}; {@link #start(int)} brings it back. */
  public void stop(int node) {
    replicas.stop(node);
  }

  public StoreServer server(int node) {
    return replicas.server(node);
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

  /** The node that leads, once all running replicas agree on it and their channels are ready. */
  public int awaitLeader() {
    int _ = replicas.awaitLeader();
    await()
        .ignoreException(StatusRuntimeException.class)
        .untilAsserted(() -> replicas.running().forEach(this::status));
    return replicas.awaitLeader();
  }

  /** A node that does not lead. */
  public int aFollower() {
    int _ = awaitLeader();
    return replicas.awaitFollower();
  }

  /** Throws if a replica had to give up. */
  public void requireHealthy() {
    replicas.requireHealthy();
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
    replicas.close();
  }
}
