package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowStoreTest {
  @Test
  void aServerThatStartsReadsAgainAfterATimeoutButNotForEver() throws IOException {
    Duration timeout = Duration.ofMillis(200);
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        OrdinalClient client =
            OrdinalClient.builder(List.of("127.0.0.1:" + silent.getLocalPort()))
                .readTimeout(timeout)
                .build();
        ClusterStore store = new ClusterStore(client)) {
      long begin = System.nanoTime();
      assertThatThrownBy(store::currentAtStart)
          .isInstanceOf(EcsException.class)
          .hasMessageStartingWith("The store did not answer");
      // A lower bound, which a slow machine cannot break.
      assertThat(Duration.ofNanos(System.nanoTime() - begin))
          .isGreaterThan(timeout.multipliedBy(4));
    }
  }
}
