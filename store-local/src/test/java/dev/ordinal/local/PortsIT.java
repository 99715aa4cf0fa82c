package dev.ordinal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortsIT {
  @Test
  void consecutivePortsAreAllReserved() {
    for (int port : Ports.from(Ports.consecutive(203), 203)) {
      assertThatThrownBy(() -> new DatagramSocket(port, InetAddress.getLoopbackAddress()).close())
          .isInstanceOf(BindException.class);
    }
  }

  @Test
  void singlePortsLeaveRoomForConsecutiveOnes() {
    List<Integer> single = Drawer.draw();
    int first = Ports.consecutive(203);
    assertThat(single).allMatch(port -> port < first);
  }

  @Test
  void freePortsCanBeListenedOnAndAreNoneOfOutgoingConnections() throws IOException {
    assumeThat(Ports.ephemeralFrom()).isGreaterThan(12_000);
    List<Integer> ports = Ports.free(20);
    assertThat(ports)
        .doesNotHaveDuplicates()
        .hasSize(20)
        .allMatch(port -> port < Ports.ephemeralFrom());
    for (int port : ports) {
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(socket.getLocalPort()).isEqualTo(port);
      }
    }
  }

  @Test
  void aPortThatNobodyListensOnYetIsNotGivenTwice() {
    assertThat(Drawer.draw()).doesNotHaveDuplicates();
  }

  @Test
  void thePortsOfReleasedTestDataAreNotGiven() {
    assertThat(Drawer.draw()).allMatch(port -> port < 23_000);
  }

  @Test
  void anotherProcessGetsOtherPorts(@TempDir Path folder) throws IOException, InterruptedException {
    List<Integer> own = Drawer.draw();
    Launcher drawer = Launcher.ofThisJvm(Drawer.class.getName(), List.of("-Xlog:disable"));
    Path said = folder.resolve("said");
    Process other = new ProcessBuilder(drawer.words()).redirectError(said.toFile()).start();
    List<Integer> others =
        other.inputReader(StandardCharsets.UTF_8).lines().map(Integer::valueOf).toList();
    assertThat(other.waitFor()).as("it said: %s", Files.readString(said)).isZero();
    assertThat(others).hasSameSizeAs(own).doesNotContainAnyElementsOf(own);
  }

  /** Draws so many ports that some would be equal by chance. */
  static final class Drawer {
    private Drawer() {}

    static List<Integer> draw() {
      return Stream.generate(() -> Ports.free(1).getFirst()).limit(Ports.RESERVED_MAX).toList();
    }

    public static void main(String[] arguments) {
      draw().forEach(System.out::println);
    }
  }
}
