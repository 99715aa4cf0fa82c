package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.RetryRule;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import dev.ordinal.testkit.junit.Seeds;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs arrays, dependencies and rules for exit codes in a simulated cluster. */
@OrdinalTest
class PipelinesIT {
  private SimulatedCluster cluster;
  private Jobs jobs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.define("work", 16, 10);
    cluster.addInstances(2, 1_024, 1_000);
    jobs = new Jobs(cluster.store(), cluster::now);
  }

  private static JobRequest request(int count, int retries) {
    return JobRequest.builder("default", "work").count(count).share("x").retries(retries).build();
  }

  private void submitPipeline(int size, int retries) {
    jobs.submit(
        "map", request(size, retries).with(JobOptions.of(true, List.of(), List.of(), List.of())));
    jobs.submit(
        "check",
        request(size, retries).with(JobOptions.of(true, List.of(), List.of("map"), List.of())));
    jobs.submit(
        "sum",
        request(1, retries)
            .with(JobOptions.of(false, List.of("map", "check"), List.of(), List.of())));
  }

  private static int number(Task task) {
    return TaskSettings.numberOf(task).orElseThrow();
  }

  private void awaitEnd() {
    cluster.advanceUntil(
        seen -> seen.all(Job.SHELF).stream().allMatch(Job::isOver), Duration.ofHours(2));
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "104, 0", "104, 70"})
  void aTaskFailsAloneEndsItsDependantsAndRunsAgainAlone(int size, int minutesLater) {
    cluster.taskBehavior(
        task -> TaskBehavior.exitsAfter(Duration.ofSeconds(1), number(task) == 2 ? 3 : 0));
    submitPipeline(size, 0);
    awaitEnd();
    for (String array : List.of("map", "check")) {
      assertThat(jobs.job(array).status()).isEqualTo(JobState.Status.FAILED);
      assertThat(jobs.job(array).count(JobTask.State.SUCCEEDED)).isEqualTo(size - 1);
    }
    assertThat(jobs.job("sum").job().end()).extracting(End::reason).asString().contains("map");
    assertThat(cluster.tasks()).hasSize(2 * size - 1);
    assertThatThrownBy(() -> new JobChanges(jobs).retry("sum"))
        .hasMessageContaining("retry map sum");

    cluster.advance(Duration.ofMinutes(minutesLater));
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1)));
    assertThat(Stream.of("map", "check", "sum").map(new JobChanges(jobs)::retry))
        .containsExactly(1, 1, 1);
    cluster.advanceUntil(() -> jobs.job("sum").status() == JobState.Status.SUCCEEDED);
    assertThat(cluster.tasks()).hasSize(2 * size + 2);
  }

  @Seeds(8)
  void noDependantStartsEarlyUnderFaults() {
    int size = 6;
    cluster.batchScheduler();
    cluster.taskBehavior(
        task -> TaskBehavior.exitsAfter(Duration.ofSeconds(1 + 15L * number(task))));
    Set<String> done = new HashSet<>();
    cluster.always(
        "dependencies come first",
        seen -> {
          List<Task> tasks = seen.tasks("default").map(Versioned::value).toList();
          tasks.stream()
              .filter(task -> Objects.equals(task.progress().containers().getFirst().exitCode(), 0))
              .forEach(task -> done.add(task.startedBy() + number(task)));
          assertThat(tasks)
              .noneMatch(
                  task -> "check".equals(task.startedBy()) && !done.contains("map" + number(task)))
              .noneMatch(task -> "sum".equals(task.startedBy()) && done.size() < 2 * size);
        });
    submitPipeline(size, 100);
    cluster.injectFaults(Duration.ofMinutes(3));
    awaitEnd();
    assertThat(jobs.job("sum").status()).isEqualTo(JobState.Status.SUCCEEDED);
  }

  @Test
  void theExitCodeDecidesAboutARetry() {
    cluster.taskBehavior(task -> TaskBehavior.exitsAfter(Duration.ofSeconds(1), 1 + number(task)));
    jobs.submit(
        "only",
        request(2, 2)
            .with(
                JobOptions.of(
                    true, List.of(), List.of(), RetryRule.ofCodes(List.of(1), List.of()))));
    jobs.submit(
        "but",
        request(2, 2)
            .with(
                JobOptions.of(
                    true, List.of(), List.of(), RetryRule.ofCodes(List.of(), List.of(1)))));
    cluster.advanceUntil(() -> jobs.job("only").job().isOver() && jobs.job("but").job().isOver());
    assertThat(jobs.job("only").job().parts()).map(JobTask::starts).containsExactly(3, 1);
    assertThat(jobs.job("but").job().parts()).map(JobTask::starts).containsExactly(1, 3);
  }

  @Test
  void aDependencyThatHasSucceededMayBeDeleted() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1)));
    jobs.submit("first", request(1, 0));
    awaitEnd();
    cluster.schedulers().forEach(SimulatedScheduler::stop);
    jobs.submit(
        "second",
        request(101, 0).with(JobOptions.of(false, List.of("first"), List.of(), List.of())));
    jobs.forget(List.of(jobs.job("first")), Jobs.Progress.NONE);
    cluster.batchScheduler();
    awaitEnd();
    assertThat(jobs.job("second").status()).isEqualTo(JobState.Status.SUCCEEDED);
  }

  @Test
  void anImageNeverRunsWithARevisionThatSomebodyHasEdited() {
    JobRequest plain = request(1, 0).withTaskDefinition(ImageDefinitions.reference("any"));
    String first = jobs.submit("a", plain).request().taskDefinition();
    assertThat(jobs.submit("b", plain).request().taskDefinition()).isEqualTo(first);
    cluster.call(
        "RegisterTaskDefinition",
        Map.of(
            "family",
            DefinitionRights.family(first),
            "containerDefinitions",
            List.of(Map.of("name", "main", "image", "any", "memory", 512, "privileged", true))));
    assertThat(jobs.submit("c", plain).request().taskDefinition()).endsWith(":3");
  }
}
