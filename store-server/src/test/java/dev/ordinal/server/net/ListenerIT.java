package dev.ordinal.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.internal.tls.Encryption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("store")
class ListenerIT {
  /** What an HTTP/2 client says first (RFC 9113, 3.4), with settings that change nothing. */
  private static final String GREETING = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

  private static final int READ_MILLIS_MAX = 30_000;

  /** Its machine lost power: the connection never ends by itself, and nobody answers on it. */
  @Test
  void hangsUpOnACallerThatSaysNothingAnyMore() throws IOException {
    var offer =
        new Listener.Offer(
            Listener.Callers.CLIENTS,
            HostPort.parse("127.0.0.1:0"),
            Encryption.NONE,
            List.of(),
            _ -> {},
            1_024);
    try (EventLoops loops = new EventLoops("test", 1);
        Listener listener = Listener.open(offer, loops);
        Socket caller = new Socket(InetAddress.getLoopbackAddress(), listener.address().port())) {
      caller.setSoTimeout(READ_MILLIS_MAX);
      caller.getOutputStream().write(GREETING.getBytes(StandardCharsets.ISO_8859_1));
      // The settings and questions of the listener come first, and then the end.
      assertThat(caller.getInputStream().readAllBytes()).isNotEmpty();
    }
  }
}
