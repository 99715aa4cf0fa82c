package dev.ordinal.manager.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Submission;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program ends by itself, and the store hears of a stop first. */
@OrdinalTest
class LateStopIT {
  private static final String PREEMPTED = "Preempted by job:other (share a, precedence 900)";

  private SimulatedCluster cluster;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.define("work", 1_024, 10);
    cluster.addInstances(2, 1_024, 1_000);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0));
  }

  /** Returns the task, once its agent has reported it. */
  private Task race(int code, String reason, boolean restartsAgent) {
    cluster.settle();
    Task task = cluster.running().getFirst();
    SimulatedInstance machine = cluster.instance(task.instanceId());
    if (restartsAgent) {
      machine.crashAgent();
    } else {
      machine.freezeAgent(Duration.ofSeconds(3));
    }
    cluster.exit(task.id(), code);
    cluster.store().update(draft -> draft.stop(cluster.name(), task.id(), reason));
    if (restartsAgent) {
      machine.restartAgent();
    }
    cluster.advance(Duration.ofSeconds(10));
    return cluster.catalog().task(cluster.name(), task.id()).orElseThrow().value();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {PREEMPTED, Task.OVER_LIMIT, Task.STOPPED_BY_USER, ReportReading.SHUT_DOWN})
  void itKeepsItsResult(String reason) {
    for (int run = 0; run < 4; run++) {
      String job = "job" + run;
      cluster.jobs().submit(job, JobSpec.of("work", 1));
      assertThat(race(run % 2, reason, run >= 2).progress().hasEndedByItself()).isTrue();
      assertThat(cluster.jobs().tasks(job)).hasSize(1);
      assertThat(cluster.jobs().progress(job).status())
          .isEqualTo(run % 2 == 0 ? JobProgress.Status.SUCCEEDED : JobProgress.Status.FAILED);
    }
  }

  @Test
  void aGangThatWasStoppedForItUsesUpNoRetry() {
    cluster.jobs().submit("gang", JobSpec.gang("work", 2));
    assertThat(AttemptEnd.of(race(0, PREEMPTED, false)).isSuccess()).isTrue();
    assertThat(cluster.jobs().progress("gang"))
        .isEqualTo(new JobProgress(JobProgress.Status.RUNNING, 0, 2, 0, 0));
  }

  @Test
  void aSubmissionThatWasStoppedForItRunsAgain() {
    cluster.schedule(
        "mine",
        Policy.ofWaiting((_, waiting) ->
            waiting.stream().map(each -> each.run(Choice.by(new Strategy.FirstFit()))).toList()));
    cluster.submit("mine", "pair", Submission.of("work").times(2));
    assertThat(AttemptEnd.of(race(0, PREEMPTED, false)).isSuccess()).isTrue();
    assertThat(cluster.running()).hasSize(2);
  }

  @Test
  void theReportOfAnOlderAgentLeavesTheStopInForce() {
    cluster.jobs().submit("job", JobSpec.of("work", 1));
    cluster.settle();
    Task task = cluster.running().getFirst();
    TaskReport report =
        new TaskReport(
            TaskStatus.STOPPED,
            null,
            List.of(
                new TaskReport.OfContainer(
                    task.progress().containers().getFirst().name(),
                    TaskStatus.STOPPED,
                    0,
                    null,
                    List.of())));
    Task.Progress end =
        new ReportReading(cluster.catalog().definition(task.taskDefinitionArn()).orElseThrow())
            .after(task.with(task.progress().toStop(PREEMPTED)), report, task.createdAt());
    assertThat(AttemptEnd.of(task.with(end)).cause()).isEqualTo(EndCause.PREEMPTION);
  }
}
