package dev.ordinal.manager.scaler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.testkit.Program;
import dev.ordinal.testkit.SimulatedCloud;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A pool loses track of no machine, and of no job. */
@OrdinalTest
class PoolFaultsIT {
  private final SimulatedCluster cluster;
  private final ScaledCluster site;
  private final SimulatedCloud cloud;
  private final Program scaler;

  PoolFaultsIT(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.site = new ScaledCluster(cluster);
    this.cloud = site.cloud;
    site.addPool("spot", 3);
    this.scaler = cloud.startScaler();
    cloud.advance(Duration.ofSeconds(5));
  }

  private void finish(String job) {
    site.awaitSuccess(job);
    site.awaitMachines(0);
    assertThat(cloud.peak()).isLessThanOrEqualTo(3);
  }

  @Test
  void theNextServerCountsTheMachinesThatAreBooting() {
    Program next = cloud.startScaler();
    site.submit("burst", 4);
    site.awaitMachines(2);
    scaler.crash();
    site.awaitSuccess("burst");
    cloud.nextDeletions(SimulatedCloud.Fate.HANGS, SimulatedCloud.Fate.FAILS);
    site.awaitMachines(1);
    next.restart();

    finish("burst");
    cloud.advanceUntil(() -> cluster.catalog().all(MachinePoolRows.MACHINES).isEmpty());
    assertThat(cloud.created()).hasSize(2);
  }

  @Test
  void aServerThatWakesUpAfterItsTurnCreatesNothing() {
    var _ = cloud.startScaler();
    scaler.freeze(Duration.ofMinutes(1));
    site.submit("burst", 4);

    finish("burst");
    assertThat(cloud.created()).hasSize(2);
  }

  @Test
  void aFailingCommandIsTriedLessAndLessAndForOneMachine() {
    cloud.nextCreations(
        Collections.nCopies(7, SimulatedCloud.Fate.FAILS).toArray(SimulatedCloud.Fate[]::new));
    site.submit("burst", 6);
    site.advanceMinutes(1);

    assertThat(cloud.created()).hasSize(3 + 2);
    assertThat(site.why("burst")).contains("have failed 3 times", "the command exited with 1");
    finish("burst");
    assertThat(site.why("provider:spot")).doesNotContain("have failed");
  }

  @Test
  void workGoesToAnotherPoolWhileTheFirstFails() {
    site.addPool("steady", 1);
    cloud.nextCreations(SimulatedCloud.Fate.FAILS);
    site.submit("one", 1);

    finish("one");
    assertThat(cloud.created())
        .extracting(name -> name.replaceFirst("-.*", ""))
        .containsExactly("spot", "steady");
  }

  @Test
  void aCommandThatHangsIsEndedAndAMachineThatNeverJoinsIsReplaced() {
    cloud.nextCreations(SimulatedCloud.Fate.HANGS, SimulatedCloud.Fate.NEVER_JOINS);
    cloud.nextDeletions(SimulatedCloud.Fate.FAILS);
    site.submit("burst", 4);
    site.advanceMinutes(9);
    assertThat(cloud.created()).hasSize(2);
    site.advanceMinutes(2);

    assertThat(cloud.interrupted()).containsExactly(cloud.created().getFirst());
    assertThat(site.why("provider:spot"))
        .contains(
            "did not end within the boot-timeout",
            "has not joined within 10 min",
            "was not deleted");
    finish("burst");
  }

  @Test
  void machinesThatComeIntoBeingAfterTheirDeletionAreFoundAgain() {
    cloud.nextCreations(SimulatedCloud.Fate.JOINS_LATE, SimulatedCloud.Fate.APPEARS_LATE);
    site.submit("burst", 4);
    site.advanceMinutes(8);
    assertThat(cloud.machines()).containsAll(cloud.created().subList(0, 2));
    assertThat(site.why("provider:spot")).contains(cloud.created().getFirst() + " has joined late");

    site.awaitSuccess("burst");
    site.awaitMachines(0);
    cluster.advance(Duration.ofDays(2));
    assertThat(cluster.catalog().all(MachinePoolRows.MACHINES)).isEmpty();
  }

  @Test
  void aLostMachineIsDeletedAndItsJobRunsOnAnother() {
    site.submit("one", 1);
    cloud.advanceUntil(() -> cluster.running().size() == 1);
    cloud.lose(cloud.machines().getFirst());

    finish("one");
    assertThat(cloud.created()).hasSize(2);
  }

  @Test
  void aTaskThatTheScalerHasNotSeenYetKeepsItsMachine() {
    site.submit("first", 1);
    site.awaitSuccess("first");
    site.advanceMinutes(4);
    scaler.delayMirror(Duration.ofSeconds(90));
    site.submit("second", 1);
    site.advanceMinutes(2);

    assertThat(cluster.catalog().forPlacement("default"))
        .singleElement()
        .matches(Instance::takesTasks);
    finish("second");
    assertThat(cloud.created()).hasSize(1);
  }

  @Test
  void machinesOutlastTheFileOfTheirPool() {
    cloud.set(new MachinePool("other", "missing", 1, 1, ScaledCluster.SIZE, 60, 60));
    site.submit("one", 1);
    site.awaitSuccess("one");
    cloud.unset("spot");
    site.advanceMinutes(7);
    assertThat(site.why("provider:spot"))
        .contains("has 1 machine", "no valid file providers/spot.conf");

    cloud.set(SimulatedCloud.pool("spot", 0, 3, ScaledCluster.SIZE));
    finish("one");
  }

  @Test
  void burstsSurviveRandomFaultsOfServersAndCommands() {
    List<Program> servers = List.of(scaler, cloud.startScaler());
    Random random = new Random(cluster.seed());
    SimulatedCloud.Fate[] fates = SimulatedCloud.Fate.values();
    int late = 0;
    for (int step = 0; step < 40; step++) {
      if (step % 10 == 0) {
        site.submit("burst" + step, 1 + random.nextInt(8));
        SimulatedCloud.Fate fate = fates[random.nextInt(fates.length)];
        cloud.nextCreations(fate);
        if (fate == SimulatedCloud.Fate.JOINS_LATE || fate == SimulatedCloud.Fate.APPEARS_LATE) {
          late++;
        }
        cloud.nextDeletions(fates[random.nextInt(3)]);
      }
      Program server = servers.get(random.nextInt(2));
      Duration time = Duration.ofSeconds(1 + random.nextInt(30));
      switch (random.nextInt(6)) {
        case 0 -> server.restart();
        case 1 -> server.freeze(time);
        case 2 -> server.cutOff(time);
        case 3 -> server.loseNextAnswer(time);
        case 4 -> server.expireLeases();
        default -> cluster.loseLeader(time);
      }
      cloud.advance(Duration.ofSeconds(45));
    }

    List.of("burst0", "burst10", "burst20", "burst30").forEach(site::awaitSuccess);
    cloud.advanceUntil(() ->
        cloud.machines().isEmpty()
            && cluster.catalog().all(MachinePoolRows.MACHINES).stream()
                .noneMatch(PoolMachine::mayExist));
    // Only a machine that comes into being after its deletion may exceed the maximum.
    assertThat(cloud.peak()).isLessThanOrEqualTo(3 + late);
  }
}
