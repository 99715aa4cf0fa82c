package dev.ordinal.bench.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PeerDelayTest {
  @Test
  void allBytesArriveInOrderBeforeTheEndOfTheStream() throws IOException {
    byte[] sent = new byte[200_000];
    new SplittableRandom(1).nextBytes(sent);
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket replica = new ServerSocket(0, 0, loopback);
        PeerDelay delay = new PeerDelay(Duration.ofMillis(2));
        Socket caller = new Socket(loopback, delay.before(replica.getLocalPort()));
        Socket callee = replica.accept()) {
      callee.getOutputStream().write(7);
      assertThat(caller.getInputStream().read()).isEqualTo(7);

      caller.getOutputStream().write(sent);
      caller.shutdownOutput();

      assertThat(callee.getInputStream().readAllBytes()).isEqualTo(sent);
      assertThat(caller.getPort()).isNotEqualTo(replica.getLocalPort());
    }
  }
}
