package dev.ordinal.consensus.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.driver.DriverSettings.Threading;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.consensus.log.MemoryLog;
import dev.ordinal.consensus.log.RocksLog;
import dev.ordinal.consensus.quorum.Configuration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("journal")
class ReplicaDriverIT {
  private final Map<Integer, MemoryLog> disks = new ConcurrentHashMap<>();

  @TempDir private Path temporary;

  @ParameterizedTest
  @EnumSource(names = {"SEPARATE", "PEER_FUSED"})
  void tenThousandCommandsAreAppliedInOneOrderEverywhere(Threading threading) {
    try (Cluster cluster = inMemory(threading)) {
      int leader = cluster.awaitLeader();

      cluster.commit(leader, 0, 10_000, 500);

      assertAllHave(cluster, 10_000);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SEPARATE", "PEER_FUSED"})
  void everyReplicaSurvivesARestartFromItsLog(Threading threading) {
    for (int member : Cluster.MEMBERS) {
      DataDirectory.format(
          dir(member),
          Identity.founder(UUID.randomUUID(), UUID.randomUUID(), member, Cluster.MEMBERS),
          Cluster.CONFIGURATION);
    }
    try (Cluster cluster =
        new Cluster(
            member -> RocksLog.open(dir(member)),
            DriverSettings.DEFAULT.withThreading(threading))) {
      int committed = 0;
      for (int member : Cluster.MEMBERS) {
        cluster.commit(cluster.awaitLeader(), committed, 500, 50);
        committed += 500;
        cluster.stop(member);
        cluster.commit(cluster.awaitLeader(), committed, 500, 50);
        committed += 500;
        cluster.forgetState(member);
        cluster.start(member);
        assertAllHave(cluster, committed);
      }
    }
  }

  @Test
  void aReplicaThatMissedALotIsFedFromTheLog() {
    try (Cluster cluster = inMemory(Threading.SEPARATE)) {
      int leader = cluster.awaitLeader();
      int other = leader % 3 + 1;
      cluster.stop(other);
      cluster.commit(leader, 0, 3_000, 10);
      cluster.start(other);
      assertAllHave(cluster, 3_000);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SEPARATE", "PEER_FUSED"})
  void aReadAnywhereSeesEverythingCommittedBeforeIt(Threading threading) {
    try (Cluster cluster = inMemory(threading)) {
      int leader = cluster.awaitLeader();
      for (int round = 1; round <= 20; round++) {
        cluster.commit(leader, round - 1, 1, 1);
        for (int member : Cluster.MEMBERS) {
          RequestAnswer.ReadableAt readable =
              (RequestAnswer.ReadableAt) cluster.read(member).join();
          await().until(() -> cluster.machine(member).applied().slot() >= readable.slot());
          assertThat(cluster.machine(member).size()).isEqualTo(round);
        }
      }
    }
  }

  /** A heartbeat is five ticks, so a step that it had caused would have six events. */
  @ParameterizedTest
  @EnumSource(names = {"SEPARATE", "PEER_FUSED"})
  void aLoneReplicaSleepsThroughItsHeartbeatsAndWakesForWork(Threading threading) {
    List<Integer> alone = List.of(1);
    DataDirectory.format(
        dir(1),
        Identity.founder(UUID.randomUUID(), UUID.randomUUID(), 1, alone),
        Configuration.ofMajorities(1, alone));
    try (Cluster cluster =
        new Cluster(
            _ -> RocksLog.open(dir(1)), DriverSettings.DEFAULT.withThreading(threading), alone)) {
      cluster.commit(cluster.awaitLeader(), 0, 1, 1);
      DriverFigures before = cluster.driver(1).figures();

      await()
          .until(
              cluster.driver(1)::figures,
              now -> now.events() - before.events() > 10 * (now.turns() - before.turns() + 1));

      cluster.commit(1, 1, 10, 1);
      assertThat(cluster.read(1).join()).isInstanceOf(RequestAnswer.ReadableAt.class);
    }
  }

  @Test
  void aFollowerNamesTheLeader() {
    try (Cluster cluster = inMemory(Threading.SEPARATE)) {
      int leader = cluster.awaitLeader();
      int follower = leader % 3 + 1;

      assertThat(cluster.propose(follower, Payload.EMPTY).join())
          .isEqualTo(new RequestAnswer.NotLeader(leader));
    }
  }

  @Test
  void whoIsToldOfAChangeSeesItInTheView() {
    try (Cluster cluster = inMemory(Threading.SEPARATE)) {
      int leader = cluster.awaitLeader();
      cluster.commit(leader, 0, 1, 1);
      assertAllHave(cluster, 1);
      Configuration next = Configuration.ofMajorities(2, Cluster.MEMBERS);
      CompletableFuture<Configuration> seen =
          cluster
              .reconfigure(leader, next)
              .thenApply(_ -> cluster.driver(leader).view().configuration());
      assertThat(seen.join()).isEqualTo(next);
    }
  }

  private Cluster inMemory(Threading threading) {
    return new Cluster(
        member -> disks.computeIfAbsent(member, _ -> new MemoryLog(Cluster.CONFIGURATION)).open(),
        DriverSettings.DEFAULT.withThreading(threading));
  }

  private Path dir(int member) {
    return temporary.resolve("node" + member);
  }

  private static void assertAllHave(Cluster cluster, int count) {
    List<Payload> expected = IntStream.range(0, count).mapToObj(Cluster::command).toList();
    for (int member : Cluster.MEMBERS) {
      await().untilAsserted(() -> assertThat(cluster.machine(member).size()).isEqualTo(count));
      assertThat(cluster.machine(member).commands()).isEqualTo(expected);
    }
    assertThat(cluster.halts()).isEmpty();
  }
}
