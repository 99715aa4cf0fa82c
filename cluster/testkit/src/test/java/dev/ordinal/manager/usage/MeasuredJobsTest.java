package dev.ordinal.manager.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tasks ask for a core and 100 MiB. Those of the job {@code known} use a quarter and 30 MiB. */
@OrdinalTest
class MeasuredJobsTest {
  @BeforeEach
  void prepare(SimulatedCluster cluster) {
    cluster.addInstances(1, 2_048, 200);
    cluster.define("work", 1_024, 100);
    TaskBehavior plain = TaskBehavior.exitsAfter(Duration.ofSeconds(36));
    cluster.taskBehavior(
        task -> task.group().equals("job:known") ? plain.uses(() -> 256, () -> 30) : plain);
    cluster.jobs().submit("unknown", JobSpec.of("work", 1).withShare("blind"));
  }

  @Test
  void theCommitOfTheEndHasTheTotalsAndTheyOutliveTheArchiving(SimulatedCluster cluster) {
    cluster.always(
        "totals come with the end",
        seen ->
            assertThat(seen.tasks("default", "job:known"))
                .allMatch(
                    task -> task.progress().isStopped() == TaskTotals.find(task).isPresent()));
    cluster.jobs().submit("known", JobSpec.of("work", 1));
    cluster.advance(Duration.ofSeconds(40));
    new TaskRemoval(new DirectStore(cluster.client()))
        .archive(EndedTask.in(cluster.catalog(), "default").toList());

    assertThat(TaskSelection.sizeAdvice(cluster.catalog(), "default", "known"))
        .contains(
            "The peak of 1 measured task was 256 of 1024 CPU units and 30 of 100 MiB."
                + " --cpu 282 --memory 33 would have been enough.");
    assertThat(TaskSelection.sizeAdvice(cluster.catalog(), "default", "unknown")).isEmpty();
    JsonNode shares = cluster.call(UsageReport.OPERATION, Map.of("days", 1)).path("shares");
    assertThat(shares.requiredAt("/0/measured")).isEmpty();
    assertThat(shares.at("/1/measured").propertyNames()).containsExactly("cpu", "memory");
    assertThat(shares.at("/1/measured/cpu/used").asDouble()).isEqualTo(0.0025);
    assertThat(shares.at("/1/measured/cpu/asked").asDouble()).isBetween(0.01, 0.0101);
  }

  @Test
  void theAdviceSaysWhenALimitMayHaveHiddenTheNeed(SimulatedCluster cluster) {
    cluster.jobs().submit("known", JobSpec.of(cluster.define("tight", 256, 100), 1));
    cluster.advance(Duration.ofSeconds(40));
    assertThat(TaskSelection.sizeAdvice(cluster.catalog(), "default", "known").orElseThrow())
        .contains("--cpu 256 ", "used all its CPU");
  }

  @Test
  void aSchedulerSeesTheUseOfItsJobsAndOfTheInstances(SimulatedCluster cluster) {
    List<String> seen = new ArrayList<>();
    cluster
        .jobs()
        .schedule(
            "mine",
            state -> {
              JobPlan plan = new JobPlan();
              state.jobs(Job.Phase.WAITING).forEach(plan::start);
              state
                  .jobs()
                  .forEach(
                      job -> state.use(job).ifPresent(use -> seen.add("job " + use.getMemory())));
              state
                  .instances()
                  .values()
                  .forEach(each ->
                      seen.add(
                          state
                              .use(each)
                              .map(use -> use.getCpu() + " without " + use.getUnmeasured())
                              .orElse("unknown")));
              return plan;
            });
    cluster.jobs().submit("known", JobSpec.of("work", 1).withScheduler("mine"));

    cluster.advance(Duration.ofSeconds(60));

    assertThat(seen).startsWith("unknown").contains("job 30", "256 without 1").endsWith("unknown");
  }
}
