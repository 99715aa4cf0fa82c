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
import dev.ordinal.client.AccessRule;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs of a release and of this build serve together. */
class MixedVersionsTest {
  private static final int NODES = 3;
  private static final int CLIENTS = 4;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final long seed = Long.getLong("ordinal.seed", System.nanoTime() >>> 16);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#all")
  void aReleasedClientTalksToTheseServers(Release release) throws Exception {
    talk(Store.launcher(), release.classPath());
  }

  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#all")
  void thisClientTalksToReleasedServers(Release release) throws Exception {
    talk(release.launcher(), System.getProperty("java.class.path"));
  }

  private void talk(Launcher servers, String clientPath) throws Exception {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, 1);
    try (LocalCluster cluster = LocalCluster.start(servers, layout, false)) {
      // The release's client comes first; of this build only the program itself is missing there.
      String own =
          Path.of(Conversation.class.getProtectionDomain().getCodeSource().getLocation().toURI())
              .toString();
      List<String> command = new ArrayList<>(Store.launcher().words());
      command.set(command.indexOf("-cp") + 1, clientPath + java.io.File.pathSeparator + own);
      command.set(command.size() - 1, Conversation.class.getName());
      command.addAll(cluster.addresses());
      Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
      String said = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(program.waitFor()).as(said).isZero();
    }
  }

  /**
   * A rule waits for all of them: the state of a replica that ignores it would differ from that of
   * the others.
   */
  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#all")
  void aRollingUpgradeUnderLoadKeepsEveryPromiseAndThenAllowsRules(Release release)
      throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(release.launcher(), NODES, folder)) {
      Fault upgrade =
          new Fault(
              "upgrade",
              "one replica after the other is upgraded",
              true,
              scene -> upgrade(cluster, scene));
      Scenario scenario = new Scenario(seed, NODES, CLIENTS, 1, List.of(upgrade));
      RunResult result = ChaosRun.run(scenario, cluster, System.out::println);
      assertThat(result.complaints()).as("seed %d; %s", seed, folder).isEmpty();
      await().atMost(PATIENCE).ignoreExceptions().until(() -> makeRule(cluster).value() > 0);
    }
  }

  private static Harm upgrade(ProcessCluster cluster, FaultScene scene) {
    for (int node = 1; node <= NODES; node++) {
      if (node == NODES) {
        assertThatNoRuleIsMade(cluster);
      }
      cluster.restart(node, Store.launcher());
      scene.awaitHealthy();
    }
    return new Harm("upgraded all replicas", () -> true);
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
