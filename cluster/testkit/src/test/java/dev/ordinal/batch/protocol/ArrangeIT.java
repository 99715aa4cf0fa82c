package dev.ordinal.batch.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.JobDiagnosis;
import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy of {@code arrange} shares one instance with the shipped scheduler. */
@OrdinalTest
class ArrangeIT {
  private static final JobSpec SMALL = JobSpec.of("small", 1).withScheduler("mine");
  private static final JobSpec LARGE = JobSpec.of("large", 1).withScheduler("mine");

  private SimulatedCluster cluster;
  private SimulatedInstance machine;

  @BeforeEach
  void prepare(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.define("small", 1_024, 10);
    cluster.define("large", 2_048, 10);
    machine = cluster.addInstance(InstanceSpec.of(2_048, 100));
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(5)));
    cluster
        .jobs()
        .schedule(
            "mine",
            state ->
                JobPlan.arrange(
                    state,
                    state.jobs().stream()
                        .sorted(Comparator.comparing(job -> job.getName()))
                        .toList()));
  }

  private void submit(String name, JobSpec job, int seconds) {
    cluster.jobs().submit(name, job);
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private List<String> running() {
    return cluster.running().stream().map(task -> task.group().replace("job:", "")).toList();
  }

  private String why(String job) {
    return String.join(
        " ",
        new JobDiagnosis()
            .diagnose(
                cluster.catalog(), cluster.name(), job, new Moment(cluster.now().toEpochMilli()))
            .orElseThrow()
            .sentences());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLargeJobGetsItsRoomAgainstAllLowerOnes(boolean hasCeiling) {
    if (hasCeiling) {
      cluster.addInstance(InstanceSpec.of(4_096, 100));
      cluster.shares().setQuota("default", Amounts.NONE, Amounts.UNLIMITED.withCpu(2_048));
    }
    submit("stream", JobSpec.of("small", 50).withPrecedence(500), 2);
    submit("a", SMALL, 1);
    submit("urgent", LARGE.withPrecedence(900), 75);
    assertThat(why("urgent")).contains("could not start it", "It has reserved room");

    for (Task task : cluster.running()) {
      cluster.exit(task.id(), 0);
      cluster.advance(Duration.ofSeconds(15));
    }

    assertThat(running()).containsExactly("urgent");
    assertThat(why("a")).containsIgnoringCase("the jobs that come first");
  }

  @Test
  void aGuaranteeIsTakenBackFromOthersAndNotFromAnEarlierJob() {
    cluster.shares().setPreemption(true);
    cluster.shares().setQuota("team", Amounts.NONE.withCpu(1_024), Amounts.UNLIMITED);
    submit("borrower", JobSpec.of("small", 1).withPrecedence(500), 2);
    submit("a", SMALL.withPrecedence(400), 2);
    cluster.jobs().submit("owner", SMALL.withShare("team"));
    cluster.advance(Duration.ofSeconds(3));

    assertThat(cluster.jobs().tasks("a")).noneMatch(task -> task.progress().isToStop());
    cluster.advance(Duration.ofSeconds(30));
    assertThat(running()).contains("owner");
  }

  @Test
  void threeJobsThatEachDisplaceTheNextComeToRest() {
    cluster.shares().setPreemption(true);
    submit("high", LARGE.withPrecedence(900), 2);
    submit("middle", JobSpec.of("large", 1).withPrecedence(500), 2);
    submit("a", LARGE, 120);

    assertThat(running()).containsExactly("high");
    assertThat(cluster.tasks()).hasSizeLessThanOrEqualTo(4);
  }

  @Test
  void aJobThatCannotStopLeavesAHealthyMachineToOthersAndReturnsLater() {
    submit("stuck", LARGE, 2);
    submit("a", LARGE, 1);
    machine.freezeAgent(Duration.ofSeconds(100));
    cluster.jobs().cancel("a");
    cluster.advance(Duration.ofSeconds(40));
    cluster.addInstance(InstanceSpec.of(2_048, 100));
    submit("younger", LARGE, 45);
    assertThat(running()).contains("younger");

    cluster.advance(Duration.ofSeconds(60));
    assertThat(running()).containsExactlyInAnyOrder("stuck", "younger");
    assertThat(cluster.jobs().tasks("stuck")).hasSize(2);
  }
}
