package dev.ordinal.server.peer;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.internal.tls.TlsFailure;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seed-based discovery for a joining node. It sends a hello to each seed address in turn, and
 * learns the members from the reply. It repeats this while no peer is connected.
 */
final class Discovery implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);
  private static final long PAUSE_MILLIS = 300;

  /** The timeout for one seed. */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  private final PeerIdentity self;
  private final List<HostPort> seeds;
  private final EventLoops loops;
  private final Consumer<Hello> onAnswer;
  private final Consumer<String> onStaleDisk;
  private final Map<HostPort, String> lastProblems = new ConcurrentHashMap<>();
  private final Map<HostPort, String> refusals = new ConcurrentHashMap<>();
  private volatile @Nullable Thread thread;

  /** {@code onStaleDisk}: as {@link PeerLink.Watch#reportedStale}. */
  Discovery(
      PeerIdentity self,
      List<HostPort> seeds,
      EventLoops loops,
      Consumer<Hello> onAnswer,
      Consumer<String> onStaleDisk) {
    this.self = self;
    this.seeds = List.copyOf(seeds);
    this.loops = loops;
    this.onAnswer = onAnswer;
    this.onStaleDisk = onStaleDisk;
  }

  void start(BooleanSupplier isConnected) {
    thread = Thread.ofPlatform().name("discovery").daemon().start(() -> run(isConnected));
  }

  /** Why some seed refused its last hello; null if none did. */
  @Nullable String refusal() {
    return refusals.values().stream().findFirst().orElse(null);
  }

  private void run(BooleanSupplier isConnected) {
    try {
      for (HostPort seed : Iterables.cycle(seeds)) {
        if (!isConnected.getAsBoolean()) {
          ask(seed);
        } else {
          refusals.clear();
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void ask(HostPort seed) throws InterruptedException {
    ManagedChannel channel = loops.dial(seed, PeerNetwork.MESSAGE_BYTES_MAX);
    try {
      var call = PeerGrpc.newBlockingV2Stub(channel).withDeadlineAfter(ANSWER_MAX).talk();
      Hello hello = self.hello(PeerIdentity.ANYBODY, Lane.CONTROL);
      call.write(PeerFrame.newBuilder().setHello(hello).build());
      if (call.hasNext()) {
        refusals.remove(seed);
        onAnswer.accept(call.read().getHello());
      }
    } catch (StatusException e) {
      noteRefusal(seed, e.getStatus());
      explain(seed, e.getStatus());
      if (Refusal.isStaleDisk(e.getStatus())) {
        onStaleDisk.accept("this node " + e.getStatus().getDescription());
      }
    } finally {
      channel.shutdownNow();
    }
  }

  private void noteRefusal(HostPort seed, Status status) {
    if (Refusal.isRefusal(status)) {
      refusals.put(
          seed, "refused by the node at %s: this node %s".formatted(seed, status.getDescription()));
    } else {
      refusals.remove(seed);
    }
  }

  /** Logs each problem of a seed once. */
  private void explain(HostPort seed, Status status) {
    String problem = String.valueOf(status.getDescription());
    if (problem.equals(lastProblems.get(seed))) {
      return;
    }
    if (Refusal.isRefusal(status)) {
      lastProblems.put(seed, problem);
      LOG.error("refused by the node at {}: this node {}", seed, status.getDescription());
    } else if (status.getCause() instanceof UnknownHostException) {
      lastProblems.put(seed, problem);
      LOG.warn("cannot ask {} for the members: {}", seed, status.getDescription());
    } else {
      TlsFailure.explain(status.getCause())
          .ifPresent(why -> {
            lastProblems.put(seed, problem);
            LOG.warn("cannot ask {} for the members: {}", seed, why);
          });
    }
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
      Uninterruptibles.joinUninterruptibly(thread);
    }
  }
}
