package dev.ordinal.server.peer;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.tls.TlsFailure;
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
 * How a node that knows nobody finds the others: it says hello to whoever listens at the addresses
 * that it was given, one after the other, and hears who the members are. It goes on while no peer
 * is connected.
 */
final class Discovery implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);
  private static final long PAUSE_MILLIS = 300;

  /** For an answer from far away; then the next address is tried. */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  private final PeerIdentity self;
  private final List<HostPort> seeds;
  private final EventLoops loops;
  private final Consumer<Hello> onAnswer;
  private final Consumer<String> onDoubt;
  private final Map<HostPort, String> lastProblems = new ConcurrentHashMap<>();
  private volatile @Nullable Thread thread;

  /** {@code onDoubt}: as {@link PeerLink.Watch#doubted}. */
  Discovery(
      PeerIdentity self,
      List<HostPort> seeds,
      EventLoops loops,
      Consumer<Hello> onAnswer,
      Consumer<String> onDoubt) {
    this.self = self;
    this.seeds = List.copyOf(seeds);
    this.loops = loops;
    this.onAnswer = onAnswer;
    this.onDoubt = onDoubt;
  }

  void start(BooleanSupplier isConnected) {
    thread = Thread.ofPlatform().name("discovery").daemon().start(() -> run(isConnected));
  }

  private void run(BooleanSupplier isConnected) {
    try {
      for (HostPort seed : Iterables.cycle(seeds)) {
        if (!isConnected.getAsBoolean()) {
          ask(seed);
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
        onAnswer.accept(call.read().getHello());
      }
    } catch (StatusException e) {
      explain(seed, e.getStatus());
      if (Refusal.isForgetful(e.getStatus())) {
        onDoubt.accept("this disk " + e.getStatus().getDescription());
      }
    } finally {
      channel.shutdownNow();
    }
  }

  /** Problems repeat: one line for each seed is enough. */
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
