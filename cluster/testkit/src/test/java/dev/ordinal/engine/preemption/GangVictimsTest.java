package dev.ordinal.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedJobs;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@OrdinalTest
class GangVictimsTest {
  @Test
  void aGangWaitsForItsVictimsThoughOtherRoomBecomesFreeBesideThem(SimulatedCluster cluster) {
    SimulatedJobs jobs = cluster.jobs();
    cluster.define("work", 256, 10);
    cluster.addInstances(1, 1_024, 1_000);
    cluster.shares().setPreemption(true);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(20)));
    jobs.submit("low", JobSpec.of("work", 2));
    jobs.submit("high", JobSpec.of("work", 2).withPriority(9));
    cluster.settle();
    jobs.submit("gang", JobSpec.gang("work", 2).withPriority(5));
    cluster.settle();

    jobs.tasks("high").forEach(task -> cluster.exit(task.id(), 0));
    cluster.settle();
    assertThat(jobs.tasks("gang")).isEmpty();

    cluster.advance(Duration.ofSeconds(20));
    assertThat(jobs.progress("gang").started()).isEqualTo(2);
  }
}
