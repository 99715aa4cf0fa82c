package dev.ordinal.server.memory;

import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.local.Ports;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.ServerMain;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica's process that may open few files, and clients that leak connections. */
@Tag("store")
class FileLimitIT {
  private static final int FILES = 1_024;

  private final Members members = TestCluster.loopback(1);
  private final int clientPort = members.member(1).clients().port();
  private final List<Integer> otherPorts = Ports.free(2);
  private final List<Socket> leaked = new ArrayList<>();
  @TempDir private Path folder;

  @Test
  void idleConnectionsOnEveryPortLeaveFilesForTheData() throws Exception {
    Process server = start();
    try {
      await().ignoreExceptions().until(() -> write() > 0);
      int peerPort = members.member(1).peers().port();
      for (int port : List.of(clientPort, peerPort, otherPorts.get(0), otherPorts.get(1))) {
        for (int i = 0; i < FILES * 2 / 3; i++) {
          leaked.add(new Socket(InetAddress.ofLiteral("127.0.0.1"), port));
        }
      }
      assertThat(write()).as("a new client is served").isPositive();

      server.destroy(); // It flushes its state, which takes new files.
      int _ = server.waitFor();
      assertThat(Files.readString(folder.resolve("log")))
          .contains("closed an idle connection")
          .doesNotContain("ERROR", "Too many open files");
    } finally {
      server.destroyForcibly();
      for (Socket socket : leaked) {
        socket.close();
      }
    }
  }

  private Process start() throws IOException {
    Path dir = folder.resolve("data");
    Formatting.founder(dir, UUID.randomUUID(), 1, members, Profile.SMALL);
    return new ProcessBuilder(
            "sh",
            "-c",
            "ulimit -n " + FILES + " && exec \"$@\"",
            "sh",
            ProcessHandle.current().info().command().orElse("java"),
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            ServerMain.class.getName(),
            "server",
            "--dir=" + dir,
            "--node=1",
            "--listen-metrics=127.0.0.1:" + otherPorts.get(0),
            "--listen-etcd=127.0.0.1:" + otherPorts.get(1))
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }

  private long write() {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", clientPort).usePlaintext().build();
    try {
      return StoreGrpc.newBlockingStub(channel)
          .withWaitForReady()
          .withDeadlineAfter(1, TimeUnit.MINUTES)
          .commit(commit(transaction(put("key", "value"))))
          .getCommitted()
          .getOrder();
    } finally {
      channel.shutdownNow();
    }
  }
}
