package dev.ordinal.kubernetes.pod.seats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kubernetes.pod.seats.SimulatedPods.Pod;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class OccupantTest {
  private static final Duration WHILE = Duration.ofMinutes(2);

  private final SimulatedPods world = new SimulatedPods(1);

  private String startThree() {
    world.fillUp();
    world.run(WHILE);
    assertThat(world.admitting()).hasSize(3);
    return world.epoch();
  }

  @Test
  void twoPodsFoundNothingAndSayWhy() {
    world.add("a");
    world.add("b");
    world.run(WHILE);

    assertThat(world.epoch()).isEmpty();
    assertThat(world.pods())
        .allSatisfy(pod ->
            assertThat(pod.problem)
                .hasValue("a new store needs three pods, and 2 are ready for it"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void podsThatAreReplacedOneByOneKeepTheStore(boolean gracefully) {
    String epoch = startThree();
    for (Pod pod : world.pods()) {
      world.end(pod, gracefully);
      world.fillUp();
      world.run(WHILE);
      assertThat(world.admitting()).hasSize(3);
    }
    assertThat(world.epoch()).isEqualTo(epoch);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theLossOfAMajorityBeginsANewStoreWithoutWaitingForPatience(int lost) {
    String epoch = startThree();
    world.pods().subList(0, lost).forEach(pod -> world.end(pod, true));
    world.fillUp();
    world.run(Occupant.PATIENCE.dividedBy(2));

    assertThat(world.admitting()).hasSize(3);
    assertThat(world.epoch()).isNotEqualTo(epoch);
  }

  @Test
  void anOutageOfTheApiServerStopsAdmissionsButKeepsTheStore() {
    String epoch = startThree();
    world.pods().forEach(pod -> pod.isCutOff = true);
    world.run(WHILE);
    assertThat(world.admitting()).isEmpty();

    world.pods().forEach(pod -> pod.isCutOff = false);
    world.run(WHILE);
    assertThat(world.admitting()).hasSize(3);
    assertThat(world.epoch()).isEqualTo(epoch);
  }

  @Test
  void aRestartedProcessWaitsForTheSeatOfItsAddress() {
    startThree();
    List<Pod> pods = world.pods();
    world.end(pods.get(0), true);
    world.end(pods.get(1), false);
    world.add(pods.get(1).address);
    world.run(WHILE);

    assertThat(world.seating().addresses()).doesNotHaveDuplicates();
  }

  @Test
  void aFailedReplicaIsReplacedByANewDisk() {
    String epoch = startThree();
    Pod pod = world.pods().getFirst();
    pod.hasFailed = true;
    world.run(WHILE);

    assertThat(pod.replica).hasValueSatisfying(replica -> assertThat(replica.founds()).isFalse());
    assertThat(world.admitting()).hasSize(3);
    assertThat(world.epoch()).isEqualTo(epoch);
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 200);
  }

  /** {@link SimulatedPods} checks the invariants at each step. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void twoStoresNeverAdmitAtOnceAndOneReturnsAfterAnyFaults(long seed) {
    SimulatedPods faulty = new SimulatedPods(seed);
    for (int fault = 0; fault < 40; fault++) {
      faulty.harm();
    }
    faulty.heal();
    faulty.run(WHILE);

    assertThat(faulty.admitting()).hasSize(3);
  }
}
