package dev.ordinal.server.peer;

import com.google.common.util.concurrent.RateLimiter;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.Printable;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.driver.PeerTransport;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.DiskReport;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.Pulse;
import dev.ordinal.proto.peer.v1.StateDigest;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.membership.NodePolicy;
import dev.ordinal.server.memory.CountedPort;
import dev.ordinal.server.memory.MemoryLimits;
import dev.ordinal.server.net.CertificateNames;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.Listener;
import dev.ordinal.server.net.NodeAddress;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer transport: all connections of one replica to the members, and to other nodes that are
 * connected to it. So it serves removed and joining nodes too, unless the {@link NodePolicy}
 * objects. Sending never blocks and never fails: a message that cannot be sent is dropped, as on
 * any network.
 */
public final class PeerNetwork implements PeerTransport, AutoCloseable {
  /** A Sync or a Promise carries a whole window, and a command may exceed it by itself. */
  static final int MESSAGE_BYTES_MAX = 64 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);
  private static final double SILENCE_WARNINGS_PER_SECOND = 1 / 30.0;

  private final PeerIdentity self;
  private final Sockets sockets;
  private final PeerDirectory directory;
  private final List<HostPort> seeds;
  private final Watch watch;
  private final AtomicReference<PeerTransport.@Nullable Inbound> inbound;
  private final PeerLinks links;
  private final DurableGroups groups;
  private final RateLimiter silenceWarnings = RateLimiter.create(SILENCE_WARNINGS_PER_SECOND);

  /** The next {@link #checkPeers}; used only on the peers' thread. */
  private @Nullable Future<?> checking;

  private volatile @Nullable Discovery discovery;
  private volatile boolean closed;

  private record Sockets(
      EventLoops loops,
      Listener listener,
      DiskVerifier verifier,
      PeerService service,
      ForwardingPort forwarding) {}

  /**
   * Receives the peers' messages that are not for consensus. Called on event loops; must not block.
   */
  public interface Watch {
    /** A peer reports that this node's disk is a stale copy, and must not vote. */
    void reportedStale(String why);

    /** A member, which is now in {@code history}, refuses this node. */
    void refusedIn(UUID history);

    /** The state of {@code node} after {@code slot} has {@code digest}. */
    void stateOf(int node, long slot, Digest digest);

    /** {@code node} has measured its disk. */
    void diskOf(int node, DiskReport report);
  }

  /**
   * The arguments of {@link #open}.
   *
   * @param listen the bind address for peers
   * @param loops the event loop for all peer connections
   * @param configuration the newest known one
   * @param disks the file that records the boots of the peers' disks
   * @param seeds peer addresses for discovery
   * @param watch receives the messages that are not for consensus
   */
  public record Setup(
      HostPort listen,
      EventLoops loops,
      Configuration configuration,
      Path disks,
      List<HostPort> seeds,
      Watch watch) {
    public Setup {
      seeds = List.copyOf(seeds);
    }
  }

  private PeerNetwork(
      PeerIdentity self,
      Sockets sockets,
      PeerDirectory directory,
      Setup start,
      AtomicReference<PeerTransport.@Nullable Inbound> inbound) {
    this.self = self;
    this.sockets = sockets;
    this.directory = directory;
    this.seeds = start.seeds();
    this.watch = start.watch();
    this.inbound = inbound;
    this.links = new PeerLinks(self, sockets.loops());
    long found = Math.max(0, self.disk().starts().getLast().foundGroup());
    this.groups = new DurableGroups(sockets.loops().timer(), found, this::sendPulse);
  }

  /**
   * Binds at once, so that a port in use fails early. Messages before {@link #start} are dropped.
   *
   * @param more further services on the peer port
   */
  public static PeerNetwork open(PeerIdentity self, Setup start, BindableService... more) {
    EventLoops loops = start.loops();
    AtomicReference<PeerTransport.@Nullable Inbound> inbound = new AtomicReference<>();
    AtomicReference<@Nullable PeerNetwork> network = new AtomicReference<>();
    PeerDirectory directory = new PeerDirectory(self, ownName(loops), start.configuration());
    DiskVerifier verifier =
        new DiskVerifier(new KnownDisks(start.disks(), directory::isMember), loops.timer());
    Runnable onChange =
        () -> {
          PeerNetwork there = network.get();
          if (there != null) {
            there.follow();
          }
        };
    List<ServerServiceDefinition> offered = new ArrayList<>();
    PeerService service =
        new PeerService(
            self, directory, verifier, new PeerService.Listeners(onChange, start.watch()), inbound);
    offered.add(service.bindService());
    ForwardingPort forwarding = new ForwardingPort(self, directory, loops);
    offered.add(forwarding.bindService());
    AdmittedOnly guard = new AdmittedOnly(directory, () -> inbound.get() != null);
    for (BindableService other : more) {
      offered.add(ServerInterceptors.intercept(other, guard));
    }
    Listener listener;
    try {
      listener =
          Listener.open(
              new Listener.Offer(
                  Listener.Callers.PEERS,
                  start.listen(),
                  loops.encryption(),
                  offered,
                  new CountedPort(MemoryLimits.PEERS)::guard,
                  MESSAGE_BYTES_MAX),
              loops);
    } catch (RuntimeException e) {
      verifier.close();
      throw e;
    }
    Sockets sockets = new Sockets(loops, listener, verifier, service, forwarding);
    PeerNetwork opened = new PeerNetwork(self, sockets, directory, start, inbound);
    network.set(opened);
    return opened;
  }

  /** Takes this node's certificate name from its files again, so it may block. */
  public void refreshOwnName() {
    directory.rename(ownName(sockets.loops()));
  }

  private static String ownName(EventLoops loops) {
    TlsCredentials own = loops.encryption().credentials();
    if (own == null) {
      return CertificateNames.NONE;
    }
    return own.chain().stream()
        .findFirst()
        .map(CertificateNames::ofNode)
        .orElse(CertificateNames.NONE);
  }

  @Override
  public void start(PeerTransport.Inbound inbox) {
    inbound.set(inbox);
    follow();
    if (!seeds.isEmpty()) {
      discovery =
          new Discovery(self, seeds, sockets.loops(), this::discovered, watch::reportedStale);
      discovery.start(this::isConnected);
    }
  }

  /** Called when {@code next} takes effect. Never blocks; safe from any thread. */
  public void configure(Configuration next) {
    directory.enter(next);
    review();
    Runnable part = () -> endGraces(next.number());
    var _ = loop().schedule(part, RemovalGrace.DURATION.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Closes the lanes before it removes the filter, so that no later entry is sent on them. */
  private void endGraces(long successor) {
    for (int node : links.peers()) {
      RemovalGrace grace = directory.grace(node);
      if (grace != null && grace.successor() == successor) {
        links.close(node);
      }
    }
    directory.endGraces(successor);
    reviewNow();
  }

  /** Applies {@code policy}, also to open connections. Never blocks; safe from any thread. */
  public void enforce(NodePolicy policy) {
    directory.enforce(policy);
    review();
  }

  public NodePolicy policy() {
    return directory.policy();
  }

  /** Closes the connections that would be refused now. Never blocks; safe from any thread. */
  public void review() {
    sockets.loops().timer().execute(this::reviewNow);
  }

  private void reviewNow() {
    if (!closed) {
      sockets.service().review();
      links.all().forEach(PeerLink::review);
      followNow();
    }
  }

  /** Nodes that are connected, and get nothing until an administrator admits them. */
  public List<Guest> applicants() {
    return sockets.service().applicants();
  }

  /** The certificate names that the connected members show, this node among them. */
  public Map<Integer, String> memberNames() {
    return directory.memberNames();
  }

  /** The name that member {@code node} is bound to, or else shows; empty if there is none. */
  public String memberName(int node) {
    return directory.memberName(node);
  }

  /** The bound address of the peer port. */
  public HostPort listening() {
    return sockets.listener().address();
  }

  /** The address of {@code node}; null if it is unknown. */
  public @Nullable NodeAddress address(int node) {
    return directory.address(node);
  }

  /** Where {@code node} serves etcd's API; empty if it does not, or has not connected yet. */
  public String etcdUrl(int node) {
    return directory.etcdUrl(node);
  }

  /** The connections that carry forwarded writes. */
  public ForwardingPort forwarding() {
    return sockets.forwarding();
  }

  /** Nodes that are connected and let in, and that the configuration does not name. */
  public List<Guest> guests() {
    return directory.guests();
  }

  /** The highest feature level that all members and guests are known to support. */
  public FeatureLevel commonLevel() {
    return directory.commonLevel();
  }

  /** The other members and guests that are not known to support {@code level}, ascending. */
  public List<Integer> nodesBelow(FeatureLevel level) {
    return directory.nodesBelow(level);
  }

  /** The lowest feature level that a node has supported in a hello to this process. */
  public FeatureLevel lowestLevelMet() {
    return directory.lowestLevelMet();
  }

  /** Handles the reply of a seed node. */
  private void discovered(Hello answer) {
    directory.vouch(answer);
    directory.learn(answer);
    review();
  }

  /** Handles the reply to a hello of this node. */
  private void learn(Hello answer) {
    directory.learn(answer);
    follow();
  }

  /** Opens and closes connections until they match the directory. */
  private void follow() {
    sockets.loops().timer().execute(this::followNow);
  }

  private void followNow() {
    PeerTransport.Inbound inbox = inbound.get();
    if (closed || inbox == null) {
      return;
    }
    links.follow(directory.wanted(), to -> new LinkWatch(to.peer(), to.lane(), inbox));
    if (checking == null && !links.peers().isEmpty()) {
      checking = loop().schedule(this::checkPeers, 1, TimeUnit.SECONDS);
    }
  }

  /** Runs every second while there are peers, so a lone replica is not woken for it. */
  private void checkPeers() {
    checking = null;
    sendPulse();
    for (int peer : sockets.service().silence().check(links.peers())) {
      if (links.reconnect(peer) && silenceWarnings.tryAcquire()) {
        LOG.atWarn()
            .addKeyValue("peer", peer)
            .log(
                "a peer is silent, so its connections are replaced: it is frozen, or the network"
                    + " drops packets; if that recurs while ping works, compare the MTUs");
      }
    }
    followNow();
  }

  private final class LinkWatch implements PeerLink.Watch {
    private final int peer;
    private final Lane lane;
    private final PeerTransport.Inbound inbox;

    LinkWatch(int peer, Lane lane, PeerTransport.Inbound inbox) {
      this.peer = peer;
      this.lane = lane;
      this.inbox = inbox;
    }

    @Override
    public boolean admits(Claim claim) {
      return directory.keeps(claim);
    }

    @Override
    public long durableGroup() {
      return groups.last();
    }

    @Override
    public void greeted(Hello answer) {
      if (lane == Lane.CONTROL) {
        learn(answer);
        inbox.met(peer);
      }
    }

    @Override
    public void reportedStale(String name, String why) {
      if (directory.admits(peer, name)) {
        watch.reportedStale(why);
      }
    }

    @Override
    public void refusedIn(String name, UUID history) {
      if (directory.admits(peer, name)) {
        watch.refusedIn(history);
      }
    }

    @Override
    public void lost() {
      if (lane == Lane.CONTROL) {
        inbox.lost(peer);
      }
    }
  }

  /** One line on why some peer refuses this node, or has not admitted it; null if none does. */
  public @Nullable String refusal() {
    Discovery seeking = discovery;
    Stream<String> ofPeers = links.all().flatMap(link -> Stream.ofNullable(link.refusal()));
    return Stream.concat(ofPeers, Stream.ofNullable(seeking == null ? null : seeking.refusal()))
        .findFirst()
        .map(Printable::line)
        .orElse(null);
  }

  private boolean isConnected() {
    return links.all().anyMatch(PeerLink::isGreeted);
  }

  @Override
  public ScheduledExecutorService loop() {
    return sockets.loops().timer();
  }

  /** Safe from any thread. A message to an unknown node is dropped. */
  @Override
  public void send(int to, Message message) {
    RemovalGrace grace = directory.grace(to);
    Message allowed = grace == null ? message : grace.allowed(message);
    if (allowed != null) {
      send(to, Lane.of(allowed), PeerCodec.encode(allowed));
    }
  }

  private void send(int to, Lane lane, PeerFrame.Builder frame) {
    links.send(to, lane, frame.setDurableGroup(groups.last()));
  }

  private void broadcast(PeerFrame.Builder frame) {
    links.peers().forEach(peer -> send(peer, Lane.CONTROL, frame));
  }

  @Override
  public void durable(long group) {
    groups.reached(group);
  }

  private void sendPulse() {
    broadcast(PeerFrame.newBuilder().setPulse(Pulse.getDefaultInstance()));
  }

  /** Tells all peers that the state here has {@code digest} after {@code slot}. */
  public void broadcastDigest(long slot, Digest digest) {
    StateDigest state =
        StateDigest.newBuilder()
            .setSlot(slot)
            .setDigest(UnsafeByteOperations.unsafeWrap(digest.bytes()))
            .build();
    broadcast(PeerFrame.newBuilder().setStateDigest(state));
  }

  /** Tells the peers how full the disk here is. */
  public void broadcastDisk(DiskReport report) {
    broadcast(PeerFrame.newBuilder().setDiskReport(report));
  }

  @Override
  public void close() {
    closed = true;
    Discovery seeking = discovery;
    if (seeking != null) {
      seeking.close();
    }
    links.peers().forEach(links::close);
    sockets.listener().close();
    sockets.verifier().close();
  }
}
