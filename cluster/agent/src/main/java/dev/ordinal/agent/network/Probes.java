package dev.ordinal.agent.network;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.agent.network.plan.Overlay;
import dev.ordinal.agent.network.plan.PathTally;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.PathFault;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes peers through the tunnel, and answers their probes. Only one agent of a machine can have
 * the port, so it is also the lock on the machine's devices.
 */
final class Probes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Probes.class);
  private static final byte QUESTION = 1;
  private static final byte ANSWER = 2;

  /** A packet has its kind and a random number. A full-size question is padded. */
  private static final int BYTES = 1 + Long.BYTES;

  /** Those of IP and UDP. */
  private static final int HEADER_BYTES = 28;

  private static final int PATIENCE_MILLIS = 1_000;
  private static final int PINGED_MAX = 3;

  private final DatagramSocket socket;
  private final Thread receiver;
  private final Cidr range;
  private final PathTally tally = new PathTally();
  private final Map<Long, CountDownLatch> awaited = new ConcurrentHashMap<>();

  /** Throws if the port is taken. */
  Probes(Cidr range) throws IOException {
    this.range = range;
    this.socket = lock();
    this.receiver = Thread.ofVirtual().name("probe answers").start(this::receive);
  }

  /** Takes the port, or throws. */
  static DatagramSocket lock() throws IOException {
    try {
      return new DatagramSocket(ClusterNetwork.PROBE_PORT);
    } catch (BindException taken) {
      throw new IOException(
          "UDP port %d is in use; only one agent of a machine can be in a network"
              .formatted(ClusterNetwork.PROBE_PORT),
          taken);
    }
  }

  private void receive() {
    while (!socket.isClosed()) {
      DatagramPacket packet = new DatagramPacket(new byte[BYTES], BYTES);
      try {
        socket.receive(packet);
        ByteBuffer bytes = ByteBuffer.wrap(packet.getData());
        if (bytes.get(0) == ANSWER) {
          Optional.ofNullable(awaited.get(bytes.getLong(1))).ifPresent(CountDownLatch::countDown);
        } else if (bytes.get(0) == QUESTION
            && range.contains(packet.getAddress().getHostAddress())) {
          bytes.put(0, ANSWER);
          socket.send(packet);
        }
      } catch (IOException lost) {
        LOG.atDebug().setCause(lost).log("a probe has no answer");
      }
    }
  }

  /** Probes some peers at the same time, and returns all paths that are broken now. */
  SortedMap<String, PathFault> round(Overlay overlay, int mtu) {
    Map<String, Future<Optional<PathFault>>> results = new TreeMap<>();
    // A ping blocks in native code, where it would hold up other virtual threads.
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("probe").factory())) {
      tally
          .next(overlay.peers())
          .forEach(peer ->
              results.put(peer.instance(), threads.submit(() -> probe(overlay, peer, mtu))));
    }
    results.forEach((instance, result) ->
        tally.note(
            instance,
            result.state() == Future.State.SUCCESS
                ? result.resultNow()
                : Optional.of(PathFault.SILENT)));
    return tally.broken();
  }

  /** A peer whose agent is down answers only pings, and its tasks still serve. */
  private Optional<PathFault> probe(Overlay overlay, Overlay.Site peer, int mtu)
      throws IOException, InterruptedException {
    boolean isAnswered = asks(peer, BYTES);
    if (isAnswered && !asks(peer, mtu - HEADER_BYTES)) {
      return Optional.of(PathFault.LOSES_LARGE_PACKETS);
    }
    List<String> tasks =
        overlay.endpoints().stream()
            .filter(each -> each.instance().equals(peer.instance()))
            .map(each -> each.target().address())
            .filter(peer.subnet()::contains)
            .limit(PINGED_MAX)
            .toList();
    for (String address : tasks.isEmpty() && !isAnswered ? List.of(peer.tunnelAddress()) : tasks) {
      if (InetAddress.ofLiteral(address).isReachable(PATIENCE_MILLIS)) {
        return Optional.empty();
      }
    }
    return isAnswered
        ? Optional.of(PathFault.NOT_FORWARDED).filter(_ -> !tasks.isEmpty())
        : Optional.of(PathFault.SILENT);
  }

  private boolean asks(Overlay.Site peer, int bytes) throws IOException, InterruptedException {
    long number = ThreadLocalRandom.current().nextLong();
    CountDownLatch answer = new CountDownLatch(1);
    awaited.put(number, answer);
    try {
      socket.send(
          new DatagramPacket(
              ByteBuffer.allocate(bytes).put(QUESTION).putLong(number).array(),
              bytes,
              InetAddress.ofLiteral(peer.tunnelAddress()),
              ClusterNetwork.PROBE_PORT));
      return answer.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    } finally {
      awaited.remove(number);
    }
  }

  /** Frees the port. The socket keeps it until its receiver has woken up. */
  @Override
  public void close() {
    socket.close();
    Uninterruptibles.joinUninterruptibly(receiver);
  }
}
