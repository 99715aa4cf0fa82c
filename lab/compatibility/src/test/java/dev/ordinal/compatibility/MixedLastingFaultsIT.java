package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.campaign.ChaosRun;
import dev.ordinal.chaos.campaign.Scenario;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commits and views advance during lasting faults, although some programs are of 0.8.0. */
@Tag("upgrade")
@Tag("long")
@Tag("heavy")
class MixedLastingFaultsIT {
  /** The release 0.8.0, the last one that does not notice a stalled replica. */
  private static final Release OLD = Release.named("fada8c13");

  private static final int NODES = 3;
  private static final int CLIENTS = 4;

  private final long seed = Long.getLong("ordinal.seed", 1);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  /** A replica of 0.8.0 keeps its streams, so the clients must leave it by themselves. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theseClientsOutlastThemWithSoManyReplicasUpgraded(int upgraded) throws Exception {
    List<Fault> faults =
        Stream.of(
                "broken-link", "one-way-link", "stranded-leader", "frozen-follower", "mtu-follower")
            .map(Faults.ofProcesses()::named)
            .toList();
    try (ProcessCluster cluster = ProcessCluster.start(OLD.launcher(), NODES, folder)) {
      for (int node = 1; node <= upgraded; node++) {
        cluster.restart(node, Ordinal.launcher());
      }
      Scenario scenario = new Scenario(seed, NODES, CLIENTS, 1, faults);

      assertThat(ChaosRun.run(scenario, cluster, System.out::println).complaints())
          .as(
              "repeat with .ci/check --long MixedLastingFaultsIT -Dordinal.seed=%d; see %s",
              seed, folder)
          .isEmpty();
    }
  }

  /** A client of 0.8.0 does not notice silence, so the replicas must end its streams. */
  @Test
  void releasedClientsOutlastThemOnTheseReplicas() throws Exception {
    ProcessBuilder chaos =
        Ordinal.command(
            "chaos",
            "--seed=" + seed,
            "--clients=" + CLIENTS,
            "--seconds=1",
            "--faults=broken-link,stranded-leader,hung-leader,hung-follower,mtu-leader,slow-disks",
            "--report=" + folder);
    Path client = OLD.folder().resolve("programs/ordinal-client.jar");
    chaos.environment().put("ORDINAL_PATCH", client.toString());

    assertThat(Program.run(0, chaos)).containsPattern("views advance .* 6 faults +held");
  }
}
