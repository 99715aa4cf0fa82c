package dev.ordinal.server.peer;

import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.driver.PeerTransport;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import dev.ordinal.proto.peer.v1.StateDigest;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The receiving end of all lanes. */
final class PeerService extends PeerGrpc.PeerImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

  private final PeerIdentity self;
  private final PeerDirectory book;
  private final DiskVerifier doorman;
  private final Ears ears;
  private final AtomicReference<PeerTransport.@Nullable Inbound> inbound;
  private final Map<Integer, String> refusals = new ConcurrentHashMap<>();

  /** By node: whose messages count. Of two that run on copies of one disk, the first must stop. */
  private final Map<Integer, Start> newest = new ConcurrentHashMap<>();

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
    return new Reception(answers);
  }

  /** Calls of one lane come one after the other, the doorman's answer among them. */
  private final class Reception implements StreamObserver<PeerFrame> {
    private final StreamObserver<PeerFrame> answers;
    private int from;
    private @Nullable Incarnation disk;
    private @Nullable Start start;
    private boolean examined;
    private boolean ended;

    Reception(StreamObserver<PeerFrame> answers) {
      this.answers = answers;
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
      } else {
        refuse(Refusal.plain("did not say hello and wait for the answer"));
      }
    }

    private void examine(Hello hello) {
      examined = true;
      String strange = self.refusalOf(hello);
      if (strange == null) {
        doorman.examine(hello, ofDisk -> greet(hello, ofDisk));
      } else {
        turnAway(hello, Refusal.plain(strange));
      }
    }

    private void greet(Hello hello, @Nullable Refusal ofDisk) {
      if (ended) {
        return; // it did not wait
      }
      Refusal refusal = ofDisk == null ? book.arrive(hello) : ofDisk;
      if (refusal != null) {
        turnAway(hello, refusal);
        return;
      }
      from = hello.getNode();
      disk = PeerIdentity.disk(hello);
      start = PeerIdentity.start(hello);
      newest.put(from, PeerIdentity.start(hello));
      refusals.remove(from);
      Hello answer = self.answer(from, book.members());
      answers.onNext(PeerFrame.newBuilder().setHello(answer).build());
      ears.onChange.run();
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
      if (disk != null) {
        book.leave(from, disk);
        disk = null;
        ears.onChange.run();
      }
    }

    private void refuse(Refusal refusal) {
      ended = true;
      left();
      answers.onError(refusal.status().asRuntimeException());
    }

    /** The caller dials again every second: only news is worth a line. */
    private void warnOnce(int node, String refusal) {
      if (!refusal.equals(refusals.put(node, refusal))) {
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
