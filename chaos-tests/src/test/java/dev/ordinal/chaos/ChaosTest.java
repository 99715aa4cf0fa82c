package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.campaign.ChaosRun;
import dev.ordinal.chaos.campaign.RunResult;
import dev.ordinal.chaos.campaign.Scenario;
import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.client.AccessRule;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalTls;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real replicas keep every promise while they are hurt: a short campaign of {@code ./ordinal
 * chaos}, judged in three ways. {@code -Dordinal.seed=N} draws the same again.
 */
class ChaosTest {
  private final long seed = Long.getLong("ordinal.seed", System.nanoTime() >>> 16);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void everyPromiseIsKeptWhileAFewClientsCommit() throws Exception {
    run("kill-leader,cut-leader", 3, 1);
  }

  @Tag("long")
  @Tag("alone")
  @Test
  void everyPromiseIsKeptWithMutualTlsAndRoles() throws Exception {
    Launcher encrypted = LocalTls.switchOn(Servers.faultyLauncher(), folder.resolve("certs"));
    try (ChaosCluster cluster = ProcessCluster.start(encrypted, 3, folder)) {
      giveRights(cluster.addresses());
      run(cluster, "kill-leader,cut-leader,break-connections,lose-disk", 3, 1);
    } finally {
      System.clearProperty(TlsSettings.CERTIFICATE);
    }
  }

  @Tag("long")
  @Tag("alone")
  @Test
  void everyPromiseIsKeptThroughEtcdsApi() throws Exception {
    try (ChaosCluster cluster = ProcessCluster.startWithEtcd(Servers.faultyLauncher(), 3, folder)) {
      run(cluster, "kill-leader,cut-leader", 4, 1);
    }
  }

  /** To whoever has the certificate of this process. */
  private static void giveRights(List<String> addresses) {
    try (OrdinalClient client = OrdinalClient.builder(addresses).build()) {
      String identity = client.access().rules().identity();
      var _ =
          client
              .access()
              .change(
                  List.of(
                      new AccessRule.Grant("root", AccessRule.Right.ADMIN, null),
                      new AccessRule.Member("root", identity),
                      new AccessRule.Enforced()),
                  List.of());
    }
  }

  @Tag("long")
  @Tag("alone")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill-leader,kill-follower,kill-majority,kill-all",
        "pause-leader,cut-leader,deaf-leader,mute-leader,break-connections",
        "rot-lock,rot-log,rot-tables,rot-manifest,lose-disk,old-disk,failing-sync",
        "die-saved,die-superseded,die-checkpointed,die-flushing",
      })
  void everyPromiseIsKeptUnder(String names) throws Exception {
    run(names, 8, 6);
  }

  private void run(String names, int clients, int seconds) throws Exception {
    try (ChaosCluster cluster = ProcessCluster.start(Servers.faultyLauncher(), 3, folder)) {
      run(cluster, names, clients, seconds);
    }
  }

  private void run(ChaosCluster cluster, String names, int clients, int seconds) throws Exception {
    List<Fault> faults = Stream.of(names.split(",")).map(Faults.ofProcesses()::named).toList();
    Scenario scenario = new Scenario(seed, 3, clients, seconds, faults);
    RunResult result = ChaosRun.run(scenario, cluster, System.out::println);
    assertThat(result.complaints()).as("./ordinal chaos %s; %s", scenario, folder).isEmpty();
    assertThat(result.history().operations())
        .as("the run begins before what it reports")
        .allMatch(operation -> operation.span().began() - result.beganNanos() >= 0);
  }
}
