package dev.ordinal.server.peer;

import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.client.tls.TlsCredentials;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.driver.PeerTransport;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.DiskReport;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * All connections of one replica to its peers, both ways: to the members of the configuration, and
 * to whoever is connected to it. So a member that was removed is spoken to until it ends, and a
 * node that is not one yet is served, unless the {@link NodePolicy} objects. Sending never blocks
 * and never fails: a message that cannot leave is lost, as it could be on any network.
 */
public final class PeerNetwork implements PeerTransport, AutoCloseable {
  /** A Sync or a Promise carries a whole window, and a command may exceed it by itself. */
  static final int MESSAGE_BYTES_MAX = 64 << 20;

  private final PeerIdentity self;
  private final Sockets sockets;
  private final PeerDirectory book;
  private final List<HostPort> seeds;
  private final Watch watch;
  private final AtomicReference<PeerTransport.@Nullable Inbound> inbound;
  private final Map<Integer, Line> lines = new ConcurrentSkipListMap<>();
  private @Nullable Discovery introduction;
  private volatile boolean closed;

  private record Sockets(
      EventLoops loops, Listener listener, DiskVerifier doorman, PeerService service) {}

  /** What peers say besides the messages of consensus. Called on their threads; never blocks. */
  public interface Watch {
    /** Why the disk of this node must not vote. */
    void doubted(String why);

    /** The state of {@code node} after {@code slot} has {@code digest}. */
    void stateOf(int node, long slot, Digest digest);

    /** {@code node} has measured its disk. */
    void diskOf(int node, DiskReport report);
  }

  /** All lanes to one peer, where it was when they were opened. */
  private record Line(HostPort to, Map<Lane, PeerLink> lanes) {
    void close() {
      lanes.values().forEach(PeerLink::close);
    }
  }

  /**
   * What a network begins with.
   *
   * @param listen where peers come in
   * @param loops one thread, on which all connections to peers are
   * @param configuration the newest that is known
   * @param disks the file in which the starts of other nodes' disks are noted
   * @param seeds peers' addresses to ask for the others, for whom the configuration does not help
   * @param watch told what peers say besides the messages of consensus
   */
  public record Start(
      HostPort listen,
      EventLoops loops,
      Configuration configuration,
      Path disks,
      List<HostPort> seeds,
      Watch watch) {
    public Start {
      seeds = List.copyOf(seeds);
    }
  }

  private PeerNetwork(
      PeerIdentity self,
      Sockets sockets,
      PeerDirectory book,
      Start start,
      AtomicReference<PeerTransport.@Nullable Inbound> inbound) {
    this.self = self;
    this.sockets = sockets;
    this.book = book;
    this.seeds = start.seeds();
    this.watch = start.watch();
    this.inbound = inbound;
  }

  /**
   * Listens at once, so that a port in use is known early. What peers say before {@link #start} is
   * lost.
   *
   * @param more what else is offered to peers at the same address
   */
  public static PeerNetwork open(PeerIdentity self, Start start, BindableService... more) {
    EventLoops loops = start.loops();
    AtomicReference<PeerTransport.@Nullable Inbound> inbound = new AtomicReference<>();
    AtomicReference<@Nullable PeerNetwork> network = new AtomicReference<>();
    PeerDirectory book = new PeerDirectory(self, ownName(loops), start.configuration());
    DiskVerifier doorman =
        new DiskVerifier(new KnownDisks(start.disks(), book::isMember), loops.timer());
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
            self, book, doorman, new PeerService.Ears(onChange, start.watch()), inbound);
    offered.add(service.bindService());
    AdmittedOnly guard = new AdmittedOnly(book, () -> inbound.get() != null);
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
      doorman.close();
      throw e;
    }
    PeerNetwork opened =
        new PeerNetwork(self, new Sockets(loops, listener, doorman, service), book, start, inbound);
    network.set(opened);
    return opened;
  }

  /** Takes this node's certificate name from its files again, so it may block. */
  public void refreshOwnName() {
    book.rename(ownName(sockets.loops()));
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
      introduction = new Discovery(self, seeds, sockets.loops(), this::discovered, watch::doubted);
      introduction.start(this::isConnected);
    }
  }

  /** {@code next} is in force. Never blocks; safe from any thread. */
  public void configure(Configuration next) {
    book.enter(next);
    review();
    Runnable part = () -> endFarewells(next.number());
    var _ = loop().schedule(part, Farewell.DURATION.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The lanes end before the filter does, so that nothing more leaves on them. */
  private void endFarewells(long successor) {
    lines.forEach((node, line) -> {
      Farewell farewell = book.farewell(node);
      if (farewell != null && farewell.successor() == successor) {
        lines.remove(node);
        line.close();
      }
    });
    book.endFarewells(successor);
    reviewNow();
  }

  /** {@code policy} is in force, also for open connections. Never blocks; safe from any thread. */
  public void enforce(NodePolicy policy) {
    book.enforce(policy);
    review();
  }

  public NodePolicy policy() {
    return book.policy();
  }

  private void review() {
    sockets.loops().timer().execute(this::reviewNow);
  }

  private void reviewNow() {
    if (!closed) {
      sockets.service().review();
      lines.values().forEach(line -> line.lanes().values().forEach(PeerLink::review));
      followNow();
    }
  }

  /** Nodes that are connected, and get nothing until an administrator admits them. */
  public List<Guest> applicants() {
    return sockets.service().applicants();
  }

  /** The certificate names that the connected members show, this node among them. */
  public Map<Integer, String> memberNames() {
    return book.memberNames();
  }

  /** The name that member {@code node} is bound to, or else shows; empty if there is none. */
  public String memberName(int node) {
    return book.memberName(node);
  }

  /** Where peers come in, with the port that was really taken. */
  public HostPort listening() {
    return sockets.listener().address();
  }

  /** Where {@code node} is found; null if that is not known. */
  public @Nullable NodeAddress address(int node) {
    return book.address(node);
  }

  /** Nodes that are connected and let in, and that the configuration does not name. */
  public List<Guest> guests() {
    return book.guests();
  }

  /** Other members and guests that are not known to support {@code level}. */
  public List<Integer> nodesBelow(FeatureLevel level) {
    return book.nodesBelow(level);
  }

  /** The answer of a node at an address that the operator named. */
  private void discovered(Hello answer) {
    book.vouch(answer);
    book.learn(answer);
    review();
  }

  /** The answer to a hello of this node. */
  private void learn(Hello answer) {
    book.learn(answer);
    follow();
  }

  /** Opens and closes lines, so that they lead to those who are wanted, where they are now. */
  private void follow() {
    sockets.loops().timer().execute(this::followNow);
  }

  private void followNow() {
    PeerTransport.Inbound inbox = inbound.get();
    if (closed || inbox == null) {
      return;
    }
    Map<Integer, HostPort> wanted = book.wanted();
    lines.forEach((peer, line) -> {
      if (!line.to().equals(wanted.get(peer))) {
        lines.remove(peer);
        line.close();
      }
    });
    wanted.forEach((peer, to) -> {
      if (!lines.containsKey(peer)) {
        open(peer, to, inbox);
      }
    });
  }

  private void open(int peer, HostPort to, PeerTransport.Inbound inbox) {
    Map<Lane, PeerLink> lanes = new EnumMap<>(Lane.class);
    for (Lane lane : Lane.values()) {
      lanes.put(
          lane,
          new PeerLink(
              new PeerLink.Destination(peer, lane),
              self,
              () -> sockets.loops().dial(to, MESSAGE_BYTES_MAX),
              sockets.loops().timer(),
              new LinkWatch(peer, lane, inbox)));
    }
    lines.put(peer, new Line(to, lanes));
    lanes.values().forEach(PeerLink::open);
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
      return book.keeps(claim);
    }

    @Override
    public void greeted(Hello answer) {
      if (lane == Lane.CONTROL) {
        learn(answer);
        inbox.met(peer);
      }
    }

    @Override
    public void doubted(String name, String why) {
      if (book.admits(peer, name)) {
        watch.doubted(why);
      }
    }

    @Override
    public void lost() {
      if (lane == Lane.CONTROL) {
        inbox.lost(peer);
      }
    }
  }

  private boolean isConnected() {
    return lines.values().stream()
        .flatMap(line -> line.lanes().values().stream())
        .anyMatch(PeerLink::isGreeted);
  }

  @Override
  public ScheduledExecutorService loop() {
    return sockets.loops().timer();
  }

  /** Callable from any thread; what is sent to a stranger is lost. */
  @Override
  public void send(int to, Message message) {
    Farewell farewell = book.farewell(to);
    Message allowed = farewell == null ? message : farewell.allowed(message);
    if (allowed != null && lines.containsKey(to)) {
      send(to, Lane.of(allowed), PeerCodec.encode(allowed));
    }
  }

  private void send(int to, Lane lane, PeerFrame frame) {
    Line line = lines.get(to);
    PeerLink link = line == null ? null : line.lanes().get(lane);
    if (link != null) {
      link.send(frame);
    }
  }

  /** Tells all peers that the state here has {@code digest} after {@code slot}. */
  public void tellState(long slot, Digest digest) {
    StateDigest state =
        StateDigest.newBuilder()
            .setSlot(slot)
            .setDigest(UnsafeByteOperations.unsafeWrap(digest.bytes()))
            .build();
    PeerFrame frame = PeerFrame.newBuilder().setStateDigest(state).build();
    lines.keySet().forEach(peer -> send(peer, Lane.CONTROL, frame));
  }

  /** Tells the peers how full the disk here is. Version 0.2 would refuse the frame. */
  public void tellDisk(DiskReport report) {
    PeerFrame frame = PeerFrame.newBuilder().setDiskReport(report).build();
    lines.keySet().stream()
        .filter(peer -> book.supports(peer, FeatureLevel.V0_3))
        .forEach(peer -> send(peer, Lane.CONTROL, frame));
  }

  @Override
  public void close() {
    closed = true;
    Discovery seeking = introduction;
    if (seeking != null) {
      seeking.close();
    }
    lines.values().forEach(Line::close);
    sockets.listener().close();
    sockets.doorman().close();
  }
}
