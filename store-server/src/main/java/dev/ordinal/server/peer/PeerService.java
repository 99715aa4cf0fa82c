package dev.ordinal.server.peer;

import com.google.common.cache.CacheBuilder;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.driver.PeerTransport;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import dev.ordinal.proto.peer.v1.StateDigest;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.net.NodesOnly;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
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
  private static final String PLAINTEXT = "let a node in without a certificate";

  private final PeerIdentity self;
  private final PeerDirectory book;
  private final DiskVerifier doorman;
  private final Ears ears;
  private final AtomicReference<PeerTransport.@Nullable Inbound> inbound;

  /** By node: the last problem that was logged. Callers choose their numbers, so it is bounded. */
  private final Map<Integer, String> logged =
      CacheBuilder.newBuilder().maximumSize(LOGGED_NODES_MAX).<Integer, String>build().asMap();

  /** By node: whose messages count. Of two that run on copies of one disk, the first must stop. */
  private final Map<Integer, Start> newest = new ConcurrentHashMap<>();

  /** The lanes that are in use. */
  private final Map<Reception, Claim> admitted = new ConcurrentHashMap<>();

  /** The lanes of nodes that wait for an administrator. */
  private final Map<Reception, Guest> waiting = new ConcurrentHashMap<>();

  /**
   * Who is told of what is no message of consensus.
   *
   * @param onChange when somebody came or left
   */
  record Ears(Runnable onChange, PeerNetwork.Watch watch) {}

  PeerService(
      PeerIdentity self,
      PeerDirectory book,
      DiskVerifier doorman,
      Ears ears,
      AtomicReference<PeerTransport.@Nullable Inbound> inbound) {
    this.self = self;
    this.book = book;
    this.doorman = doorman;
    this.ears = ears;
    this.inbound = inbound;
  }

  @Override
  public StreamObserver<PeerFrame> talk(StreamObserver<PeerFrame> answers) {
    return new Reception(answers, NodesOnly.callerName());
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
      if (!book.keeps(claim)) {
        lane.end(Status.UNAVAILABLE.withDescription("is no longer admitted"));
      }
    });
    waiting.forEach((lane, guest) -> {
      if (book.objection(guest.claim()) == null) {
        lane.end(Status.UNAVAILABLE.withDescription("is admitted now"));
      }
    });
  }

  /** Calls of one lane come one after the other, the doorman's answer among them. */
  private final class Reception implements StreamObserver<PeerFrame> {
    private final StreamObserver<PeerFrame> answers;
    private final String name;
    private int from;
    private @Nullable Incarnation disk;
    private @Nullable Start start;
    private boolean examined;
    private boolean ended;

    Reception(StreamObserver<PeerFrame> answers, String name) {
      this.answers = answers;
      this.name = name;
    }

    @Override
    public void onNext(PeerFrame frame) {
      if (ended) {
        return; // what was under way already
      }
      if (from != 0) {
        receive(frame);
      } else if (frame.hasHello() && !examined) {
        examine(frame.getHello());
      } else if (!waiting.containsKey(this)) {
        refuse(Refusal.plain("did not say hello and wait for the answer"));
      }
    }

    private void examine(Hello hello) {
      examined = true;
      String strange = self.refusalOf(hello);
      Refusal flaw = strange == null ? book.flawOf(hello) : Refusal.plain(strange);
      if (flaw != null) {
        turnAway(hello, flaw);
      } else if (!hold(hello)) {
        // Only now: what is noted of a disk can make its true owner give up its log.
        doorman.examine(hello, ofDisk -> greet(hello, ofDisk));
      }
    }

    private Claim claim(Hello hello) {
      return new Claim(hello.getNode(), PeerIdentity.disk(hello), name);
    }

    /** Lets the sender of {@code hello} wait for an administrator. False if it need not. */
    private boolean hold(Hello hello) {
      String objection = book.objection(claim(hello));
      if (objection == null) {
        return false;
      }
      if (waiting.size() >= WAITING_LANES_MAX) {
        turnAway(hello, Refusal.plain("is one too many: others wait for admission; stop them"));
        return true;
      }
      long alike = waiting.values().stream().filter(other -> other.name().equals(name)).count();
      if (alike >= WAITING_LANES_OF_NAME_MAX) {
        String why = "is one too many: others wait under its certificate name; admit or stop them";
        turnAway(hello, Refusal.plain(why));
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
      Hello answer = self.answer(node, book.members()).toBuilder().setWaits(objection).build();
      answers.onNext(PeerFrame.newBuilder().setHello(answer).build());
      return true;
    }

    private void greet(Hello hello, @Nullable Refusal ofDisk) {
      if (ended || hold(hello)) {
        return; // it did not wait, or the rules have changed meanwhile
      }
      Refusal refusal = ofDisk == null ? book.arrive(hello, name) : ofDisk;
      if (refusal != null) {
        turnAway(hello, refusal);
        return;
      }
      from = hello.getNode();
      disk = PeerIdentity.disk(hello);
      start = PeerIdentity.start(hello);
      newest.put(from, PeerIdentity.start(hello));
      admitted.put(this, claim(hello));
      noteArrival(claim(hello));
      Hello answer = self.answer(from, book.members());
      answers.onNext(PeerFrame.newBuilder().setHello(answer).build());
      ears.onChange.run();
    }

    private void noteArrival(Claim claim) {
      if (!book.policy().isUnproven(claim)) {
        logged.remove(from);
      } else if (!PLAINTEXT.equals(logged.put(from, PLAINTEXT))) {
        AUDIT.atWarn().addKeyValue("node", from).addKeyValue("disk", claim.disk()).log(PLAINTEXT);
      }
    }

    private void turnAway(Hello hello, Refusal refusal) {
      warnOnce(hello.getNode(), refusal.why());
      refuse(refusal);
    }

    private void receive(PeerFrame frame) {
      if (!Objects.equals(start, newest.get(from))) {
        refuse(Refusal.plain("was started again since"));
        return;
      }
      if (frame.hasStateDigest()) {
        StateDigest state = frame.getStateDigest();
        Digest digest = Digest.wrap(state.getDigest().toByteArray());
        ears.watch.stateOf(from, state.getSlot(), digest);
        return;
      }
      if (frame.hasDiskReport()) {
        ears.watch.diskOf(from, frame.getDiskReport());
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

    private void left() {
      admitted.remove(this);
      waiting.remove(this);
      if (disk != null) {
        if (admitted.values().stream().noneMatch(claim -> claim.node() == from)) {
          newest.remove(from);
        }
        book.leave(from, disk);
        disk = null;
        ears.onChange.run();
      }
    }

    private void refuse(Refusal refusal) {
      end(refusal.status());
    }

    private void end(Status status) {
      ended = true;
      left();
      answers.onError(status.asRuntimeException());
    }

    /** The caller dials again every second: only news is worth a line. */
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
