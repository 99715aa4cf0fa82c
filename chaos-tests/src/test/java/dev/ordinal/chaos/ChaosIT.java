package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.campaign.ChaosRun;
import dev.ordinal.chaos.campaign.RunResult;
import dev.ordinal.chaos.campaign.Scenario;
import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.chaos.fault.Faults;
import dev.ordinal.chaos.fault.GreedyNeighbours;
import dev.ordinal.chaos.history.Check;
import dev.ordinal.chaos.history.ClientRole;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.load.Probe;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalTls;
import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Real replicas keep every promise while they are hurt: a short campaign of {@code ./ordinal
 * chaos}, checked by all judges. Half of the seeds are even, so their replicas see four processors.
 *
 * <p>All tests are heavy, because several stores that start under this load starve each other.
 */
@Tag("chaos")
@Tag("heavy")
class ChaosIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void everyPromiseIsKeptWhileAFewClientsCommit(TestInfo test) throws Exception {
    Seed seed = Seed.of(2, test);
    List<Fault> faults = new ArrayList<>(named("kill-leader,cut-leader"));
    faults.add(GreedyNeighbours.fault("bulk", "a bulk load", each -> each.loadInBulk(3_000)));
    RunResult result;
    try (ChaosCluster cluster =
        ProcessCluster.start(Servers.faultyLauncher(seed.processors()), 3, folder)) {
      result =
          ChaosRun.run(new Scenario(seed.value(), 3, 3, 1, faults), cluster, System.out::println);
    }

    // Other tests share the processors, and can starve a replica until it rightly ends its streams.
    assertThat(result.complaints())
        .as("%s; see %s", seed, folder)
        .allMatch(complaint -> complaint.contains(Probe.ENDED_STREAM));
    assertThat(result.checks())
        .filteredOn(check -> !isOfViews(check) && (!isOfProbe(check) || result.late().isEmpty()))
        .allMatch(check -> check.checked() > 0);
    assertThat(result.history().commits())
        .filteredOn(commit -> result.history().isBy(ClientRole.PARTIAL_MIRROR, commit))
        .anyMatch(commit -> commit.outcome() instanceof Told.Committed);
  }

  @Test
  void theJournalIsCheckedAlthoughAReplicaStaysDown(TestInfo test) throws Exception {
    Seed seed = Seed.of(1, test);
    Fault.Strike strike =
        scene -> {
          scene.follower().kill();
          throw new IOException("the replica does not return");
        };
    Fault lasting = new Fault("lasting", "a replica stays down", true, strike);
    try (ChaosCluster cluster =
        ProcessCluster.start(Servers.faultyLauncher(seed.processors()), 3, folder)) {
      RunResult result =
          ChaosRun.run(
              new Scenario(seed.value(), 3, 3, 1, List.of(lasting)), cluster, System.out::println);

      assertThat(result.complaints()).singleElement().asString().contains("does not return");
      assertThat(result.checks())
          .filteredOn(check -> check.guarantee().equals("no acknowledged outcome is lost"))
          .singleElement()
          .matches(check -> check.checked() > 0);
    }
  }

  @Tag("long")
  @Test
  void everyPromiseIsKeptWithMutualTlsAndRoles(TestInfo test) throws Exception {
    Seed seed = Seed.of(4, test);
    Launcher encrypted =
        LocalTls.switchOn(Servers.faultyLauncher(seed.processors()), folder.resolve("certs"));
    try (ChaosCluster cluster = ProcessCluster.start(encrypted, 3, folder)) {
      giveRights(cluster.addresses());
      run(seed, cluster, "kill-leader,cut-leader,break-connections,lose-disk", 3, 1);
    } finally {
      System.clearProperty(TlsSettings.CERTIFICATE);
    }
  }

  /** Other tests spare the optimising compiler, so they would miss a flag that makes it err. */
  @Tag("store")
  @Test
  void everyPromiseIsKeptWithTheReleasedFlagsAndCompilers(TestInfo test) throws Exception {
    try (ChaosCluster cluster = ProcessCluster.start(Ordinal.asReleased(), 3, folder)) {
      run(Seed.of(3, test), cluster, "kill-follower", 8, 20);
    }
  }

  @Tag("etcd")
  @Test
  void everyPromiseIsKeptThroughEtcdsApi(TestInfo test) throws Exception {
    Seed seed = Seed.of(1, test);
    try (ChaosCluster cluster =
        ProcessCluster.startWithEtcd(Servers.faultyLauncher(seed.processors()), 3, folder)) {
      run(seed, cluster, "kill-leader,cut-leader", 4, 1);
    }
  }

  /** To whoever has the certificate of this process. */
  private static void giveRights(List<String> addresses) {
    try (OrdinalClient client = OrdinalClient.builder(addresses).build()) {
      String identity = client.admin().access().rules().identity();
      var _ =
          client
              .admin()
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
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5 | kill-leader,kill-follower,kill-majority,kill-all",
        "6 | pause-leader,cut-leader,deaf-leader,mute-leader,break-connections",
        "7 | rot-lock,rot-log,rot-tables,rot-manifest,lose-disk,old-disk,failing-sync",
        "8 | die-saved,die-superseded,die-checkpointed,die-flushing",
      })
  void everyPromiseIsKeptUnder(long seed, String names, TestInfo test) throws Exception {
    run(Seed.of(seed, test), names, 8, 6);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "9 | slow-disks,blocked-log,frozen-follower",
        "10 | hung-leader,hung-follower,hung-preferred",
        "11 | broken-link,one-way-link,stranded-leader,deaf-preferred",
        "12 | mtu-leader,mtu-follower,mtu-preferred",
        "13 | clone,reverted-disk",
      })
  void commitsAndViewsAdvanceDuring(long seed, String names, TestInfo test) throws Exception {
    assertThat(run(Seed.of(seed, test), names, 4, 1).checks())
        .filteredOn(ChaosIT::isOfViews)
        .singleElement()
        .matches(check -> check.checked() > 0);
  }

  @Tag("long")
  @Tag("alone") // Only the neighbours may compete with the probe.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "14 | bulk-load,large-deletion,lease-storm",
        "15 | double-rate,large-values,overload,huge-requests,slow-subscribers",
      })
  void aProbeIsUnharmedDuring(long seed, String names, TestInfo test) throws Exception {
    assertThat(run(Seed.of(seed, test), names, 4, 1).checks())
        .filteredOn(ChaosIT::isOfProbe)
        .singleElement()
        .matches(check -> check.checked() == named(names).size());
  }

  private static List<Fault> named(String names) {
    return Stream.of(names.split(",")).map(Faults.ofProcesses()::named).toList();
  }

  private static boolean isOfProbe(Check check) {
    return check.guarantee().equals("neighbours harm no light client");
  }

  private static boolean isOfViews(Check check) {
    return check.guarantee().equals("views advance during lasting faults");
  }

  private RunResult run(Seed seed, String names, int clients, int seconds) throws Exception {
    try (ChaosCluster cluster =
        ProcessCluster.start(Servers.faultyLauncher(seed.processors()), 3, folder)) {
      return run(seed, cluster, names, clients, seconds);
    }
  }

  private RunResult run(Seed seed, ChaosCluster cluster, String names, int clients, int seconds)
      throws Exception {
    Scenario scenario = new Scenario(seed.value(), 3, clients, seconds, named(names));
    RunResult result = ChaosRun.run(scenario, cluster, System.out::println);
    assertThat(result.complaints()).as("%s; see %s", seed, folder).isEmpty();
    assertThat(result.history().operations())
        .as("the run begins before what it reports")
        .allMatch(operation -> operation.span().began() - result.beganNanos() >= 0);
    return result;
  }
}
