package dev.ordinal.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "replica-1:7101",
        "replica-1.example.:7101",
        "10.0.0.1:7101",
        "[::1]:7101",
        "[fe80::1%eth0]:7101",
        "dns:7101",
        "unix:7101"
      })
  void isDialledAsItIsWritten(String text) {
    HostPort address = HostPort.parse(text).requireDiallable();
    try (EventLoops loops = new EventLoops("test", 1)) {
      var channel = loops.dial(address, 1_024);
      assertThat(channel.authority()).isEqualTo(text);
      channel.shutdownNow();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica_1:7101", "replica.1:7101", "-replica:7101", "zürich:7101"})
  void whatGrpcTakesForNoHostNameCanBeListenedOnAndNotDialled(String text) {
    HostPort address = HostPort.parse(text);
    assertThat(address).hasToString(text);
    assertThatThrownBy(address::requireDiallable)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("others cannot dial '" + text + "': a host name has letters")
        .hasMessageEndingWith("choose such a name, or use the IP address");
  }

  @Test
  void whatIsNoAddressIsNamed() {
    assertThatThrownBy(() -> HostPort.parse("replica:http")).hasMessageContaining("bad port");
    assertThatThrownBy(() -> HostPort.parse("replica")).hasMessage("'replica' is not host:port");
  }
}
