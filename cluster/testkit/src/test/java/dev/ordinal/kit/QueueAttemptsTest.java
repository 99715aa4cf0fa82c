package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A submission stays with its scheduler until its outcome. Each instance takes one task. */
@OrdinalTest
class QueueAttemptsTest {
  private static final Policy IN_ORDER =
      Policy.ofWaiting((_, waiting) ->
          waiting.stream().map(task -> task.run(Choice.by(new Strategy.FirstFit()))).toList());

  private SimulatedCluster cluster;
  private SimulatedScheduler scheduler;
  private TaskQueue queue;
  private Scheduler.Identity self;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.define("work", 1_024, 10);
    cluster.addInstances(2, 1_024, 1_000);
    cluster.shares().setPreemption(true);
    scheduler = cluster.schedule("mine", IN_ORDER);
    queue = new TaskQueue(cluster.name(), "mine");
    self = new Scheduler.Identity("mine", cluster.realm(), cluster.name());
  }

  private void submit(String name, int count) {
    cluster.submit("mine", name, Submission.of("work").times(count));
    cluster.settle();
  }

  private void preempt(int count) {
    cluster.jobs().submit("urgent", JobSpec.gang("work", count).withPrecedence(500));
    cluster.settle();
  }

  private List<String> waiting() {
    return queue.waiting(cluster.catalog()).stream().map(WaitingTask::name).toList();
  }

  private void assertNothingIsLeft() {
    cluster.settle();
    assertThat(waiting()).isEmpty();
    assertThat(cluster.catalog().all(queue.attempts())).isEmpty();
  }

  @Test
  void aPreemptedSubmissionReturnsToItsPlaceAndRunsToItsEnd() {
    submit("z-first", 2);
    submit("a-second", 2);

    preempt(1);
    assertThat(waiting()).containsExactly("z-first", "a-second");
    assertThat(cluster.running()).as("the other task of the two has stopped too").hasSize(1);

    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1)));
    cluster.jobs().cancel("urgent");
    assertNothingIsLeft();
    assertThat(cluster.tasks().stream().filter(task -> AttemptEnd.of(task).isSuccess()))
        .extracting(Task::id)
        .contains(self.taskId("z-first", 0, 1), self.taskId("z-first", 1, 1))
        .hasSize(4);
  }

  @Test
  void aSubmissionOutlivesItsMachineAndItsScheduler() {
    cluster.limits().setLostAfter(Duration.ofMinutes(1));
    submit("report", 1);
    scheduler.crash();
    cluster.instance(cluster.running().getFirst().instanceId()).powerOff();
    cluster.advance(Duration.ofMinutes(3));

    scheduler.restart();
    cluster.settle();

    assertThat(cluster.running()).extracting(Task::id).containsExactly(self.taskId("report", 0, 1));
  }

  @Test
  void aSubmissionOutlivesFailedStartsOfMachines() {
    cluster.instances().forEach(each -> each.failStarts(Duration.ofSeconds(2)));
    cluster.submit("mine", "report", Submission.of("work"));

    cluster.advance(Duration.ofSeconds(20));

    assertThat(cluster.running()).hasSize(1);
    assertThat(cluster.tasks()).hasSizeBetween(2, 4);
  }

  @Test
  void aFailureAndAStopByAPersonAreFinal() {
    submit("fails", 1);
    submit("stopped", 1);

    cluster.exit(self.taskId("fails", 0), 1);
    cluster.call("StopTask", Map.of("task", self.taskId("stopped", 0)));

    assertNothingIsLeft();
    assertThat(cluster.tasks()).hasSize(2);
  }

  @Test
  void aSubmissionThatAPersonStopsOnADeadMachineDoesNotReturn() {
    cluster.limits().setLostAfter(Duration.ofMinutes(1));
    submit("pair", 2);
    cluster.instances().getFirst().powerOff();

    cluster.running().forEach(task -> cluster.call("StopTask", Map.of("task", task.id())));
    cluster.advance(Duration.ofMinutes(3));

    assertNothingIsLeft();
  }

  @Test
  void aSubmissionThatPausesCanBeWithdrawnByDeletingItsRow() {
    cluster.instances().forEach(each -> each.failStarts(Duration.ofSeconds(1)));
    cluster.submit("mine", "report", Submission.of("work"));
    cluster.advance(Duration.ofMillis(500));

    cluster.store().update(draft -> draft.delete(queue.shelf(), "report"));

    assertNothingIsLeft();
    assertThat(cluster.running()).isEmpty();
  }

  @Test
  void aSubmissionThatHasReturnedCanBeWithdrawnByDeletingItsRow() {
    submit("report", 1);
    preempt(2);

    cluster.store().update(draft -> draft.delete(queue.shelf(), "report"));
    cluster.jobs().cancel("urgent");

    assertNothingIsLeft();
    assertThat(cluster.running()).isEmpty();
  }
}
