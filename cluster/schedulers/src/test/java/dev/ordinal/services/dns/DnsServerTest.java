package dev.ordinal.services.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DnsServerTest {
  private final List<DatagramSocket> strangers = new ArrayList<>();

  @AfterEach
  void close() {
    strangers.forEach(DatagramSocket::close);
  }

  private int takeForUdp() throws IOException {
    strangers.add(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
    return strangers.getLast().getLocalPort();
  }

  private static DnsServer start(int port) throws IOException {
    return DnsServer.start(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
        "test.internal",
        () -> {
          throw new AssertionError("nobody asks");
        });
  }

  @Test
  void anyPortIsOneThatIsFreeForUdpToo() throws IOException {
    List<Integer> taken = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      taken.add(takeForUdp());
    }
    for (int i = 0; i < 500; i++) {
      try (DnsServer server = start(0)) {
        assertThat(server.port()).isNotIn(taken);
      }
    }
  }

  @Test
  void aPortThatIsTakenForUdpIsNamed() throws IOException {
    int port = takeForUdp();
    assertThatThrownBy(() -> start(port))
        .isInstanceOf(BindException.class)
        .hasMessageContaining(port + " for DNS");
  }
}
