package dev.ordinal.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.testing.TestCluster;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InProcessReplicasTest {
  @Test
  void aFatalErrorStopsItsReplicaFreesItsFolderAndReachesTheCaller(@TempDir Path dir) {
    Formatting.founder(dir, UUID.randomUUID(), 1, TestCluster.loopback(1), Profile.SMALL);
    ServerConfig config =
        InProcessReplicas.config(
            new ServerConfig.Node(dir, 1, null),
            Addressing.asConfigured(new Addressing.Metrics.Nowhere()),
            1);
    InProcessReplicas failing = new InProcessReplicas();
    failing.start(config, new BrokenLog());

    assertThatThrownBy(failing::awaitLeader).hasMessageContainingAll("replica 1", "disk is gone");
    await().until(() -> failing.running().isEmpty());
    try (InProcessReplicas mended = new InProcessReplicas()) {
      mended.start(config, Stores.DIRECT);
      assertThat(mended.awaitLeader()).isEqualTo(1);
    }
    assertThatThrownBy(failing::close).hasCauseInstanceOf(InternalError.class);
  }

  private static final class BrokenLog implements Stores {
    @Override
    public LogStore log(LogStore log) {
      return (LogStore)
          Proxy.newProxyInstance(
              LogStore.class.getClassLoader(),
              new Class<?>[] {LogStore.class},
              (_, method, arguments) -> {
                if (method.getName().equals("write")) {
                  throw new InternalError("the disk is gone");
                }
                return method.invoke(log, arguments);
              });
    }
  }
}
