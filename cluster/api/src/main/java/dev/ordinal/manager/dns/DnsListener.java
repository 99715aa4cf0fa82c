package dev.ordinal.manager.dns;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers DNS queries over UDP and TCP. */
public final class DnsListener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DnsListener.class);

  private static final int CONNECTIONS_MAX = 200;
  private static final int QUERIES_MAX = 256;
  private static final int IDLE_MILLIS_MAX = 10_000;
  private static final int PORTS_TRIED_MAX = 20;

  private final DnsResponder responder;
  private final ServerSocket connections;
  private final DatagramSocket datagrams;
  private final Semaphore freeQueries = new Semaphore(QUERIES_MAX);
  private final Semaphore free = new Semaphore(CONNECTIONS_MAX);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private DnsListener(DnsResponder responder, InetSocketAddress listen) throws IOException {
    this.responder = responder;
    this.connections = new ServerSocket(listen.getPort(), 0, listen.getAddress());
    try {
      this.datagrams =
          new DatagramSocket(
              new InetSocketAddress(listen.getAddress(), connections.getLocalPort()));
    } catch (IOException taken) {
      connections.close();
      throw taken;
    }
  }

  /**
   * Starts the server.
   *
   * @param listen port 0: any free one
   * @throws IOException if another program uses the port
   */
  public static DnsListener start(InetSocketAddress listen, DnsResponder responder)
      throws IOException {
    DnsListener server = bind(responder, listen);
    server.threads.execute(server::takeDatagrams);
    server.threads.execute(server::takeConnections);
    return server;
  }

  /** The system chooses a port that is free for TCP, but it may be in use for UDP. */
  private static DnsListener bind(DnsResponder responder, InetSocketAddress listen)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return new DnsListener(responder, listen);
      } catch (BindException taken) {
        if (listen.getPort() != 0 || attempt == PORTS_TRIED_MAX) {
          throw new BindException("%s for DNS: %s".formatted(listen, taken.getMessage()));
        }
      }
    }
  }

  public int port() {
    return connections.getLocalPort();
  }

  private void takeDatagrams() {
    byte[] buffer = new byte[DnsResponder.PAYLOAD_BYTES_MAX];
    while (!datagrams.isClosed()) {
      DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
      try {
        datagrams.receive(packet);
        byte[] query = Arrays.copyOf(buffer, packet.getLength());
        SocketAddress client = packet.getSocketAddress();
        freeQueries.acquire();
        threads.execute(() -> serve(query, client));
      } catch (InterruptedException closed) {
        return;
      } catch (IOException | RejectedExecutionException closed) {
        LOG.atDebug().setCause(closed).log("no datagram");
      }
    }
  }

  /** Has its own thread, because a zone may ask another server. */
  private void serve(byte[] query, SocketAddress client) {
    try {
      Optional<byte[]> answer =
          responder.answer(query, DnsResponder.Transport.UDP, () -> addressFor(client));
      if (answer.isPresent()) {
        datagrams.send(new DatagramPacket(answer.get(), answer.get().length, client));
      }
    } catch (IOException | RuntimeException unanswered) {
      LOG.atDebug().setCause(unanswered).log("a datagram has no answer");
    } finally {
      freeQueries.release();
    }
  }

  /** The address from which datagrams go to {@code client}. Finding it sends nothing. */
  private InetAddress addressFor(SocketAddress client) {
    if (!datagrams.getLocalAddress().isAnyLocalAddress()) {
      return datagrams.getLocalAddress();
    }
    try (DatagramSocket route = new DatagramSocket()) {
      route.connect(client);
      return route.getLocalAddress();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void takeConnections() {
    while (!connections.isClosed()) {
      try {
        Socket connection = connections.accept();
        if (free.tryAcquire()) {
          threads.execute(() -> serve(connection));
        } else {
          connection.close();
        }
      } catch (IOException closed) {
        LOG.atDebug().setCause(closed).log("no connection");
      }
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      connection.setSoTimeout(IDLE_MILLIS_MAX);
      DataInputStream in = new DataInputStream(connection.getInputStream());
      DataOutputStream out =
          new DataOutputStream(new BufferedOutputStream(connection.getOutputStream()));
      while (true) {
        byte[] query = in.readNBytes(in.readUnsignedShort());
        Optional<byte[]> answer =
            responder.answer(query, DnsResponder.Transport.TCP, connection::getLocalAddress);
        if (answer.isEmpty()) {
          return;
        }
        out.writeShort(answer.get().length);
        out.write(answer.get());
        out.flush();
      }
    } catch (IOException | RuntimeException ended) {
      LOG.atDebug().setCause(ended).log("a connection has ended");
    } finally {
      free.release();
    }
  }

  @Override
  public void close() {
    datagrams.close();
    try {
      connections.close();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("a socket was not closed");
    }
    threads.shutdownNow();
  }
}
