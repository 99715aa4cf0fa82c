package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerExit;
import java.nio.file.Path;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the process of a server ends. */
class ServerProcessIT {
  @TempDir private Path folder;

  /** What gRPC meets while a call begins, it only logs, and there at a level that is left out. */
  @Test
  void anErrorThatALibraryKeepsToItselfEndsTheServer() throws Exception {
    Path dir = folder.resolve("data");
    Formatting.founder(dir, UUID.randomUUID(), 1, TestCluster.loopback(1), Profile.SMALL);
    Process server =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                OutOfMemory.class.getName(),
                "server",
                "--dir",
                dir.toString(),
                "--node",
                "1",
                "--listen-metrics=off")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(server.waitFor()).isEqualTo(ServerExit.OUT_OF_MEMORY.code());
  }

  /** A server that does not start, and during whose start gRPC finds no memory. */
  static final class OutOfMemory implements Stores {
    public static void main(String[] arguments) {
      ServerMain.main(new OutOfMemory(), arguments);
    }

    @Override
    public LogStore log(LogStore log) {
      Logger.getLogger("io.grpc.netty.NettyServerHandler")
          .log(Level.WARNING, "Exception in onHeadersRead()", new OutOfMemoryError("planted"));
      throw new IllegalStateException("it went on");
    }
  }
}
