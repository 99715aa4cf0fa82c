package dev.ordinal.server.testing;

import dev.ordinal.local.Ports;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.net.HostPort;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Relays all connections to three replicas, and loses packets on request. As with TCP, a connection
 * delivers nothing after a packet that stays lost, and neither end gets an error.
 */
public final class FaultyNetwork implements AutoCloseable {
  /** The node number of every client. */
  public static final int CLIENT = 0;

  private static final int REPLICAS = 3;
  private static final String HOST = "127.0.0.1";

  private final List<Integer> ports = Ports.free(2 * REPLICAS);
  private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
  private volatile Loss loss = (_, _, _) -> false;

  /** Decides whether a packet is lost. */
  public interface Loss {
    boolean loses(int from, int to, int bytes);
  }

  public void lose(Loss next) {
    loss = next;
  }

  /** Starts replicas whose advertised addresses are those of this network. */
  public TestCluster start(Path folder) {
    return TestCluster.startOn(
        folder,
        REPLICAS,
        this::behindRelays,
        cluster ->
            cluster
                .members()
                .byNode()
                .forEach((node, address) -> {
                  Formatting.founder(
                      cluster.dir(node), cluster.id(), node, cluster.members(), Profile.SMALL);
                  relay(address.peers(), node, hidden(node, 0));
                  relay(address.clients(), node, hidden(node, 1));
                }));
  }

  private HostPort hidden(int node, int which) {
    return new HostPort(HOST, ports.get(2 * (node - 1) + which));
  }

  /** Node N dials from 127.0.0.(N+1). */
  private ServerConfig behindRelays(ServerConfig usual) {
    int node = usual.node().number();
    return Configs.withAddressing(
        usual,
        new Addressing(
            null,
            hidden(node, 0),
            hidden(node, 1),
            usual.addressing().metrics(),
            List.of(),
            new HostPort("127.0.0." + (node + 1), 0)));
  }

  private void relay(HostPort advertised, int node, HostPort real) {
    try {
      ServerSocket door = new ServerSocket(advertised.port(), 0, InetAddress.ofLiteral(HOST));
      sockets.add(door);
      untilClosed(() -> {
        while (true) {
          Socket caller = door.accept();
          untilClosed(() -> connect(caller, node, real));
        }
      });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void connect(Socket caller, int node, HostPort real) throws IOException {
    int from = caller.getInetAddress().getAddress()[3] - 1;
    try (caller;
        Socket replica = new Socket()) {
      sockets.addAll(List.of(caller, replica));
      replica.connect(new InetSocketAddress(InetAddress.ofLiteral(HOST), real.port()));
      untilClosed(() -> copy(replica, node, caller, from));
      copy(caller, from, replica, node);
    }
  }

  private void copy(Socket source, int from, Socket target, int to) throws IOException {
    try (target) {
      target.setTcpNoDelay(true);
      byte[] packet = new byte[16 << 10];
      boolean isBlocked = false;
      int bytes;
      while ((bytes = source.getInputStream().read(packet)) >= 0) {
        isBlocked |= loss.loses(from, to, bytes);
        if (!isBlocked) {
          target.getOutputStream().write(packet, 0, bytes);
        }
      }
    }
  }

  private interface Io {
    void run() throws IOException;
  }

  private static void untilClosed(Io work) {
    Thread.ofVirtual()
        .start(() -> {
          try {
            work.run();
          } catch (IOException closed) {
            // The other end learns of it through its own socket.
          }
        });
  }

  @Override
  public void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
