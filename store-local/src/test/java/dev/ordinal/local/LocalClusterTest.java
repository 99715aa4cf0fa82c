package dev.ordinal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalClusterTest {
  /** The stranger could be another cluster, which would answer in this one's place. */
  @Test
  void aPortInUseIsNamedBeforeAnythingIsStarted(@TempDir Path folder) throws IOException {
    try (ServerSocket stranger = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int taken = stranger.getLocalPort();
      List<Integer> free = Ports.free(2);
      LocalCluster.Layout layout =
          new LocalCluster.Layout(folder, List.of(taken), free.subList(0, 1), free.subList(1, 2));

      assertThatThrownBy(() ->
              LocalCluster.start(
                  new Launcher(List.of("no-such-program"), List.of()), layout, false))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("port " + taken + " of 127.0.0.1 is in use");
      assertThat(folder).isEmptyDirectory();
    }
  }

  /** Else the next start would take the replicas that were formatted for the whole cluster. */
  @Test
  void aFormatThatEndsHalfWayLeavesNoReplica(@TempDir Path folder) {
    Launcher failing =
        new Launcher(List.of("sh", "-c", "mkdir -p \"$3\" && [ \"$5\" = 1 ]", "sh"), List.of());
    assertThatThrownBy(
            () -> LocalCluster.start(failing, LocalCluster.Layout.onFreePorts(folder, 3), false))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("--node, 2");
    assertThat(folder.resolve("node-1")).doesNotExist();
  }

  @Test
  void nothingStaysOfAClusterWithoutCertificates() {
    Launcher failing = new Launcher(List.of("false"), List.of());
    String refusal =
        String.valueOf(catchThrowable(() -> LocalCluster.startEncrypted(failing, 1)).getMessage());

    Matcher folder = Pattern.compile("--dir, (.+)/certs").matcher(refusal);
    assertThat(folder.find()).as(refusal).isTrue();
    assertThat(Path.of(folder.group(1))).doesNotExist();
  }

  @Test
  void etcdsApiIsOnOnlyIfItsPortsAreFree(@TempDir Path data) throws IOException {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(data, 1);
    int port = Ports.free(1).getFirst();

    assertThat(layout.withEtcdIfFree(port).etcdPorts()).containsExactly(port);
    assertThat(layout.withEtcdIfFree(layout.peerPorts().getFirst()).etcdPorts()).isEmpty();
    assertThat(layout.withEtcdIfFree(65_536).etcdPorts()).isEmpty();
    try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(layout.withEtcdIfFree(other.getLocalPort()).etcdPorts()).isEmpty();
    }
  }
}
