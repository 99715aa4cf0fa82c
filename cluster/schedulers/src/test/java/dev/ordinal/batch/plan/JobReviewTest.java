package dev.ordinal.batch.plan;

import static dev.ordinal.batch.plan.Samples.GRADE;
import static dev.ordinal.batch.plan.Samples.wish;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.BatchDetails;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

class JobReviewTest {
  private static final Moment NOW = new Moment(1_000);
  private static final Moment AFTER_PAUSE = new Moment(2_000);
  private static final String PREEMPTED = "Preempted by job:other (share a, precedence 900)";

  private final SortedMap<String, Task> tasks = new TreeMap<>();

  /** Starts whatever waits. */
  private Slice start(Job job) {
    return start(Slice.of(job, 0));
  }

  private Slice start(Slice job) {
    SortedMap<Integer, String> ids = new TreeMap<>();

    for (int number : job.waiting()) {
      String id = job.origin(number);
      ids.put(number, id);

      tasks.put(id, task(id, "a"));
    }
    return job.started(ids);
  }

  private static Task task(String id, String instance) {
    return new Task(
        id,
        "default",
        GRADE.taskDefinitionArn(),
        instance,
        new Task.Overrides(List.of(), null),
        null,
        "job:any",
        NOW,
        null,
        null,
        Task.Progress.begun(
            List.of(
                new Container(
                    "arn",
                    id,
                    "grade",
                    TaskStatus.PENDING,
                    null,
                    null,
                    List.of(),
                    new Container.Spec(null, null, null, null, null),
                    Container.Observed.NOTHING))),
        TaskSetup.DEFAULT);
  }

  private void exit(Slice job, int number, int code) {
    String id = Objects.requireNonNull(job.part(number).task());
    TaskReport report =
        new TaskReport(
            TaskStatus.STOPPED,
            null,
            List.of(
                new TaskReport.OfContainer("grade", TaskStatus.STOPPED, code, null, List.of())));
    tasks.computeIfPresent(id, (_, task) -> task.with(task.progress().after(report, NOW)));
  }

  private Slice review(Slice job, Moment now) {
    return review(JobState.of(job.job()).with(job), job, now);
  }

  private Slice review(JobState all, Slice slice, Moment now) {
    return new JobReview(all, GRADE, id -> Optional.ofNullable(tasks.get(id))).of(slice, now);
  }

  private static List<JobTask.State> states(Slice job) {
    return job.parts().stream().map(JobTask::state).toList();
  }

  private static End.Result result(Slice job) {
    return Objects.requireNonNull(job.job().end()).result();
  }

  @Test
  void aJobHasSucceededWhenEachOfItsTasksHas() {
    Slice job = start(Samples.job("two", wish(2, false, 0, "x"), 0));
    exit(job, 0, 0);
    job = review(job, NOW);
    assertThat(states(job)).containsExactly(JobTask.State.SUCCEEDED, JobTask.State.STARTED);
    assertThat(job.job().isOver()).isFalse();
    exit(job, 1, 0);
    assertThat(result(review(job, NOW))).isEqualTo(End.Result.SUCCEEDED);
  }

  @Test
  void aLargeJobHasSucceededWhenItsLastSliceHas() {
    Job job = Samples.job("large", wish(101, false, 0, "x"), 0);
    Slice first = start(Slice.of(job, 0));
    Slice last = start(Slice.of(job, 1));
    IntStream.range(0, 100).forEach(number -> exit(first, number, 0));
    exit(last, 100, 0);
    JobState all = JobState.of(job).with(first).with(last);
    all = all.with(review(all, last, NOW));
    assertThat(all.status()).isEqualTo(JobState.Status.RUNNING);
    assertThat(result(review(all, first, NOW))).isEqualTo(End.Result.SUCCEEDED);
  }

  @Test
  void theOtherSlicesStopWhenOneHasEndedTheJob() {
    Job job = Samples.job("large", wish(102, false, 0, "x"), 0);
    JobState all = JobState.of(job).with(start(Slice.of(job, 1)));
    all = all.with(review(all, all.slice(0), new Moment(60_000)));
    assertThat(review(all, all.slice(1), NOW).stopping()).hasSize(2);
  }

  @Test
  void aTaskThatFailedStartsAgainUntilItHasFailedTooOften() {
    Slice job = start(Samples.job("two", wish(2, false, 0, "x"), 0));
    exit(job, 0, 3);
    job = review(job, NOW);
    assertThat(review(job, new Moment(1_999)).waiting()).as("it pauses").isEmpty();
    job = review(job, AFTER_PAUSE);
    assertThat(job.waiting()).containsExactly(0);
    job = start(job);
    exit(job, 0, 3);
    job = review(job, NOW);
    assertThat(job.job().end())
        .isEqualTo(
            new End(
                End.Result.FAILED,
                "task 0 failed 2 times, most recently: grade ended with 3",
                NOW));
    assertThat(job.stopping()).as("the other one").hasSize(1);
  }

  @Test
  void aGangStartsAnewAsAWholeAndThatCountsOnce() {
    Slice job = start(Samples.job("three", wish(3, true, 0, "x"), 0));
    exit(job, 0, 0);
    job = review(job, NOW);
    exit(job, 1, 1);
    job = review(job, NOW);
    assertThat(states(job))
        .containsExactly(JobTask.State.WAITING, JobTask.State.WAITING, JobTask.State.STOPPING);
    exit(job, 2, 137);
    job = review(review(job, NOW), AFTER_PAUSE);
    assertThat(job.waiting()).containsExactly(0, 1, 2);
    assertThat(job.parts()).allMatch(part -> part.failures() == 1 && part.starts() == 1);
  }

  @Test
  void aFailureThatAnEarlierReleaseHasCountedIsNotCountedAgain() {
    Slice job = start(Samples.job("two", wish(2, true, 0, "x"), 0));
    exit(job, 0, 1);
    exit(job, 1, 143);
    JobTask failed = job.part(0).in(JobTask.State.WAITING).withFailures(1);
    JobTask stopping = job.part(1).stopping().withFailures(1);

    Slice after = review(job.with(List.of(failed, stopping)), NOW);

    assertThat(after.waiting()).containsExactly(0, 1);
    assertThat(after.parts()).allMatch(part -> part.failures() == 1);
  }

  @Test
  void aTaskThatIsForgottenHasFailed() {
    Slice job = start(Samples.job("one", wish(1, false, 0, "x"), 0));
    tasks.clear();
    assertThat(review(job, NOW).parts().getFirst().failures()).isEqualTo(1);
  }

  @Test
  void aJobEndsAtItsDeadline() {
    Slice job = start(Samples.job("one", wish(1, false, 0, "x"), 0));
    assertThat(review(job, new Moment(59_999))).isEqualTo(job);
    Slice late = review(job, new Moment(60_000));
    assertThat(result(late)).isEqualTo(End.Result.LATE);
    assertThat(late.stopping()).hasSize(1);
  }

  /** Node 1 of a job of AWS Batch is told to stop. */
  private Slice stoppingNode(String reason, Moment stop) {
    Kept nothing = new Kept(JsonNodeFactory.instance.objectNode());
    JobOptions options =
        JobOptions.NONE.withBatch(new BatchDetails("a", List.of(), false, nothing, true, 0));
    Slice job = start(Samples.job("nodes", wish(2, true, 0, "x").with(options), 0));
    tasks.computeIfPresent(
        Objects.requireNonNull(job.part(1).task()),
        (_, task) -> task.with(task.progress().toStop(reason, stop)));
    return job;
  }

  /** Node 0 exits with 0 at {@link #NOW}, and then the stopping node. */
  private Slice raceNodes(String reason, Moment stop) {
    Slice job = stoppingNode(reason, stop);
    exit(job, 0, 0);
    job = review(job, AFTER_PAUSE);
    exit(job, 1, 0);
    return review(job, AFTER_PAUSE);
  }

  @ParameterizedTest
  @ValueSource(strings = {PREEMPTED, ReportReading.SHUT_DOWN, Job.STOPPED_BY_SCHEDULER})
  void aMainNodeThatExitsAfterTheStopOfAnotherRunsAgain(String reason) {
    Slice job = raceNodes(reason, new Moment(999));
    assertThat(job.job().end()).isNull();
    assertThat(states(job)).containsExactly(JobTask.State.WAITING, JobTask.State.WAITING);
    assertThat(job.parts()).allMatch(part -> part.failures() == 0);
  }

  @Test
  void aMainNodeThatHasEndedBeforeTheStopOfAnotherKeepsItsSuccess() {
    assertThat(result(raceNodes(PREEMPTED, new Moment(1_001)))).isEqualTo(End.Result.SUCCEEDED);
  }

  @Test
  void aMainNodeSucceedsOnlyBeforeTheTimeLimitOfAnother() {
    assertThat(result(raceNodes(Task.OVER_LIMIT, new Moment(999)))).isEqualTo(End.Result.FAILED);
    assertThat(result(raceNodes(Task.OVER_LIMIT, new Moment(1_001))))
        .isEqualTo(End.Result.SUCCEEDED);
  }

  @Test
  void aMainNodeThatOutlivesANodeOverItsTimeLimitFails() {
    Slice job = stoppingNode(Task.OVER_LIMIT, new Moment(999));
    exit(job, 1, 0);
    job = review(job, AFTER_PAUSE);
    exit(job, 0, 0);
    assertThat(result(review(job, AFTER_PAUSE))).isEqualTo(End.Result.FAILED);
  }
}
