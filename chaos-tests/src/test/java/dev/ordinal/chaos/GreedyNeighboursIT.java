package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.ordinal.chaos.fault.GreedyNeighbours.Work;
import dev.ordinal.chaos.load.Neighbours;
import dev.ordinal.chaos.load.Probe;
import dev.ordinal.chaos.load.Receipts;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Work of the largest size on new replicas with default settings harms no light client. */
@Tag("chaos")
@Tag("long")
@Tag("alone") // Other tests' load could cause an election.
class GreedyNeighboursIT {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /** A put may have to wait for the one largest transaction, however slow the machine is. */
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private LocalCluster cluster;
  private OrdinalClient operator;
  private Neighbours neighbours;

  @BeforeEach
  void start() throws InterruptedException {
    cluster = Founders.start(Ordinal.asReleased(), folder);
    operator = Servers.connect(cluster);
    neighbours = new Neighbours(cluster.addresses());
    Leaders.awaitFollowers(operator, PATIENCE);
  }

  @AfterEach
  void stop() {
    neighbours.close();
    operator.close();
    cluster.close();
  }

  @Test
  void aBulkLoadHarmsNobody() throws Exception {
    assertHarmless(DEFAULT_TIMEOUT, greedy -> greedy.loadInBulk(400_000));
  }

  @Test
  void theLargestDeletionHarmsNobody() throws Exception {
    neighbours.putKeys(Neighbours.DELETED_KEYS_MAX);

    assertHarmless(PATIENCE, Neighbours::deleteKeys);
  }

  /** As under a limit of 250 millicores. The deletion then takes longer than the probe's lease. */
  @Test
  void theLargestDeletionHarmsNobodyOnThrottledReplicas() throws Exception {
    neighbours.putKeys(Neighbours.DELETED_KEYS_MAX);

    assertHarmless(
        PATIENCE,
        greedy -> {
          Process throttle = runAQuarterOfTheTime();
          try {
            greedy.deleteKeys();
          } finally {
            throttle.destroyForcibly().waitFor();
            cluster.replicas().forEach(ReplicaProcess::resume);
          }
        });
  }

  @Test
  void lastingOverloadHarmsNobodyAndLeavesFewOutcomesUnknown() throws Exception {
    int clients = 60;
    double _ = neighbours.sustainedRate(clients, Duration.ofSeconds(30)); // Warms the store up.
    double peak = neighbours.sustainedRate(clients, Duration.ofSeconds(8));
    Receipts receipts = neighbours.receipts();
    int before = receipts.sent();

    assertHarmless(
        DEFAULT_TIMEOUT, greedy -> greedy.offer(clients, 2.3 * peak, Duration.ofSeconds(60)));

    int offered = receipts.sent() - before;
    assertThat(receipts.count(Outcome.Unknown.class))
        .as("unknown outcomes among %d", offered)
        .isLessThan(offered / 100);
  }

  private void assertHarmless(Duration putTimeout, Work work) throws Exception {
    try (Probe probe = new Probe(cluster.addresses(), putTimeout);
        Readiness readiness = new Readiness(cluster)) {
      List<String> ballots = ballots();
      work.by(neighbours);
      // Followers may still be at work.
      OrderId order = operator.snapshot().order();
      cluster.addresses().forEach(address -> Servers.awaitOrder(operator, address, order));

      assertSoftly(all -> {
        all.assertThat(probe.finish()).as("the probe's harms; see %s", folder).isEmpty();
        all.assertThat(readiness.outages()).as("moments without a ready replica").isEmpty();
        all.assertThat(ballots()).as("the ballots, which elections change").isEqualTo(ballots);
        all.assertThat(neighbours.missing()).as("missing transactions").isZero();
      });
    }
  }

  private List<String> ballots() {
    return cluster.addresses().stream()
        .map(each -> operator.admin().status(each).ballot())
        .toList();
  }

  /** The loop ends when the replicas do, and after half an hour at the latest. */
  private Process runAQuarterOfTheTime() {
    String pids =
        cluster.replicas().stream().map(each -> "" + each.pid()).collect(Collectors.joining(" "));
    String loop =
        "for _ in $(seq 18000); do kill -STOP %1$s; sleep .075; kill -CONT %1$s; sleep .025; done"
            .formatted(pids);
    try {
      return new ProcessBuilder("sh", "-ec", loop).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
