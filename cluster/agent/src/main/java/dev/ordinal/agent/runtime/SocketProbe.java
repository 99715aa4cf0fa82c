package dev.ordinal.agent.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.net.InetAddresses;
import dev.ordinal.agent.life.ServerAnswer;
import dev.ordinal.agent.life.ServerAnswer.Plain;
import dev.ordinal.agent.life.ServerQuestion;
import dev.ordinal.manager.model.Container.NetworkBinding;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a server over a plain socket, which an interrupt closes on a virtual thread. An HTTP client
 * could neither hang up nor tell another protocol from a failure.
 */
final class SocketProbe implements ServerProbe {
  private static final Logger LOG = LoggerFactory.getLogger(SocketProbe.class);

  /** How an answer begins. A digit stands for any. */
  private static final String STATUS_LINE = "HTTP/0.0 000";

  private static final int FINAL_STATUS_MIN = 200;
  private static final int INTERIM_BYTES_MAX = 64 << 10;
  private static final int BUFFER_BYTES = 1 << 10;

  /** A server logs an error if its answer is left unread, so that much of it is read. */
  private static final int BODY_BYTES_MAX = 1 << 20;

  private static final Duration BODY_TIME_MAX = Duration.ofSeconds(1);

  private final IntUnaryOperator ports;
  private final boolean isOnHost;
  private volatile InetAddress address;

  /** Whether the last question could not be asked, so that a lasting cause is logged once. */
  private volatile boolean isHindered;

  private SocketProbe(InetAddress address, IntUnaryOperator ports, boolean isOnHost) {
    this.address = address;
    this.ports = ports;
    this.isOnHost = isOnHost;
  }

  /** For a container's own address. At a published port, Docker's proxy accepts in its place. */
  static ServerProbe at(InetAddress address) {
    return new SocketProbe(address, IntUnaryOperator.identity(), false);
  }

  /** For a container in the machine's network, which may listen on any one of its addresses. */
  static ServerProbe onHost() {
    return new SocketProbe(InetAddress.getLoopbackAddress(), IntUnaryOperator.identity(), true);
  }

  /** For a process, which listens on its host ports. */
  static ServerProbe ofProcess(List<NetworkBinding> bindings) {
    Map<Integer, Integer> hostPorts = new HashMap<>();
    bindings.stream()
        .filter(each -> "tcp".equals(each.protocol()))
        .forEach(each -> hostPorts.putIfAbsent(each.containerPort(), each.hostPort()));
    return new SocketProbe(
        InetAddress.getLoopbackAddress(), port -> hostPorts.getOrDefault(port, port), true);
  }

  @Override
  public void ask(ServerQuestion question, Consumer<ServerAnswer> answers) {
    int port = ports.applyAsInt(question.port());
    try (Socket socket = connect(port)) {
      isHindered = false;
      if (socket == null) {
        answers.accept(Plain.REFUSED);
        return;
      }
      answers.accept(Plain.ACCEPTED);
      if (question.kind() != ServerQuestion.Kind.CONNECT) {
        converse(socket, question, answers);
      }
    } catch (NoRouteToHostException gone) {
      answers.accept(Plain.UNREACHABLE);
    } catch (IOException local) {
      if (!isHindered && !Thread.currentThread().isInterrupted()) {
        isHindered = true;
        LOG.atWarn().addKeyValue("port", port).setCause(local).log("a health check cannot connect");
      }
      answers.accept(Plain.NOT_ASKED);
    }
  }

  /** Null: the server refuses. */
  private @Nullable Socket connect(int port) throws IOException {
    Socket socket = connect(address, port);
    if (socket != null || !isOnHost) {
      return socket;
    }
    for (InetAddress other : addressesOfMachine()) {
      socket = connect(other, port);
      if (socket != null) {
        address = other;
        return socket;
      }
    }
    return null;
  }

  private static @Nullable Socket connect(InetAddress at, int port) throws IOException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.connect(new InetSocketAddress(at, port));
      return socket;
    } catch (ConnectException refused) {
      return null; // A failed attempt closes the socket.
    }
  }

  private static List<InetAddress> addressesOfMachine() throws SocketException {
    List<InetAddress> all = new ArrayList<>();
    for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
      List<InetAddress> own =
          device.inetAddresses().filter(each -> !each.isLinkLocalAddress()).toList();
      if (!own.isEmpty() && device.isUp()) {
        all.addAll(own);
      }
    }
    return all;
  }

  private static void converse(
      Socket socket, ServerQuestion question, Consumer<ServerAnswer> answers) {
    try {
      if (question.kind() == ServerQuestion.Kind.GET) {
        socket.getOutputStream().write(request(socket, question.path()));
      } else {
        socket.shutdownOutput();
      }
      InputStream input = new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES);
      ServerAnswer answer = read(input);
      answers.accept(answer);
      if (answer instanceof ServerAnswer.Status) {
        skipBody(socket, input);
      }
    } catch (IOException resetOrOver) {
      answers.accept(Plain.CLOSED); // Only the first reaction counts.
    }
  }

  private static byte[] request(Socket socket, String path) {
    String host = InetAddresses.toUriString(socket.getInetAddress()) + ":" + socket.getPort();
    return ("GET " + path + " HTTP/1.1\r\nHost: " + host)
        .concat("\r\nUser-Agent: Ordinal-HealthChecker\r\nConnection: close\r\n\r\n")
        .getBytes(US_ASCII);
  }

  /** Passes over interim answers, such as early hints. */
  private static ServerAnswer read(InputStream input) throws IOException {
    ServerAnswer answer = readStatus(input);
    int line = STATUS_LINE.length();
    for (int i = 0; i < INTERIM_BYTES_MAX && isInterim(answer); i++) {
      int next = input.read();
      if (next < 0) {
        return Plain.CLOSED;
      } else if (next == '\n' && line == 0) {
        answer = readStatus(input);
        line = STATUS_LINE.length();
      } else if (next != '\r') {
        line = next == '\n' ? 0 : line + 1;
      }
    }
    return answer;
  }

  private static boolean isInterim(ServerAnswer answer) {
    return answer instanceof ServerAnswer.Status(int code) && code < FINAL_STATUS_MIN;
  }

  /** Reads no further than needed, as a server of another protocol may wait after a few bytes. */
  private static ServerAnswer readStatus(InputStream input) throws IOException {
    int number = 0;
    for (int i = 0; i < STATUS_LINE.length(); i++) {
      int next = input.read();
      char expected = STATUS_LINE.charAt(i);
      if (next < 0 && i == 0) {
        return Plain.CLOSED;
      } else if (expected == '0' ? next < '0' || next > '9' : next != expected) {
        return Plain.FOREIGN;
      }
      number = expected == '0' ? number * 10 + next - '0' : 0;
    }
    return new ServerAnswer.Status(number);
  }

  private static void skipBody(Socket socket, InputStream input) throws IOException {
    long begun = System.nanoTime();
    socket.setSoTimeout(Math.toIntExact(BODY_TIME_MAX.toMillis()));
    byte[] buffer = new byte[BUFFER_BYTES * 8];
    int left = BODY_BYTES_MAX;
    while (left > 0 && System.nanoTime() - begun < BODY_TIME_MAX.toNanos()) {
      int count = input.read(buffer);
      left = count < 0 ? 0 : left - count;
    }
  }
}
