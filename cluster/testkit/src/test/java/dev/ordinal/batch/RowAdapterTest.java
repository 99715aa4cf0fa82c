package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.SubmittedRows;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.manager.catalog.Submissions;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rows of a queue whose scheduler is one of jobs. */
@OrdinalTest(shippedSchedulers = false)
class RowAdapterTest {
  private static final Submission WORK = Submission.of("work");
  private static final TaskQueue QUEUE = new TaskQueue("default", "mine");
  private static final Policy KIT =
      Policy.ofWaiting((_, rows) -> rows.stream().map(row -> row.run(Choice.by())).toList());

  /** The job of the row {@code a}. */
  private static final String JOB = "a-b375243181f5";

  private SimulatedCluster cluster;
  private SimulatedScheduler batch;
  private List<Job> shown = List.of();

  @BeforeEach
  void prepare(SimulatedCluster simulated) {
    cluster = simulated;
    batch = cluster.batchScheduler();
    cluster.define("work", 1_024, 10);
  }

  private JobPlan startAll(SchedulerState state) {
    shown = List.copyOf(state.jobs());
    JobPlan plan = new JobPlan();
    state.jobs(Job.Phase.WAITING).forEach(plan::start);
    return plan;
  }

  private void schedule(String name) {
    cluster.jobs().schedule(name, this::startAll);
    pass(4);
  }

  private void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private void put(String path, String json) {
    Key key = Key.of(("ecs/submitted/" + path).getBytes(StandardCharsets.ISO_8859_1));
    cluster.client().commit(Transaction.blind().put(key, Value.of(json)).build()).orThrow();
  }

  private List<String> rows() {
    return Submissions.paths(cluster.catalog()).toList();
  }

  private List<String> jobs() {
    return JobRows.all(cluster.catalog(), "").map(state -> state.job().name()).toList();
  }

  private List<String> shownRows() {
    return shown.stream().map(job -> job.getName().replaceFirst("-\\w+$", "")).toList();
  }

  private String why() {
    return String.join(
        " ",
        new JobDiagnosis()
            .diagnoseQueue(cluster.catalog(), "default", "mine")
            .orElseThrow()
            .sentences());
  }

  @Test
  void everyFieldHasItsEffect() {
    cluster.addInstances(2, InstanceSpec.of(4_096, 100).withGpus(2).withAttribute("rack", "r"));
    put(
        "default/mine/a",
        """
        {"definition": "work", "count": 2, "priority": 7, "cpu": 512, "memory": 20, "gpus": "1",
         "command": ["train"], "env": {"SEED": "42"},
         "distinctInstance": true, "sameAttribute": "rack",
         "tags": {"team": "vision", "ordinal:share": "lab", "ordinal:precedence": "150",
                  "ordinal:time-limit": "1h", "ordinal:submitted-at": "2020-01-31T08:00:00Z"}}
        """);
    put("default/mine/b", "{\"definition\": \"work\", \"gpus\": \"0.5\", \"gpuModels\": [\"X\"]}");
    schedule("mine");

    assertThat(rows()).isEmpty();
    assertThat(shown.getFirst())
        .returns(2, Job::getTasks)
        .returns(7, Job::getPriority)
        .returns("rack", Job::getSameAttribute)
        .returns(3_600.0, Job::getTimeLimitSeconds)
        .returns(512, job -> job.getNeed().getCpu())
        .returns(20, job -> job.getNeed().getMemory());
    assertThat(shown.getFirst().getTagsMap())
        .containsEntry("team", "vision")
        .containsEntry("ordinal:submitted-at", "2020-01-31T08:00:00Z");
    assertThat(shown.getLast().getTagsMap()).isEmpty();
    assertThat(shown.getLast())
        .returns("mine", Job::getShare)
        .returns(200, Job::getPrecedence)
        .returns(500, job -> job.getNeed().getGpuMilli())
        .returns("X", job -> job.getNeed().getGpuModels(0));
    List<Task> tasks = cluster.jobs().tasks(JOB);
    assertThat(tasks).extracting(Task::instanceId).hasSize(2).doesNotHaveDuplicates();
    for (Task task : tasks) {
      assertThat(task.entitlement()).isEqualTo(new Entitlement(150, 0, "lab", "mine"));
      assertThat(task.gpuIds()).hasSize(1);
      assertThat(task.overrides().toString()).contains("train", "SEED", "ORDINAL_TASKS");
      assertThat(
              cluster.call("ListTagsForResource", Map.of("resourceArn", task.taskArn())).toString())
          .contains("vision");
    }
  }

  @Test
  void aRowIsSuspendedLikeAnyJobAndItsNameRunsOnce() {
    cluster.addInstances(1, 1_024, 100);
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(5)));
    cluster
        .jobs()
        .schedule(
            "mine",
            state -> {
              JobPlan plan = startAll(state);
              state.jobs(Job.Phase.RUNNING).stream()
                  .filter(job -> job.getStarts() == 1)
                  .forEach(plan::suspend);
              return plan;
            });
    cluster.submit("mine", "a", WORK);
    cluster.advanceUntil(() -> !jobs().isEmpty());
    cluster.store().update(draft -> QUEUE.withdraw(draft, "a"));
    cluster.advanceUntil(
        () -> cluster.jobs().progress(JOB).status() == JobProgress.Status.SUCCEEDED);
    Jobs stored = new Jobs(cluster.store(), cluster::now);
    stored.archive(List.of(stored.job(JOB)));

    cluster.submit("mine", "a", WORK);
    pass(2);

    assertThat(cluster.tasks()).hasSize(2);
    assertThat(why()).contains("Row a stays", "there is a job " + JOB);
  }

  @Test
  void anyNameGetsItsOwnJobAndOtherQueuesStay() {
    cluster.jobs().submit("a", JobSpec.of("work", 1));
    List.of("a", "", "a.b", "a b", "größe", "x".repeat(299), "x".repeat(300))
        .forEach(name -> cluster.submit("mine", name, WORK));
    cluster.submit("theirs", "a", WORK);
    List<String> others =
        List.of(
            "default/absent/a", "default/jobs/a", "default/mine/in/folder", "other/mine/a", "x");
    others.forEach(path -> put(path, "{\"definition\": \"work\"}"));

    schedule("mine");
    schedule("theirs");

    assertThat(jobs()).hasSize(9);
    assertThat(rows()).isEqualTo(others);
  }

  @Test
  void aRowThatCannotBeAJobStaysAndSaysWhy() {
    schedule("mine");
    put("default/mine/typo", "{\"definition\": \"work\", \"cpus\": 1}");
    put("default/mine/ÿ", "{\"definition\": \"work\"}");
    cluster.submit("mine", "early", Submission.of("later"));
    cluster.submit("mine", "rank", WORK.with(TaskSpec.NONE.withEnvironment("ORDINAL_TASK", "1")));
    cluster.submit("mine", "tag", WORK.with(TaskSpec.NONE.withTag("ordinal:odd", "1")));
    cluster.submit("mine", "away", WORK.with(TaskSpec.NONE.withTag("ordinal:scheduler", "jobs")));
    cluster.submit("mine", "a", WORK);
    pass(2);
    assertThat(why())
        .contains("no field 'cpus'", "no task definition later", "ORDINAL_TASK", "ordinal:odd")
        .contains("ordinal:scheduler", "not UTF-8", "1 waiting job");

    cluster.define("later", 1, 10);
    pass(11);

    assertThat(shownRows()).containsExactly("a", "early");
    assertThat(rows()).hasSize(5);
  }

  @Test
  void aKitSchedulerOfTheSameNameKeepsTheRowsAndHandsOnThoseThatItHasRequeued() {
    String lost = cluster.addInstance(InstanceSpec.of(2_048, 100)).id();
    SimulatedScheduler kit = cluster.schedule("mine", KIT);
    schedule("mine");
    cluster.submit("mine", "a", WORK);
    cluster.submit("mine", "done", WORK);
    cluster.submit("mine", "large", WORK.times(3));
    pass(2);
    cluster.exit(new Scheduler.Identity("mine", cluster.realm(), "default").taskId("done", 0), 0);
    pass(1);
    cluster.call("DeregisterContainerInstance", Map.of("containerInstance", lost, "force", true));
    cluster.submit("mine", "done", WORK);
    pass(4);
    assertThat(jobs()).isEmpty();

    kit.stop();
    pass(11);

    assertThat(shownRows()).containsExactly("a", "large");
    assertThat(why()).contains("Row done stays", "has run already");
    assertThat(SubmittedRows.awaitedTasks(cluster.catalog(), "default", "mine")).isEmpty();
  }

  @Test
  void aLateMirrorNeitherRevivesAWithdrawnRowNorLosesAReplacement() {
    schedule("mine");
    batch.freeze(Duration.ofSeconds(1));
    cluster.submit("mine", "gone", WORK);
    cluster.submit("mine", "a", WORK);
    assertThat(why()).contains("Row gone is the next");
    batch.delayMirror(Duration.ofSeconds(3));
    cluster.store().update(draft -> QUEUE.withdraw(draft, "gone"));
    cluster.submit("mine", "a", WORK.withPriority(5));

    pass(8);

    assertThat(jobs()).containsExactly(JOB);
    assertThat(shown.getFirst().getPriority()).isEqualTo(5);
  }

  @Test
  void aLongQueueKeepsItsOrder() {
    List<String> names = new ArrayList<>();
    for (int number = 1_010; number > 0; number--) {
      names.add("r" + number);
      cluster
          .store()
          .update(draft -> QUEUE.put(draft, names.getLast(), WORK.withPriority(names.size() % 2)));
    }

    schedule("mine");

    assertThat(shownRows()).isEqualTo(names);
  }

  @Test
  void twoCopiesConvertEachRowOnceDespiteCrashesAndLostAnswers() {
    cluster.addInstances(1, 100_000, 1_000);
    List<SimulatedScheduler> copies = List.of(batch, cluster.batchScheduler());
    schedule("mine");
    cluster.always(
        "no row is also a job",
        seen ->
            assertThat(QUEUE.waiting(seen))
                .noneMatch(row -> JobRows.head(seen, RowTranslation.name(row)).isPresent()));
    for (int round = 0; round < 8; round++) {
      SimulatedScheduler copy = copies.get(round % 2);
      copies.forEach(SimulatedScheduler::loseNextAnswer);
      copy.expireLeases();
      cluster.submit("mine", "r" + round, WORK);
      cluster.advance(Duration.ofMillis(3L * round));
      if (round > 3) {
        copy.crash();
        copy.restart();
      }
      cluster.advanceUntil(() -> rows().isEmpty());
    }
    pass(2);

    assertThat(cluster.tasks()).extracting(Task::group).hasSize(8).doesNotHaveDuplicates();
  }

  @Test
  void aPauseOfEitherSchedulerHoldsTheRows() {
    schedule("mine");
    for (String paused : List.of("mine", "jobs")) {
      cluster.shares().pause(paused);
      cluster.submit("mine", "for-" + paused, WORK);
      pass(3);
      assertThat(rows()).hasSize(1);
      assertThat(why()).contains("All rows stay", "paused");

      cluster.shares().resume(paused);
      pass(11);
      assertThat(rows()).isEmpty();
    }
  }

  @Test
  void theRowsOfAnAbsentSchedulerAreCounted() {
    cluster.schedule("kit", KIT);
    put("no-cluster/mine/a", "{\"definition\": \"work\"}");
    List.of("kit", "mine").forEach(name -> cluster.submit(name, "a", WORK));
    pass(2);

    assertThat(new JobDiagnosis().withoutScheduler(cluster.catalog()))
        .isEqualTo(Map.of(new Touched.Name("default", "mine"), 1L));
    assertThat(why()).contains("No scheduler named mine", "has 1 row");
    put("other/kit/a", "{\"definition\": \"work\"}");
    assertThat(
            new JobDiagnosis()
                .diagnoseQueue(cluster.catalog(), "other", "kit")
                .orElseThrow()
                .sentences())
        .anyMatch(each -> each.contains("No scheduler named kit"));
  }

  @Test
  void aFieldOfTheWrongTypeIsExplainedInTheTermsOfJson() {
    schedule("mine");
    put("default/mine/a", "{\"definition\": \"work\", \"memory\": \"128m\"}");
    put("default/mine/b", "{\"definition\": \"work\", \"command\": \"echo hi\"}");
    put("default/mine/c", "{\"definition\": \"work\", \"tags\": [\"a=b\"]}");
    pass(1);

    assertThat(why())
        .contains("'memory': it must be a number", "'command': it must be a list")
        .contains("'tags': it must be an object");
  }
}
