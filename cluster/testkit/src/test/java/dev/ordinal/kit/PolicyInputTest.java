package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@OrdinalTest
class PolicyInputTest {
  private static final Policy EMPTIEST_RACK =
      Policy.of(input -> {
        Map<String, Long> free = new TreeMap<>();
        input
            .seen()
            .forPlacement(input.cluster())
            .forEach(each -> free.merge(each.attribute("rack"), each.free().cpu(), Long::sum));
        String rack = Collections.max(free.keySet(), Comparator.comparing(free::get));
        Choice inRack =
            fitting ->
                fitting.stream().filter(each -> rack.equals(each.attribute("rack"))).findFirst();
        return input.waiting().stream().map(task -> task.run(inRack)).toList();
      });

  private SimulatedCluster cluster;

  @BeforeEach
  void fillTwoRacks(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.define("most", 768, 10);
    cluster.define("whole", 1_024, 10);
    cluster.addInstances(2, InstanceSpec.of(1_024, 100).withAttribute("rack", "a"));
    cluster.addInstances(2, InstanceSpec.of(1_024, 100).withAttribute("rack", "b"));
    cluster.jobs().submit("filler", JobSpec.of("most", 4));
    cluster.settle();
    cluster.schedule("racks", EMPTIEST_RACK);
  }

  private List<Task> gang() {
    cluster.settle();
    return cluster.catalog().liveTasks(cluster.name(), "scheduler:racks");
  }

  @Test
  void aPolicyUsesTheRoomThatItHasPreemptedFor() {
    cluster.shares().setPreemption(true);
    cluster.submit("racks", "train", Submission.of("whole").times(2));
    assertThat(gang()).hasSize(2);
    assertThat(cluster.shares().preempted()).hasSize(2);
  }

  @Test
  void onlyItsOwnerSeesAWaitingReservationAsFree() {
    cluster.submit("racks", "train", Submission.of("whole").times(2));
    cluster.advance(Duration.ofSeconds(70));
    assertThat(
            ReservationRows.seenBy(cluster.catalog(), cluster.name(), "scheduler:other/")
                .forPlacement(cluster.name()))
        .filteredOn(each -> each.free().cpu() == 0)
        .hasSize(2);
    for (Instance instance : cluster.catalog().forPlacement(cluster.name())) {
      if ("a".equals(instance.attribute("rack"))) {
        cluster.exit(cluster.instance(instance.id()).runningTasks().getFirst(), 0);
      }
    }
    assertThat(gang()).hasSize(2);
  }

  @Test
  void aPreemptedSubmissionKeepsItsTime() {
    cluster.shares().setPreemption(true);
    Instant before = cluster.now();
    cluster.submit("racks", "train", Submission.of("whole"));
    Instant after = cluster.now();
    assertThat(gang()).hasSize(1);
    cluster.jobs().submit("urgent", JobSpec.gang("whole", 4).withPrecedence(900));
    assertThat(gang()).isEmpty();
    WaitingTask again =
        new TaskQueue(cluster.name(), "racks").waiting(cluster.catalog()).getFirst();
    assertThat(again.submittedAt()).isBetween(before.minusMillis(1), after);
    assertThat(again.submission()).isEqualTo(Submission.of("whole"));
  }
}
