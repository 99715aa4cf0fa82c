package dev.ordinal.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.kubernetes.plan.Subject.NodeName;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterTest {
  @Test
  void anApiServerThatRefusesConnectionsIsNamedWithTheCause() throws IOException {
    // This socket keeps the port, but does not listen.
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String url = "http://127.0.0.1:%d/".formatted(closed.getLocalPort());
      String message = "cannot read the API server at %s: java.net.ConnectException".formatted(url);
      Config config = Config.empty();
      config.setMasterUrl(url);
      try (KubernetesClient client = Cluster.connect(config);
          Cluster cluster = new Cluster(client, Map.of())) {
        assertThatThrownBy(() -> cluster.read(new NodeName("n1"))).hasMessageStartingWith(message);
        cluster.follow(_ -> {});
        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(() -> assertThat(cluster.problem().orElseThrow()).startsWith(message));
      }
    }
  }
}
