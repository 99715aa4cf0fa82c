package dev.ordinal.server.wiring;

import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.consensus.core.Observation;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.driver.Answers;
import dev.ordinal.consensus.driver.Applier;
import dev.ordinal.consensus.driver.DriverContext;
import dev.ordinal.consensus.driver.Halt;
import dev.ordinal.consensus.driver.Member;
import dev.ordinal.consensus.driver.ReplicaDriver;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.DiskReport;
import dev.ordinal.server.api.ReplicaApi;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.AccessFacts;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.ShareWarnings;
import dev.ordinal.server.clock.TickProposer;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.data.Scrubber;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.disk.DiskMonitor;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.etcd.EtcdPort;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import dev.ordinal.server.forward.WriteRouter;
import dev.ordinal.server.leader.Abdication;
import dev.ordinal.server.leader.AdminBootstrap;
import dev.ordinal.server.leader.BackupHoldLimit;
import dev.ordinal.server.leader.FeatureGate;
import dev.ordinal.server.leader.FloorProposer;
import dev.ordinal.server.leader.MemberReplacer;
import dev.ordinal.server.leader.NodeAdmission;
import dev.ordinal.server.metrics.MetricsEndpoint;
import dev.ordinal.server.metrics.ServerMetrics;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.Listener;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.peer.PeerIdentity;
import dev.ordinal.server.peer.PeerNetwork;
import dev.ordinal.server.peer.RequiredLevel;
import dev.ordinal.server.read.ReadCoordinator;
import dev.ordinal.server.replica.Admission;
import dev.ordinal.server.replica.AppliedSlot;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.rpc.ClientServices;
import dev.ordinal.server.rpc.HistoryFence;
import dev.ordinal.server.rpc.StoreFence;
import dev.ordinal.server.rpc.auth.AccessInterceptor;
import dev.ordinal.server.rpc.auth.ConnectionQuota;
import dev.ordinal.server.rpc.call.ReadPool;
import dev.ordinal.server.rpc.call.Replies;
import dev.ordinal.server.rpc.limit.RequestLimiter;
import dev.ordinal.server.rpc.place.PlacerHost;
import dev.ordinal.server.rpc.subscribe.FeedThread;
import dev.ordinal.server.status.ReplicaFacts;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires up one replica: state, log, peers, consensus and the client port. It closes them in reverse
 * order.
 */
public final class StoreServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StoreServer.class);

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  /** Reports SERVING from the first call, leader or not, until the server starts to close. */
  private final HealthStatusManager health = new HealthStatusManager();

  private final AtomicLong leaderChanges = new AtomicLong();
  private final RequiredLevel required = new RequiredLevel(this::level);
  private final ServerConfig config;
  private final Halt halt;
  private final Restarter restarter;
  private final DataFolder folder;
  private final ServerMetrics metrics;
  private final @Nullable MetricsEndpoint endpoint;
  private final AddressTracker addresses;
  private final Addressing.Endpoints endpoints;
  private final EventLoops loops;
  private final Outbound outbound;
  private final SnapshotExchange snapshots;
  private final StateWatch states;
  private final PeerNetwork peers;
  private final Authorizer access;
  private final NodeAdmission admission;
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final StoreApi api;
  private final FeatureGate features;
  private final HealthMonitor progress;
  private final Abdication abdication;
  private final Listener clientPort;
  private final @Nullable EtcdPort etcdPort;

  /** Null while consensus starts, which may already observe a leader. */
  private volatile @Nullable PlacerHost placer;

  /**
   * Starts a server on a formatted directory.
   *
   * @param stores wraps the log and the state
   * @param halt stops the process when it cannot continue safely
   * @param restarter receives this server's restart requests
   * @throws RuntimeException if it cannot start; {@link ServerExit#of} gives the exit code
   */
  StoreServer(ServerConfig config, Stores stores, Halt halt, Restarter restarter) {
    this.config = config;
    this.halt = halt;
    this.restarter = restarter;
    try {
      folder = opened(new DataFolder(config.node(), config.memory().state(), stores, this::failed));
      TlsRequirements.checkPeers(config.tls(), folder.configuration().nodes().size() != 1);
      addresses = opened(new AddressTracker(folder, config.node().number()));
      endpoints = config.addressing().endpoints(addresses.own());
      addresses.settle(endpoints.address());
      metrics = opened(new ServerMetrics());
      metrics.certificate("clients", config.tls().clients());
      metrics.certificate("peers", config.tls().peers());
      endpoint = endpoint(endpoints.metrics());
      loops = opened(config.loops("clients", config.clientThreads()));
      outbound = opened(new Outbound(loops.timer(), Outbound.PATIENCE, config.memory().clients()));
      ClientServices.Threads threads = threads();
      access = new Authorizer(folder.journal(), config.shares());
      PeerIdentity identity = OwnIdentity.of(folder, config, endpoints.address(), required);
      snapshots =
          opened(new SnapshotExchange(folder, identity, config, this::peerAddress, restarter));
      states = new StateWatch(config.node().number(), folder.configuration(), restarter, halt);
      peers = opened(PeerNetwork.open(identity, networkStart(), snapshots.service()));
      admission = new NodeAdmission(access, folder.journal(), peers, config);
      ScheduledExecutorService renewing = timerThread("renewals");
      replica = opened(startReplica());

      TlsRequirements.checkClients(config.tls(), AccessFacts.needsCertificates(access));
      WriteGate disks = monitorDisks();
      features = new FeatureGate(replica, peers, required);
      commits = new CommitPipeline(replica, access, disks, features, renewing);
      ReadCoordinator reads =
          new ReadCoordinator(replica, new LeaderHints(peers::address), loops.timer());
      WriteRouter writes =
          opened(WriteRouter.start(replica, commits, access, peers.forwarding(), EtcdKeys.ALL));
      progress =
          opened(new HealthMonitor(replica, threads.feed(), config.consensus(), this::failed));
      ReplicaFacts facts =
          new ReplicaFacts(config, folder, peers, leaderChanges::get, disks, progress::health);
      api = new ReplicaApi(replica, commits, reads, writes, access, facts);
      abdication = new Abdication(replica, facts);
      startMetrics(facts, writes, threads);
      startUpkeep(facts);
      clientPort =
          opened(clientPort(new ClientServices(api, commits, replica, facts, access, threads)));
      etcdPort = etcdPort(threads);
    } catch (RuntimeException e) {
      closeAll();
      throw e;
    }
    LOG.atInfo()
        .addKeyValue("node", config.node().number())
        .addKeyValue("cluster", folder.identity().clusterId())
        .addKeyValue("order", folder.journal().head().order().order())
        .addKeyValue("processors", config.processors())
        .log("serving");
  }

  private void startMetrics(
      ReplicaFacts facts, WriteRouter writes, ClientServices.Threads threads) {
    metrics.serve(replica, facts, outbound);
    metrics.writes(writes.figures());
    metrics.poolWatches(threads.feed().pools());
    ClientCapacities.publish(metrics, folder.journal(), access, threads, outbound.memory());
    open.push(metrics::stop);
  }

  /** Opened before the log is replayed, so that liveness probes pass during a long replay. */
  private @Nullable MetricsEndpoint endpoint(@Nullable HostPort address) {
    return address == null
        ? null
        : opened(new MetricsEndpoint(address, config.tls().clients(), metrics));
  }

  /** On a thread of its own, so that no other work delays a report. */
  private WriteGate monitorDisks() {
    DiskMonitor monitor =
        new DiskMonitor(
            folder, states.disks(), this::reportDisk, () -> replica.consensus().configuration());
    PollPace pace = new PollPace();
    Supplier<Duration> poll =
        () -> {
          monitor.poll();
          return monitor.isCalm() ? pace.next(activity()) : PollPace.BUSY;
        };
    open.push(new PollThread("disk-monitor", poll, this::failed));
    return monitor.gate();
  }

  /** Returns a value that stays equal while nothing is committed, and no node comes or goes. */
  private Object activity() {
    ReplicaView view = replica.consensus();
    return List.of(
        folder.journal().head().order(), view.leader(), view.configuration(), view.guests().size());
  }

  /** A snapshot takes its capacity only for a while, and must not make the store look full. */
  private void reportDisk(DiskReport report) {
    if (!snapshots.isFetching()) {
      peers.broadcastDisk(report);
    }
  }

  /** Tasks that may block stay off the event loops. Those of one period share a wake-up. */
  private void startUpkeep(ReplicaFacts facts) {
    ScheduledExecutorService blocking = timerThread("upkeep");
    TickProposer ticks = new TickProposer(replica, commits);
    Supplier<Duration> keepTime =
        () -> {
          features.poll(commits);
          return ticks.poll();
        };
    open.push(new PollTimer(loops.timer(), keepTime, this::failed));
    everySecond(
        blocking,
        new MemberReplacer(replica, facts)::poll,
        new FloorProposer(replica, commits, facts.gate(), EtcdKeys.ALL)::poll,
        new BackupHoldLimit(replica, commits, facts.gate())::poll,
        new AdminBootstrap(access, replica, commits, config.node().dir())::poll,
        access::review,
        new ShareWarnings(access::fullest)::poll,
        this::watchCertificates);
    PollPace admissions = new PollPace();
    Supplier<Duration> admit =
        () -> {
          admission.poll(replica, commits);
          return admissions.next(activity());
        };
    open.push(new PollThread("admission", admit, this::failed));
    long scrubMib = config.consensus().rates().scrubMib();
    if (scrubMib > 0) {
      Scrubber.Pace pace = new Scrubber.Pace(scrubMib << 20, TimeUnit.HOURS.toMillis(1));
      open.push(new Scrubber(folder.tables(), pace, restarter::restartToRepair));
    }
  }

  private ScheduledExecutorService timerThread(String name) {
    ThreadFactory thread = Thread.ofPlatform().name(name).daemon().factory();
    return opened(Executors.newSingleThreadScheduledExecutor(thread));
  }

  /** Runs the tasks until the server closes. If one throws, the process stops. */
  private void everySecond(ScheduledExecutorService timer, Runnable... tasks) {
    Supplier<Duration> poll =
        () -> {
          for (Runnable task : tasks) {
            task.run();
          }
          return Duration.ofSeconds(1);
        };
    open.push(new PollTimer(timer, poll, this::failed));
  }

  /** Also reads renewed files, so that the log names their defects before a connection does. */
  private void watchCertificates() {
    Stream.of(config.tls().clients(), config.tls().peers())
        .flatMap(tls -> Stream.ofNullable(tls.credentials()))
        .forEach(TlsCredentials::warnOfExpiry);
  }

  private FeatureLevel level() {
    return folder.journal().head().settings().level();
  }

  private PeerNetwork.Setup networkStart() {
    List<HostPort> seeds = new ArrayList<>(config.addressing().join());
    seeds.addAll(addresses.seeds());
    return new PeerNetwork.Setup(
        endpoints.peers(), peerLoops(), folder.configuration(), folder.otherDisks(), seeds, states);
  }

  private void applied(AppliedSlot slot) {
    metrics.applied(slot);
    admission.applied();
    states.applied(slot.tip(), peers);
  }

  private @Nullable NodeAddress peerAddress(int node) {
    return peers.address(node);
  }

  private StoreReplica startReplica() {
    Member member =
        new Member(config.node().number(), folder.identity().disk(), consensusSettings());
    return new StoreReplica(
        folder.journal(),
        new Admission.Setup(config.consensus().queue(), loops.timer()),
        this::applied,
        (applier, answers) ->
            ReplicaDriver.start(
                member, folder.recovered(), surroundings(applier, answers), config.driver()));
  }

  private Settings consensusSettings() {
    Settings wanted = config.consensus().settings();
    long logBytesMax = folder.volume().logBytesMax();
    if (wanted.logBytesMax() <= logBytesMax) {
      return wanted;
    }
    LOG.info("log-bytes-max is lowered to {} MiB, an eighth of the disk", logBytesMax >> 20);
    return wanted.withLogBytesMax(logBytesMax);
  }

  private DriverContext surroundings(Applier applier, Answers answers) {
    return new DriverContext(
        metrics.timed(folder.log()), peers, applier, snapshots, answers, this::observed, halt);
  }

  /** Opened before the replica, which sends replies through them until it is closed. */
  private ClientServices.Threads threads() {
    ServerConfig.ClientLimits limits = config.clientLimits();
    ReadPool pool = opened(new ReadPool(limits.readThreads(), limits.readQueueMax(), outbound));
    FeedThread feed =
        opened(
            new FeedThread(limits.subscribersMax(), config.processors(), outbound, this::failed));
    return new ClientServices.Threads(pool, feed, loops.timer(), this::failed);
  }

  private Listener clientPort(ClientServices own) {
    placer = opened(own.placer());
    metrics.placer(own.placer());
    metrics.handshakes(loops, Listener.Callers.CLIENTS);
    RequestLimiter limiter = new RequestLimiter(config.clientLimits().streamCredit());
    AccessInterceptor gate = new AccessInterceptor(access);
    HistoryFence fence = new HistoryFence(folder.identity().historyId());
    StoreFence store = new StoreFence(folder.identity().clusterId());
    List<ServerServiceDefinition> services = new ArrayList<>(own.all());
    services.add(health.getHealthService().bindService());
    services.add(ProtoReflectionServiceV1.newInstance().bindService());
    services.replaceAll(each ->
        limiter.before(ServerInterceptors.intercept(each, progress.streams(), gate, fence, store)));
    return Listener.open(
        new Listener.Offer(
            Listener.Callers.CLIENTS,
            endpoints.clients(),
            config.tls().clients(),
            services,
            builder -> {
              builder.addStreamTracerFactory(limiter);
              outbound.guard(builder);
              builder.addTransportFilter(new ConnectionQuota(access));
            },
            Integer.MAX_VALUE),
        loops);
  }

  /** It shares its threads and its memory limits with the client port. */
  private @Nullable EtcdPort etcdPort(ClientServices.Threads threads) {
    EtcdSettings settings = config.etcd();
    if (settings == null) {
      return null;
    }
    String host = settings.reachable(endpoints.address().clients()).host();
    EtcdPort.Setup setup = new EtcdPort.Setup(host, config.tls().clients(), loops);
    EtcdBackend backend =
        new EtcdBackend(
            api, access, threads.pool(), threads.timer(), new Replies(this::failed), settings);
    EtcdPort port = opened(new EtcdPort(setup, backend, outbound));
    metrics.etcd(port);
    return port;
  }

  private EventLoops peerLoops() {
    EventLoops chosen = config.sharesEventLoop() ? loops : opened(config.loops("peers", 1));
    metrics.handshakes(chosen, Listener.Callers.PEERS);
    return chosen;
  }

  /** The address of the client port. */
  public HostPort address() {
    return clientPort.address();
  }

  /** The address of the port for etcd's API. Throws if it is off. */
  public HostPort etcdAddress() {
    return Objects.requireNonNull(etcdPort, "etcd's API is off").address();
  }

  /** The address of the metrics port; null if metrics are off. */
  public @Nullable HostPort metricsAddress() {
    return endpoint == null ? null : endpoint.address();
  }

  /** The store behind the gRPC services, for other protocols and tools in this process. */
  public StoreApi api() {
    return api;
  }

  /** The replies in flight to clients, for tests. */
  public Outbound outbound() {
    return outbound;
  }

  /** The replica, for tests. */
  public StoreReplica replica() {
    return replica;
  }

  private void observed(Observation observation) {
    metrics.observed(observation);
    if (observation instanceof Observation.LeaderChanged(int node) && node != 0) {
      leaderChanges.incrementAndGet();
      Optional.ofNullable(placer).ifPresent(PlacerHost::noteNewLeader);
    }
    if (observation instanceof Observation.ConfigurationChanged(Configuration now, boolean _)) {
      peers.configure(now);
      addresses.followSoon(now);
      states.follow(now);
    }
  }

  private void failed(Throwable failure) {
    LOG.atError().setCause(failure).log("fatal error: this replica stops");
    halt.halt(Halt.Reason.STORAGE, failure);
  }

  private <T extends AutoCloseable> T opened(T resource) {
    open.push(resource);
    return resource;
  }

  /** If this replica leads, lets another one take over. Call it before a planned stop. */
  public void handOver() {
    abdication.run();
  }

  /** Graceful shutdown: refuses new calls, drains running ones, flushes, and closes. */
  @Override
  public void close() {
    health.enterTerminalState();
    metrics.stop();
    if (etcdPort != null) {
      etcdPort.drain();
    }
    Optional.ofNullable(placer).ifPresent(PlacerHost::close);
    clientPort.drain();
    closeAll();
  }

  private void closeAll() {
    while (!open.isEmpty()) {
      try {
        open.pop().close();
      } catch (Exception e) {
        LOG.atWarn().setCause(e).log("a component failed to close");
      }
    }
  }
}
