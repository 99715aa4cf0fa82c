package dev.ordinal.server.peer;

import com.google.common.cache.CacheBuilder;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.driver.PeerTransport;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import dev.ordinal.proto.peer.v1.StateDigest;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.net.NodesOnly;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The receiving end of all lanes. The lane of a node that is not admitted stays open, so that an
 * administrator sees it; the node learns where the members are, and nothing else.
 */
final class PeerService extends PeerGrpc.PeerImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);
  private static final Logger AUDIT = LoggerFactory.getLogger("ordinal.audit");
  private static final int WAITING_LANES_MAX = PeerDirectory.GUESTS_MAX * Lane.values().length;

  /** Several nodes may share a certificate, but its holder must not take all places. */
  private static final int WAITING_LANES_OF_NAME_MAX = 8 * Lane.values().length;

  private static final int LOGGED_NODES_MAX = 1_024;
  private static final Duration RIVAL_POLL = Duration.ofMillis(100);

  /** A process that is heard this long after its successor's hello is still running. */
  private static final Duration RIVAL_ALIVE_AFTER = Duration.ofSeconds(1);

  /** A running process sends a frame every second, so one that is silent this long is gone. */
  private static final Duration RIVAL_GONE_AFTER = Duration.ofMillis(2_500);

  /**
   * Long enough for an original to reconnect. A real restart that was mistaken for a clone waits
   * this long.
   */
  private static final Duration CLONE_MEMORY = Duration.ofSeconds(5);

  private static final String PLAINTEXT = "accepted a node without a certificate";

  private final PeerIdentity self;
  private final PeerDirectory directory;
  private final DiskVerifier verifier;
  private final Listeners listeners;
  private final AtomicReference<PeerTransport.@Nullable Inbound> inbound;

  /** The last logged problem of each node. Callers choose their node IDs, so the map is bounded. */
  private final Map<Integer, String> logged =
      CacheBuilder.newBuilder().maximumSize(LOGGED_NODES_MAX).<Integer, String>build().asMap();

  /**
   * The latest boot of each node. If two processes run on copies of one disk, the earlier is cut
   * off.
   */
  private final Map<Integer, Boot> newest = new ConcurrentHashMap<>();

  /**
   * The processes that were found to run on clones, and why. They stay refused for a while, or one
   * would take the place of its original while that reconnects.
   */
  private final Map<Long, Refusal> clones =
      CacheBuilder.newBuilder()
          .maximumSize(LOGGED_NODES_MAX)
          .expireAfterWrite(CLONE_MEMORY)
          .<Long, Refusal>build()
          .asMap();

  private final Silence silence = new Silence();

  /** The lanes that are in use. */
  private final Map<InboundLane, Claim> admitted = new ConcurrentHashMap<>();

  /** The lanes of nodes that wait for an administrator. */
  private final Map<InboundLane, Guest> waiting = new ConcurrentHashMap<>();

  /**
   * The receivers of events that are not for consensus.
   *
   * @param onChange runs when a node connects or disconnects
   */
  record Listeners(Runnable onChange, PeerNetwork.Watch watch) {}

  PeerService(
      PeerIdentity self,
      PeerDirectory directory,
      DiskVerifier verifier,
      Listeners listeners,
      AtomicReference<PeerTransport.@Nullable Inbound> inbound) {
    this.self = self;
    this.directory = directory;
    this.verifier = verifier;
    this.listeners = listeners;
    this.inbound = inbound;
  }

  @Override
  public StreamObserver<PeerFrame> talk(StreamObserver<PeerFrame> answers) {
    return new InboundLane(answers, NodesOnly.callerName());
  }

  Silence silence() {
    return silence;
  }

  /** The nodes that wait for an administrator, ascending by node. */
  List<Guest> applicants() {
    return waiting.values().stream()
        .distinct()
        .sorted(Comparator.comparingInt(Guest::node).thenComparing(Guest::name))
        .toList();
  }

  /** Ends the lanes whose admission has changed; their nodes dial again. For the peers' thread. */
  void review() {
    admitted.forEach((lane, claim) -> {
      if (!directory.keeps(claim) || !lane.supported.isAtLeast(self.required().get())) {
        lane.end(Status.UNAVAILABLE.withDescription("is no longer admitted"));
      }
    });
    waiting.forEach((lane, guest) -> {
      if (directory.objection(guest.claim()) == null) {
        lane.end(Status.UNAVAILABLE.withDescription("is admitted now"));
      }
    });
  }

  /** One inbound lane. Its callbacks, including that of the disk verifier, run one at a time. */
  private final class InboundLane implements StreamObserver<PeerFrame> {
    private final StreamObserver<PeerFrame> answers;
    private final String name;
    private int from;
    private @Nullable Incarnation disk;
    private @Nullable Boot start;
    private FeatureLevel supported = FeatureLevel.NEWEST;
    private String address = "";
    private long durableGroup;
    private long heardNanos;
    private boolean examined;
    private boolean ended;

    InboundLane(StreamObserver<PeerFrame> answers, String name) {
      this.answers = answers;
      this.name = name;
    }

    @Override
    public void onNext(PeerFrame frame) {
      if (ended) {
        return; // a frame that was already in flight
      }
      if (from != 0) {
        receive(frame);
      } else if (frame.hasHello() && !examined) {
        examine(frame.getHello());
      } else if (!waiting.containsKey(this)) {
        refuse(Refusal.plain("did not complete the handshake"));
      }
    }

    private void examine(Hello hello) {
      examined = true;
      String strange = self.refusalOf(hello);
      Refusal flaw = strange == null ? directory.flawOf(hello) : Refusal.plain(strange);
      if (flaw != null) {
        reject(hello, flaw);
      } else if (!hold(hello)) {
        // Only after admission: a recorded boot can make the disk's real owner discard its log.
        awaitEndOfRival(hello, System.nanoTime());
      }
    }

    /**
     * A clone of a running node starts with the next boot count, like the node itself after a
     * crash. So a new boot waits until it is clear whether the previous process is still running.
     */
    private void awaitEndOfRival(Hello hello, long arrivedNanos) {
      if (ended) {
        return;
      }
      InboundLane rival =
          admitted.keySet().stream()
              .filter(lane -> lane.precedes(hello))
              .max(Comparator.comparingLong(lane -> lane.heardNanos - arrivedNanos))
              .orElse(null);
      if (rival == null || System.nanoTime() - rival.heardNanos > RIVAL_GONE_AFTER.toNanos()) {
        examineDisk(hello);
      } else if (rival.heardNanos - arrivedNanos > RIVAL_ALIVE_AFTER.toNanos()) {
        Refusal refusal =
            Refusal.plain(
                "runs on a copy of a disk whose original is still running at %s: stop the copy"
                    .formatted(rival.address));
        clones.put(hello.getProcess(), refusal);
        reject(hello, refusal);
      } else {
        Runnable again = () -> awaitEndOfRival(hello, arrivedNanos);
        var _ = EventLoops.current().schedule(again, RIVAL_POLL.toNanos(), TimeUnit.NANOSECONDS);
      }
    }

    private void examineDisk(Hello hello) {
      Refusal asClone = clones.get(hello.getProcess());
      if (asClone == null) {
        verifier.examine(hello, ofDisk -> greet(hello, ofDisk));
      } else {
        reject(hello, asClone);
      }
    }

    /** Whether this lane belongs to an earlier boot of the disk in {@code hello}. */
    private boolean precedes(Hello hello) {
      return start != null
          && PeerIdentity.disk(hello).equals(disk)
          && start.boot() < hello.getBoot();
    }

    private Claim claim(Hello hello) {
      return new Claim(hello.getNode(), PeerIdentity.disk(hello), name);
    }

    /**
     * Parks the sender of {@code hello} until an administrator admits it. False if it is admitted
     * already.
     */
    private boolean hold(Hello hello) {
      String objection = directory.objection(claim(hello));
      if (objection == null) {
        return false;
      }
      if (waiting.size() >= WAITING_LANES_MAX) {
        reject(hello, Refusal.plain("is one too many: others wait for admission; stop them"));
        return true;
      }
      long alike = waiting.values().stream().filter(other -> other.name().equals(name)).count();
      if (alike >= WAITING_LANES_OF_NAME_MAX) {
        String why = "is one too many: others wait under its certificate name; admit or stop them";
        reject(hello, Refusal.plain(why));
        return true;
      }
      int node = hello.getNode();
      NodeAddress address = NodeAddress.parse(hello.getAddress());
      waiting.put(this, new Guest(node, PeerIdentity.disk(hello), address, name));
      if (!objection.equals(logged.put(node, objection))) {
        AUDIT
            .atWarn()
            .addKeyValue("node", node)
            .addKeyValue("certificate", name)
            .addKeyValue("why", objection)
            .log("a node waits for admission");
      }
      Hello answer = self.answer(node, directory.members()).toBuilder().setWaits(objection).build();
      answers.onNext(PeerFrame.newBuilder().setHello(answer).build());
      return true;
    }

    private void greet(Hello hello, @Nullable Refusal ofDisk) {
      if (ended || hold(hello)) {
        return; // it did not wait, or the rules have changed meanwhile
      }
      Refusal refusal = ofDisk == null ? directory.arrive(hello, name) : ofDisk;
      if (refusal != null) {
        reject(hello, refusal);
        return;
      }
      from = hello.getNode();
      disk = PeerIdentity.disk(hello);
      start = PeerIdentity.start(hello);
      supported = PeerIdentity.supported(hello);
      address = Refusal.quoted(hello.getAddress());
      heardNanos = System.nanoTime();
      newest.put(from, PeerIdentity.start(hello));
      admitted.put(this, claim(hello));
      noteArrival(claim(hello));
      long seenGroup = verifier.groupOf(PeerIdentity.disk(hello));
      Hello answer =
          self.answer(from, directory.members()).toBuilder().setSeenGroup(seenGroup).build();
      answers.onNext(PeerFrame.newBuilder().setHello(answer).build());
      listeners.onChange.run();
    }

    private void noteArrival(Claim claim) {
      if (!directory.policy().isUnproven(claim)) {
        logged.remove(from);
      } else if (!PLAINTEXT.equals(logged.put(from, PLAINTEXT))) {
        AUDIT.atWarn().addKeyValue("node", from).addKeyValue("disk", claim.disk()).log(PLAINTEXT);
      }
    }

    private void reject(Hello hello, Refusal refusal) {
      warnOnce(hello.getNode(), refusal.why());
      end(refusal.status(), self.trailersFor(hello));
    }

    private void receive(PeerFrame frame) {
      if (!Objects.equals(start, newest.get(from)) || !noteDurable(frame.getDurableGroup())) {
        refuse(Refusal.plain("has restarted since this connection was opened"));
        return;
      }
      heardNanos = System.nanoTime();
      silence.heard(from);
      if (frame.hasPulse()) {
        return;
      }
      if (frame.hasStateDigest()) {
        StateDigest state = frame.getStateDigest();
        Digest digest = Digest.wrap(state.getDigest().toByteArray());
        listeners.watch.stateOf(from, state.getSlot(), digest);
        return;
      }
      if (frame.hasDiskReport()) {
        listeners.watch.diskOf(from, frame.getDiskReport());
        return;
      }
      Message message;
      try {
        message = PeerCodec.decode(frame);
      } catch (IllegalArgumentException e) {
        warnOnce(from, "sent " + e.getMessage());
        refuse(Refusal.plain("sent " + e.getMessage()));
        return;
      }
      PeerTransport.Inbound inbox = inbound.get();
      if (inbox != null) {
        inbox.received(from, message);
      }
    }

    /** Returns false if another process has taken over this lane's disk. */
    private boolean noteDurable(long group) {
      if (group <= durableGroup || disk == null || start == null) {
        return true;
      }
      durableGroup = group;
      return verifier.reported(disk, start, group);
    }

    private void left() {
      admitted.remove(this);
      waiting.remove(this);
      if (disk != null) {
        if (admitted.values().stream().noneMatch(claim -> claim.node() == from)) {
          newest.remove(from);
        }
        directory.leave(from, disk);
        disk = null;
        listeners.onChange.run();
      }
    }

    private void refuse(Refusal refusal) {
      end(refusal.status());
    }

    private void end(Status status) {
      end(status, new Metadata());
    }

    private void end(Status status, Metadata trailers) {
      ended = true;
      left();
      answers.onError(status.asRuntimeException(trailers));
    }

    /** The peer redials every second, so only a new reason is logged. */
    private void warnOnce(int node, String refusal) {
      if (!refusal.equals(logged.put(node, refusal))) {
        LOG.atWarn().addKeyValue("peer", node).log("refused a peer: node {} {}", node, refusal);
      }
    }

    @Override
    public void onError(Throwable cause) {
      ended = true; // the caller notices by itself, and dials again
      left();
    }

    @Override
    public void onCompleted() {
      ended = true;
      left();
      answers.onCompleted();
    }
  }
}
