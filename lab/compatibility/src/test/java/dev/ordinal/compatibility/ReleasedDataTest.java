package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.Digests;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Versions change while the data stays, one replica after the other. */
class ReleasedDataTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#all")
  void aRollingUpgradeKeepsEveryRowAtEveryOrderId(Release release) throws Exception {
    release.unpackData(folder);
    List<String> written = Files.readAllLines(folder.resolve(Past.ROWS));
    long last = Long.parseLong(written.getLast().split(" ", 2)[0]);
    try (LocalCluster cluster = Past.open(release.launcher(), folder);
        OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      for (int node = 1; node <= cluster.replicas().size(); node++) {
        restart(cluster, client, node, Store.launcher());
      }
      List<String> found = new ArrayList<>();
      for (long order = 1; order <= last; order++) {
        found.addAll(Past.rows(client, order));
      }
      assertThat(found).isEqualTo(written);
      Path settings = folder.resolve(Past.SETTINGS);
      if (Files.exists(settings)) {
        assertThat(Past.settings(client)).isEqualTo(Files.readAllLines(settings));
      }
      OrderId now = client.snapshot().order();
      assertThat(Digests.at(client, cluster.addresses(), now, Duration.ofMinutes(1)).values())
          .as("digests of the replicas")
          .containsOnly(client.status(cluster.addresses().getFirst(), now).digest());
    }
  }

  /** One replica goes on under another version, and the store takes a commit. */
  private static void restart(
      LocalCluster cluster, OrdinalClient client, int node, Launcher version)
      throws InterruptedException {
    cluster.restart(node, version);
    cluster.awaitLeader();
    client.commit(Transaction.blind().put(Key.of("new"), Value.of("by " + node)).build()).orThrow();
  }
}
