package dev.ordinal.agent.link;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.channel.ChannelSocket;
import dev.ordinal.manager.client.ManagerClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A websocket that opens after its caller was interrupted has no owner, so it must end. */
class InterruptedHandshakeTest {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String KEY_HEADER = "Sec-WebSocket-Key: ";

  // From RFC 6455.
  private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  private static final int BINARY_FRAME = 0x82;
  private static final int CLOSE_FRAME = 0x88;
  private static final int LENGTH_BITS = 0x7f;
  private static final int MASK_BYTES = 4;

  private final HttpClient http = HttpClient.newHttpClient();
  private ServerSocket server;
  private URI address;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    server.setSoTimeout(TIMEOUT_MILLIS);
    address = URI.create("http://127.0.0.1:%d/".formatted(server.getLocalPort()));
  }

  @AfterEach
  void close() throws IOException {
    http.shutdownNow();
    server.close();
  }

  @Test
  void anAgentDropsTheConnection() throws Exception {
    ManagerClient calls = new ManagerClient(http, List.of(address));
    try (Socket socket =
        acceptTooLate(() ->
            new ManagerSocket(
                calls,
                ManagerSocket.uri(address.toString(), "default", "one", "first"),
                new ManagerSocket.Handlers(_ -> {}, _ -> {}, _ -> {}, _ -> {}, _ -> {}),
                Map.of()))) {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void theCallerOfAChannelSendsACloseFrame() throws Exception {
    try (Socket socket =
        acceptTooLate(() -> ChannelSocket.open(http.newWebSocketBuilder(), address, new byte[1]))) {
      InputStream frames = socket.getInputStream();
      int kind = frames.read();
      while (kind == BINARY_FRAME) {
        frames.skipNBytes((frames.read() & LENGTH_BITS) + MASK_BYTES);
        kind = frames.read();
      }
      assertThat(kind).isEqualTo(CLOSE_FRAME);
    }
  }

  /** Reads the request of a handshake, interrupts its caller, and then answers it. */
  private Socket acceptTooLate(Callable<?> connect) throws Exception {
    FutureTask<?> connecting = new FutureTask<>(connect);
    Thread caller = Thread.startVirtualThread(connecting);
    Socket socket = server.accept();
    socket.setSoTimeout(TIMEOUT_MILLIS);
    String key = readKey(socket);

    caller.interrupt();
    assertThatThrownBy(connecting::get).hasCauseInstanceOf(InterruptedException.class);

    byte[] hash = MessageDigest.getInstance("SHA-1").digest((key + KEY_SUFFIX).getBytes(US_ASCII));
    String answer =
        """
        HTTP/1.1 101 Switching Protocols\r
        Upgrade: websocket\r
        Connection: Upgrade\r
        Sec-WebSocket-Accept: %s\r
        \r
        """
            .formatted(Base64.getEncoder().encodeToString(hash));
    socket.getOutputStream().write(answer.getBytes(US_ASCII));
    return socket;
  }

  private static String readKey(Socket socket) throws IOException {
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .filter(line -> line.startsWith(KEY_HEADER))
        .toList()
        .getFirst()
        .substring(KEY_HEADER.length());
  }
}
