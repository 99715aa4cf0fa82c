package dev.ordinal.manager.attempt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.kit.Wish;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobProgress.Status;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedJobs;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Work that a person or a limit stops. The one instance takes one task, which exits with 0 then.
 */
@OrdinalTest
class StoppedWorkTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private SimulatedCluster cluster;
  private SimulatedJobs jobs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    jobs = cluster.jobs();
    cluster.define("work", 1_024, 10);
    cluster.addInstances(1, 1_024, 1_000);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0));
  }

  private static Map<String, ?> tagged(String key, String value) {
    return Map.of("taskDefinition", "work", "tags", List.of(Map.of("key", key, "value", value)));
  }

  @Test
  void aStopByAPersonUsesUpARetryAndIsNoSuccess() {
    jobs.submit("train", JobSpec.of("work", 1).withRetries(1));
    for (int attempt = 0; attempt < 2; attempt++) {
      cluster.settle();
      cluster.call("StopTask", Map.of("task", cluster.running().getFirst().id()));
    }
    cluster.settle();

    assertThat(jobs.progress("train")).isEqualTo(new JobProgress(Status.FAILED, 1, 0, 0, 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {Task.CUT_OFF, Task.OVER_LIMIT, Task.DEREGISTERED})
  void aPersonCannotGiveTheReasonOfAnotherCause(String reason) {
    assertThatThrownBy(() -> cluster.call("StopTask", Map.of("task", "any", "reason", reason)))
        .hasMessageContaining("Choose another");
  }

  @Test
  void aTimeLimitHoldsForEachAttemptOfAJob() {
    jobs.submit("train", JobSpec.of("work", 1).withRetries(1).withTimeLimit(LIMIT));

    cluster.advanceUntil(() -> jobs.progress("train").status() == Status.FAILED);

    assertThat(jobs.tasks("train")).hasSize(2).allSatisfy(this::assertStoppedAtLimit);
  }

  @Test
  void aTaskThatEndsInTimeWhileItsAgentIsAwaySucceeds() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(100)));
    jobs.submit("train", JobSpec.of("work", 1).withTimeLimit(Duration.ofMinutes(2)));
    cluster.advance(Duration.ofSeconds(5));
    cluster.instances().getFirst().disconnect(Duration.ofMinutes(3));

    cluster.advance(Duration.ofMinutes(4));

    assertThat(jobs.progress("train").status()).isEqualTo(Status.SUCCEEDED);
  }

  @Test
  void aTimeLimitCountsNeitherTheWaitNorThePull() {
    cluster.taskBehavior(
        _ -> TaskBehavior.exitsAfter(Duration.ofSeconds(25)).startsIn(Duration.ofSeconds(40)));
    jobs.submit("both", JobSpec.of("work", 2).withTimeLimit(LIMIT));

    cluster.advance(Duration.ofMinutes(3));

    assertThat(jobs.progress("both").status()).isEqualTo(Status.SUCCEEDED);
  }

  @Test
  void aWishHasATimeLimitToo() {
    cluster.schedule(
        "mine",
        _ ->
            List.of(
                Wish.run("a", "work", Choice.by(new Strategy.FirstFit())).withTimeLimit(LIMIT)));

    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.tasks()).singleElement().satisfies(this::assertStoppedAtLimit);
  }

  @ParameterizedTest
  @ValueSource(strings = {"30", "30s", "30 Seconds"})
  void aTagLimitsRunTaskEvenAcrossTheRestartOfItsManager(String time) {
    cluster.call("RunTask", tagged("ordinal:time-limit", time));
    cluster.settle();
    cluster.managers().getFirst().restart();

    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.tasks()).singleElement().satisfies(this::assertStoppedAtLimit);
  }

  @Test
  void aLimitThatWouldHaveNoEffectIsRefused() {
    assertThatThrownBy(() -> cluster.call("RunTask", tagged("ordinal:time-limit", "soon")))
        .hasMessageContaining("'soon' is no duration");
    assertThatThrownBy(() -> cluster.call("RunTask", tagged("ordinal:time-limit", "0")))
        .hasMessageContaining("not 0 s");
    assertThatThrownBy(() -> cluster.call("RunTask", tagged("ordinal:lost-after", "5s")))
        .hasMessageContaining("between 60 s");
    assertThatThrownBy(() -> cluster.call("RunTask", tagged("ordinal:timeout", "5s")))
        .hasMessageContaining("ordinal:time-limit");
    List<?> tags = List.of(Map.of("key", "ordinal:time-limit", "value", "1h"));
    String task =
        cluster.call("RunTask", Map.of("taskDefinition", "work")).at("/tasks/0/taskArn").asString();
    assertThatThrownBy(() -> cluster.call("TagResource", Map.of("resourceArn", task, "tags", tags)))
        .hasMessageContaining("cannot be changed on a task");
    assertThatThrownBy(() ->
            cluster.call(
                "CreateService",
                Map.of(
                    "serviceName",
                    "web",
                    "taskDefinition",
                    "work",
                    "desiredCount",
                    1,
                    "tags",
                    tags)))
        .hasMessageContaining("cannot be changed on a service");
  }

  private void assertStoppedAtLimit(Task task) {
    assertThat(AttemptEnd.of(task))
        .isEqualTo(
            new AttemptEnd(
                EndCause.LIMIT, false, false, "Task exceeded its limit of 30 s of run time"));
    Moment started = Objects.requireNonNull(task.progress().startedAt());
    assertThat(Duration.ofMillis(task.stoppedMillis() - started.millis()))
        .isBetween(LIMIT, LIMIT.plusSeconds(3));
  }
}
