package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.campaign.ChaosRun;
import dev.ordinal.chaos.campaign.RunResult;
import dev.ordinal.chaos.campaign.Scenario;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.FaultScene;
import dev.ordinal.chaos.fault.Harm;
import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.local.Digests;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Programs of the last release and of this build serve together. */
@Tag("upgrade")
class MixedVersionsIT {
  private static final String NEWEST = FeatureLevel.NEWEST.version();
  private static final String RELEASED = FeatureLevel.V0_9.version();
  private static final int NODES = 3;
  private static final int CLIENTS = 4;
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Map<String, String> ZONE = Map.of("zone", "a");

  private final long seed = Long.getLong("ordinal.seed", 1);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void aReleasedClientTalksToTheseServers() throws Exception {
    talk(Ordinal.launcher(), Release.last().classPath(), ZONE);
  }

  @Test
  void thisClientTalksToReleasedServers() throws Exception {
    talk(Release.last().launcher(), System.getProperty("java.class.path"), Map.of());
  }

  private void talk(Launcher servers, String clientPath, Map<String, String> labels)
      throws Exception {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, 1);
    try (LocalCluster cluster = LocalCluster.start(servers, layout, false);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      client.commit(machineWith(labels)).orThrow();
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      String source = "src/test/java/" + Conversation.class.getName().replace('.', '/') + ".java";
      Program.run(
          0,
          new ProcessBuilder(
              java,
              "-XX:TieredStopAtLevel=1",
              "-cp",
              clientPath,
              source,
              cluster.addresses().getFirst()));
    }
  }

  private static Transaction machineWith(Map<String, String> labels) {
    return Transaction.blind()
        .createPool(Key.of("machine/n1"), Amounts.of("cpu", 8), labels)
        .build();
  }

  @Test
  @Tag("heavy")
  void aRollingUpgradeUnderLoadKeepsEveryPromise() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(Release.last().launcher(), NODES, folder)) {
      try (OrdinalClient client = Store.connect(cluster.addresses())) {
        awaitLevel(RELEASED, cluster.addresses(), client);
      }
      Fault upgrade =
          new Fault(
              "upgrade",
              "one replica after the other is upgraded",
              true,
              scene -> upgrade(cluster, scene));
      Scenario scenario = new Scenario(seed, NODES, CLIENTS, 1, List.of(upgrade));
      RunResult result = ChaosRun.run(scenario, cluster, System.out::println);
      assertThat(result.complaints())
          .as("repeat with .ci/check MixedVersionsIT -Dordinal.seed=%d; see %s", seed, folder)
          .isEmpty();
    }
  }

  @Test
  void theFeatureLevelRisesAfterTheLastUpgradeAndThenRefusesTheOldVersion() throws Exception {
    Launcher old = Release.last().launcher();
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, NODES);
    try (LocalCluster cluster = LocalCluster.start(old, layout, false);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      awaitLevel(RELEASED, cluster.addresses(), client);
      cluster.restart(1, Ordinal.launcher());
      cluster.restart(2, Ordinal.launcher());
      assertThatAllAgreeUnder(1, cluster, client);
      // A member that is away holds the level too, and may return with its version.
      cluster.replica(3).stop();
      client.commit(Transaction.blind().put(Key.of("k"), Value.of("away")).build()).orThrow();
      cluster.restart(3, old);
      assertThatAllAgreeUnder(3, cluster, client);
      assertThatAllAgreeUnder(2, cluster, client);
      awaitLevel(RELEASED, cluster.addresses(), client);
      assertThat(client.commit(machineWith(ZONE)).toString())
          .contains("labelling a pool needs version " + NEWEST, "[3]");
      Key timed = Key.of("timed");
      client
          .commit(
              Transaction.blind()
                  .put(timed, Value.of(""), Tenure.limited(Duration.ofHours(1)))
                  .build())
          .orThrow();
      Transaction extension = Transaction.blind().extend(timed, Duration.ofDays(2)).build();
      assertThat(client.commit(extension).toString()).contains("extending a time to live", "[3]");

      cluster.restart(3, Ordinal.launcher());
      awaitLevel(NEWEST, cluster.addresses(), client);
      client.commit(machineWith(ZONE)).orThrow();
      client.commit(extension).orThrow();
      assertThatAllAgreeUnder(3, cluster, client);

      ReplicaProcess late = cluster.join(client.admin().membership().list().cluster());
      String refusal =
          "runs version %s, but the store is at feature level %s: start a newer"
              .formatted(RELEASED, NEWEST);
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(Files.readString(late.output())).contains(refusal));
    }
  }

  /** {@code leader} takes a commit with a time to live, and all replicas reach the same digest. */
  private static void assertThatAllAgreeUnder(
      int leader, LocalCluster cluster, OrdinalClient client) throws InterruptedException {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> {
          client.admin().membership().transferLeadership(leader);
          return client.admin().membership().list().leader() == leader;
        });
    Tenure hour = Tenure.limited(Duration.ofHours(1));
    Transaction put = Transaction.blind().put(Key.of("k"), Value.of("v" + leader), hour).build();
    OrderId order = client.commit(put).orThrow().order();
    assertThat(Set.copyOf(Digests.at(client, cluster.addresses(), order, PATIENCE).values()))
        .hasSize(1);
  }

  /** The level never falls, so a wait for a level that has been passed fails. */
  private static void awaitLevel(String level, List<String> addresses, OrdinalClient client) {
    for (String address : addresses) {
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> client.admin().status(address).featureLevel(), level::equals);
    }
  }

  private static Harm upgrade(ProcessCluster cluster, FaultScene scene) {
    try (OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      for (int node = 1; node <= NODES; node++) {
        awaitPoolChange(client);
        cluster.restart(node, Ordinal.launcher());
        scene.awaitHealthy();
      }
      awaitLevel(NEWEST, cluster.addresses(), client);
      awaitPoolChange(client);
    }
    return new Harm("upgraded all replicas", () -> true);
  }

  /** Shows that the load uses pools with the present mix of versions. */
  private static void awaitPoolChange(OrdinalClient client) {
    OrderId before = client.snapshot().order();
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() ->
            client
                .snapshot()
                .scan(KeyRange.prefix(PoolJudge.POOLS))
                .anyMatch(row -> row.modifiedAt().compareTo(before) > 0));
  }
}
