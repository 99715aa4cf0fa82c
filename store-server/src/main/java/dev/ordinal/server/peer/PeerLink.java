package dev.ordinal.server.peer;

import dev.ordinal.client.internal.tls.TlsFailure;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Printable;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.net.CertificateNames;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One lane to one peer: dials, says hello, sends, and dials again when the connection breaks. Each
 * attempt has a channel of its own, so that our back-off is the only one.
 *
 * <p>Invariant: {@code attempt} is null only between two attempts and after {@link #close}.
 */
final class PeerLink implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

  private final int peer;
  private final Lane lane;
  private final PeerIdentity self;
  private final Supplier<ManagedChannel> dialler;
  private final ScheduledExecutorService timer;
  private final Watch watch;

  private final Outbox outbox = new Outbox();
  private @Nullable Attempt attempt;
  private @Nullable Future<?> redial;
  private final Backoff backoff = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));
  private String lastProblem = "";
  private boolean closed;
  private volatile @Nullable String refusal;

  /** A peer's node ID, and one of its lanes. */
  record Destination(int peer, Lane lane) {}

  /** Receives the events of a link, outside its lock. */
  interface Watch {
    /** Whether anything may be sent to {@code claim}. Asked inside the lock. */
    boolean admits(Claim claim);

    /** The last write group that is durable on this node's disk. */
    long durableGroup();

    /** The handshake succeeded, and frames can be sent. */
    void greeted(Hello answer);

    /**
     * The peer, with the certificate {@code name}, reports that this node's disk is a stale copy.
     */
    void reportedStale(String name, String why);

    /**
     * The peer, with the certificate {@code name}, is in {@code history}, and refuses this node.
     */
    void refusedIn(String name, UUID history);

    /** The connection broke after it had been in use: messages could have been lost. */
    void lost();
  }

  PeerLink(
      Destination to,
      PeerIdentity self,
      Supplier<ManagedChannel> dialler,
      ScheduledExecutorService timer,
      Watch watch) {
    this.peer = to.peer();
    this.lane = to.lane();
    this.self = self;
    this.dialler = dialler;
    this.timer = timer;
    this.watch = watch;
  }

  synchronized void open() {
    if (!closed) {
      attempt = new Attempt(dialler.get());
      attempt.begin();
    }
  }

  /** Why the peer refused the last connection, or has not admitted this node; else null. */
  @Nullable String refusal() {
    return refusal;
  }

  synchronized boolean isGreeted() {
    return attempt != null && attempt.greeted;
  }

  /** Sends or drops {@code frame}, at once; nothing waits for a peer that is not connected. */
  synchronized void send(PeerFrame.Builder frame) {
    if (attempt != null && attempt.greeted) {
      attempt.probe.padIfDue(frame, System.nanoTime());
      if (outbox.offer(frame.build())) {
        attempt.drain();
      }
    }
  }

  /** Replaces the connection, if it is in use. Returns whether it was. */
  synchronized boolean reconnect() {
    if (attempt == null || !attempt.greeted) {
      return false;
    }
    attempt.channel.shutdownNow();
    return true;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (redial != null) {
      redial.cancel(false);
    }
    if (attempt != null) {
      attempt.channel.shutdownNow();
      attempt = null;
    }
  }

  /** Dials again if the admission of the peer has changed. */
  synchronized void review() {
    Attempt now = attempt;
    if (now != null && now.answered != null && watch.admits(now.answered) != now.greeted) {
      now.channel.shutdownNow();
    }
  }

  /** A connection to a peer that is not admitted stays open, and carries nothing. */
  private synchronized boolean greeted(Attempt by, Hello answer) {
    Claim claim = new Claim(peer, PeerIdentity.disk(answer), by.peerName());
    by.answered = claim;
    if (by != attempt || !watch.admits(claim)) {
      return false;
    }
    if (lane == Lane.CONTROL && !answer.getWaits().isEmpty()) {
      LOG.atWarn()
          .addKeyValue("peer", peer)
          .log("waiting for admission: this node {}", Printable.line(answer.getWaits()));
    }
    refusal =
        answer.getWaits().isEmpty()
            ? null
            : "not admitted by node %d: this node %s".formatted(peer, answer.getWaits());
    by.greeted = true;
    backoff.reset();
    lastProblem = "";
    LOG.atDebug().addKeyValue("peer", peer).addKeyValue("lane", lane).log("peer connected");
    return true;
  }

  private synchronized void ready(Attempt by) {
    if (by == attempt && by.greeted) {
      by.drain();
    }
  }

  /** Returns whether messages could have been lost: the connection had been in use. */
  private synchronized boolean ended(Attempt by, Status status) {
    by.channel.shutdownNow();
    if (by != attempt) {
      return false;
    }
    attempt = null;
    outbox.clear();
    refusal =
        Refusal.isRefusal(status)
            ? "refused by node %d: this node %s".formatted(peer, status.getDescription())
            : null;
    explain(status);
    redial = timer.schedule(this::open, backoff.next().toMillis(), TimeUnit.MILLISECONDS);
    return by.greeted;
  }

  /**
   * Logs refusals, DNS failures and TLS failures once each, since they may need an operator. An
   * ordinary disconnect is not logged.
   */
  private void explain(Status status) {
    String problem = String.valueOf(status.getDescription());
    if (problem.equals(lastProblem)) {
      return;
    }
    if (Refusal.isRefusal(status)) {
      lastProblem = problem;
      LOG.atError()
          .addKeyValue("peer", peer)
          .addKeyValue("lane", lane)
          .log("refused by a peer: this node {}", problem);
    } else if (status.getCause() instanceof UnknownHostException) {
      lastProblem = problem;
      LOG.atWarn().addKeyValue("peer", peer).addKeyValue("lane", lane).log("{}", problem);
    } else {
      TlsFailure.explain(status.getCause())
          .ifPresent(why -> {
            lastProblem = problem;
            LOG.atWarn()
                .addKeyValue("peer", peer)
                .addKeyValue("lane", lane)
                .log("no connection to a peer: {}", why);
          });
    }
  }

  private final class Attempt extends ClientCall.Listener<PeerFrame> {
    private final ManagedChannel channel;
    private final ClientCall<PeerFrame, PeerFrame> call;
    private final PathProbe probe = new PathProbe(System.nanoTime());
    private @Nullable Claim answered;
    private boolean greeted;

    Attempt(ManagedChannel channel) {
      this.channel = channel;
      this.call = channel.newCall(PeerGrpc.getTalkMethod(), CallOptions.DEFAULT);
    }

    void begin() {
      call.start(this, new Metadata());
      call.request(1);
      call.sendMessage(PeerFrame.newBuilder().setHello(self.hello(peer, lane)).build());
    }

    String peerName() {
      return CertificateNames.ofServer(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
    }

    void drain() {
      while (!outbox.isEmpty() && call.isReady()) {
        PeerFrame frame = outbox.poll();
        if (frame != null) {
          call.sendMessage(frame);
        }
      }
    }

    @Override
    public void onMessage(PeerFrame frame) {
      Hello answer = frame.getHello();
      long durable = watch.durableGroup();
      if (answer.getSeenGroup() > durable) {
        // A machine was reverted together with its memory, so its boot has not changed.
        watch.reportedStale(
            peerName(),
            "this node has gone back in time: it has %d log writes, but %d were durable"
                .formatted(durable, answer.getSeenGroup()));
      } else if (greeted(this, answer)) {
        watch.greeted(answer);
      }
    }

    @Override
    public void onReady() {
      ready(this);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (ended(this, status)) {
        watch.lost();
      }
      if (Refusal.isStaleDisk(status)) {
        watch.reportedStale(peerName(), "this node " + status.getDescription());
      }
      PeerIdentity.historyIn(trailers).ifPresent(history -> watch.refusedIn(peerName(), history));
    }
  }
}
