package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.campaign.ChaosRun;
import dev.ordinal.chaos.campaign.RunResult;
import dev.ordinal.chaos.campaign.Scenario;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.FaultScene;
import dev.ordinal.chaos.fault.Harm;
import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.client.AccessRule;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Step;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.local.Digests;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testbed.Program;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs of a release and of this build serve together. */
@Tag("upgrade")
class MixedVersionsIT {
  /** The release 0.1.0. */
  private static final String WITHOUT_RULES = "52d86cf";

  /** The release 0.3.0. It cannot prove that it continues a backup, which then warns. */
  private static final String WITHOUT_PROOFS = "73ed43d0";

  /** The release 0.7.0. */
  private static final String FIRST_WITH_POOLS = "e34bc3db";

  private static final String NEWEST = FeatureLevel.NEWEST.version();
  private static final int NODES = 3;
  private static final int CLIENTS = 4;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final long seed = Long.getLong("ordinal.seed", 1);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void aReleasedClientTalksToTheseServers() throws Exception {
    talk(Ordinal.launcher(), Release.last().classPath());
  }

  @Test
  void thisClientTalksToReleasedServers() throws Exception {
    talk(Release.last().launcher(), System.getProperty("java.class.path"));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#older")
  void anOlderClientTalksToTheseServers(Release release) throws Exception {
    talk(Ordinal.launcher(), release.classPath());
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#older")
  void thisClientTalksToOlderServers(Release release) throws Exception {
    talk(release.launcher(), System.getProperty("java.class.path"));
  }

  private void talk(Launcher servers, String clientPath) throws Exception {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, 1);
    try (LocalCluster cluster = LocalCluster.start(servers, layout, false)) {
      // The release's client comes first; of this build only the program itself is missing there.
      String own =
          Path.of(Conversation.class.getProtectionDomain().getCodeSource().getLocation().toURI())
              .toString();
      Launcher client =
          PlainJvm.launcher(clientPath + File.pathSeparator + own, Conversation.class);
      Program.run(0, new ProcessBuilder(client.command(cluster.addresses())));
    }
  }

  @Test
  @Tag("heavy")
  void aRollingUpgradeUnderLoadKeepsEveryPromiseAndThenAllowsRules() throws Exception {
    upgradeUnderLoad(Release.last());
  }

  @Tag("long")
  @Tag("heavy")
  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#older")
  void anOlderReleaseUpgradesUnderLoadToo(Release release) throws Exception {
    upgradeUnderLoad(release);
  }

  /**
   * A rule waits for all of them: the state of a replica that ignores it would differ from that of
   * the others.
   */
  private void upgradeUnderLoad(Release release) throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(release.launcher(), NODES, folder)) {
      Fault upgrade =
          new Fault(
              "upgrade",
              "one replica after the other is upgraded",
              true,
              scene -> upgrade(release, cluster, scene));
      Scenario scenario = new Scenario(seed, NODES, CLIENTS, 1, List.of(upgrade));
      RunResult result = ChaosRun.run(scenario, cluster, System.out::println);
      boolean mayLackProof = release.name().equals(WITHOUT_PROOFS);
      assertThat(result.complaints())
          .filteredOn(each -> !(mayLackProof && each.contains("or the store runs version 0.3")))
          .as("repeat with .ci/check MixedVersionsIT -Dordinal.seed=%d; see %s", seed, folder)
          .isEmpty();
      await().atMost(PATIENCE).ignoreExceptions().until(() -> makeRule(cluster).value() > 0);
    }
  }

  @Test
  void theFeatureLevelRisesAfterTheLastUpgradeAndThenRefusesTheOldVersion() throws Exception {
    Launcher old = Release.named("460413be").launcher();
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, NODES);
    try (LocalCluster cluster = LocalCluster.start(old, layout, false);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      cluster.restart(1, Ordinal.launcher());
      cluster.restart(2, Ordinal.launcher());
      assertThatAllAgreeUnder(1, cluster, client);
      awaitLevel("0.2", cluster.addresses().subList(0, 2), client);
      ConditionalTransaction conditional = ConditionalTransaction.of(Step.delete(Key.of("k")));
      Value largest = Value.of(new byte[Value.BYTES_MAX]);
      Transaction large = Transaction.blind().put(Key.of("large"), largest).build();
      assertThat(List.of(client.evaluate(conditional).outcome(), client.commit(large)))
          .allSatisfy(outcome -> assertThat(outcome).asString().contains("needs version 0.3"));
      // A member that is away holds the level too, and may return with its version.
      cluster.replica(3).stop();
      client.commit(Transaction.blind().put(Key.of("k"), Value.of("away")).build()).orThrow();
      cluster.restart(3, old);
      assertThatAllAgreeUnder(3, cluster, client);
      assertThatAllAgreeUnder(2, cluster, client);
      awaitLevel("0.2", cluster.addresses().subList(0, 2), client);

      cluster.restart(3, Ordinal.launcher());
      awaitLevel(NEWEST, cluster.addresses(), client);
      assertThat(client.evaluate(conditional).changed()).isTrue();
      client.commit(large).orThrow();
      assertThatAllAgreeUnder(3, cluster, client);

      ReplicaProcess late = cluster.join(client.membership().list().cluster());
      String refusal =
          "runs version 0.2, but the store is at feature level %s: start a newer".formatted(NEWEST);
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(Files.readString(late.output())).contains(refusal));
    }
  }

  @Test
  @Tag("long")
  void aLargeDeletionIsRefusedByAllUntilTheLastReplicaIsUpgraded() throws Exception {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, NODES);
    try (LocalCluster cluster =
            LocalCluster.start(Release.named("73ed43d0").launcher(), layout, false);
        OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      for (String half : List.of("many/a", "many/b")) {
        var puts = Transaction.blind();
        for (int i = 0; i < 2_500; i++) {
          puts.put(Key.of(half + i), Value.of(""));
        }
        client.commit(puts.build()).orThrow();
      }
      Transaction deletion = Transaction.blind().deleteRange(KeyRange.prefix("many/")).build();
      for (int node = 1; node <= NODES; node++) {
        assertThat(client.commit(deletion)).isInstanceOf(Outcome.Refused.class);
        cluster.restart(node, Ordinal.launcher());
        assertThatAllAgreeUnder(node, cluster, client);
      }

      awaitLevel(NEWEST, cluster.addresses(), client);
      client.commit(deletion).orThrow();
      assertThatAllAgreeUnder(1, cluster, client);
    }
  }

  /** {@code leader} takes a commit with a time to live, and all replicas reach the same digest. */
  static void assertThatAllAgreeUnder(int leader, LocalCluster cluster, OrdinalClient client)
      throws InterruptedException {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> {
          client.membership().transferLeadership(leader);
          return client.membership().list().leader() == leader;
        });
    Tenure hour = Tenure.limited(Duration.ofHours(1));
    Transaction put = Transaction.blind().put(Key.of("k"), Value.of("v" + leader), hour).build();
    OrderId order = client.commit(put).orThrow().order();
    assertThat(Set.copyOf(Digests.at(client, cluster.addresses(), order, PATIENCE).values()))
        .hasSize(1);
  }

  /** The level never falls, so a wait for a level that has been passed fails. */
  static void awaitLevel(String level, List<String> addresses, OrdinalClient client) {
    for (String address : addresses) {
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> client.health(address).orElseThrow().featureLevel(), level::equals);
    }
  }

  private static Harm upgrade(Release release, ProcessCluster cluster, FaultScene scene) {
    boolean hasPools = Release.since(FIRST_WITH_POOLS).contains(release);
    try (OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      for (int node = 1; node <= NODES; node++) {
        if (node == NODES && release.name().equals(WITHOUT_RULES)) {
          assertThatNoRuleIsMade(cluster);
        }
        if (hasPools) {
          awaitPoolChange(client);
        }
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

  /** Only a leader of this build knows of rules. */
  private static void assertThatNoRuleIsMade(ProcessCluster cluster) {
    try (OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() -> {
            client.membership().transferLeadership(1);
            assertThatThrownBy(() -> makeRule(cluster))
                .hasMessageContaining("run an older one or have not connected: [3]");
          });
    }
  }

  /** Asks the first node, which hears who leads. */
  private static OrderId makeRule(ProcessCluster cluster) {
    try (OrdinalClient client = OrdinalClient.connect(cluster.addresses())) {
      return client.access().change(List.of(new AccessRule.Member("readers", "ann")), List.of());
    }
  }
}
