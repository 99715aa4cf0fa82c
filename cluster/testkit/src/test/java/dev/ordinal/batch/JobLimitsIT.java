package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Jobs that are large for a transaction or for their cluster. Two instances take two tasks each.
 */
@Tag("cluster")
class JobLimitsIT {
  private final SimulatedCluster cluster = SimulatedCluster.start();
  private final Jobs jobs = new Jobs(cluster.store(), cluster::now);

  @BeforeEach
  void prepare() {
    cluster.addInstances(2, 1_024, 1_024);
    cluster.define("half", 512, 8);
    cluster.define("huge", 2_048, 8);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void jobsWithLongRowsAreSubmittedCancelledAndDeleted() {
    // Each character has three bytes, so 200 such rows exceed a transaction.
    JobRequest wish =
        JobRequest.builder("default", "huge")
            .command(List.of("語".repeat(7_900)))
            .share("x")
            .build();
    SequencedMap<String, JobRequest> file = new LinkedHashMap<>();
    IntStream.range(0, 200).forEach(number -> file.put("job-" + number, wish));

    jobs.submitAll(jobs.prepare(file), Jobs.Progress.NONE);
    jobs.cancelAll(all(), Jobs.Progress.NONE);
    assertThat(all()).hasSize(200).allMatch(each -> each.job().isOver());
    jobs.forget(all(), Jobs.Progress.NONE);
    assertThat(all()).isEmpty();
  }

  @Test
  void aJobThatCanNeverFitSaysSoUntilAnInstanceSuitsIt() {
    cluster.call("RunTask", Map.of("taskDefinition", "half", "count", 4));
    submitGang("waits", "half", 4);
    submitGang("wide", "half", 5);
    submitGang("large", "huge", 1);
    cluster.settle();

    assertThat(why("waits")).startsWith("There is room for 0 of 4");
    assertThat(why("wide")).startsWith("It does not fit this cluster").contains("room for 4 of 5");
    assertThat(why("large"))
        .startsWith("It does not fit this cluster")
        .contains("needs 2048 units, and at most 1024");

    cluster.addInstances(1, 512, 1_024);
    cluster.settle();
    assertThat(why("wide")).startsWith("There is room for");
  }

  @Test
  void aJobWhoseStartExceedsATransactionFailsAndTheNextOneRuns() {
    cluster.addInstances(60, 16, 16);
    List<?> ports =
        IntStream.range(9_000, 9_090)
            .mapToObj(port -> Map.of("containerPort", port, "hostPort", port))
            .toList();
    Map<String, ?> container =
        Map.of("name", "c", "image", "x", "memory", 8, "portMappings", ports);
    cluster.call(
        "RegisterTaskDefinition",
        Map.of("family", "ports", "containerDefinitions", List.of(container)));
    submitGang("first", "ports", 60);
    submitGang("next", "half", 1);
    cluster.settle();

    assertThat(jobs.job("first").job().end())
        .asString()
        .contains("FAILED", "too large for one transaction");
    assertThat(cluster.running()).hasSize(1);
  }

  @Test
  void oneJobIsNamedInTheSingular() {
    assertThat(Lines.summary(List.of(JobState.Status.RUNNING))).isEqualTo("1 job: 1 RUNNING");
  }

  private void submitGang(String name, String definition, int count) {
    jobs.submit(
        name, JobRequest.builder("default", definition).count(count).gang(true).share("x").build());
  }

  private String why(String job) {
    return Lines.of(Forecast.of(cluster.catalog(), "default", jobs.now()).turn(job).orElseThrow());
  }

  private List<JobState> all() {
    return JobRows.all(cluster.catalog(), "").toList();
  }

  @Test
  void endedJobsLeaveMemoryAndKeepTheirNamesAndCounts() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(5)));
    JobRequest large = JobRequest.builder("default", "half").count(10_000).share("x").build();
    jobs.submit("large", large);
    cluster.advanceUntil(() -> jobs.job("large").count(JobTask.State.SUCCEEDED) == 4);
    Jobs direct = new Jobs(new DirectStore(cluster.client()), cluster::now);
    direct.cancel("large");
    SequencedMap<String, JobRequest> file = new LinkedHashMap<>();
    IntStream.range(0, 1_100)
        .forEach(number ->
            file.put(
                "job-" + number,
                JobRequest.builder("default", "huge").share("x").deadlineSeconds(1).build()));
    direct.submitAll(direct.prepare(file), Jobs.Progress.NONE);
    cluster.advance(Duration.ofMinutes(1));

    assertThat(all()).hasSize(1_000);
    assertThat(cluster.catalog().all(Slice.SHELF)).isEmpty();
    assertThat(direct.job("large").count(JobTask.State.SUCCEEDED)).isEqualTo(4);
    assertThat(direct.prepare(file)).isEmpty();
    assertThatThrownBy(() -> direct.submit("large", large)).hasMessageContaining("already");
    assertThat(new JobFilter().select(direct.store().current(), "default")).hasSize(1_101);
    assertThat(summary()).isEqualTo("1101 jobs: 1 CANCELLED, 1100 LATE");

    assertThat(summary("--share=x", "--state=CANCELLED")).isEqualTo("1 job: 1 CANCELLED");
    assertThat(summary("--share=y")).isEqualTo(Lines.summary(List.of()));

    direct.forget(List.of(direct.job("large")), Jobs.Progress.NONE);
    submitGang("large", "huge", 1);
    assertThat(summary()).isEqualTo("1101 jobs: 1 WAITING, 1100 LATE");
    cluster.advance(Duration.ofDays(2));
    assertThat(summary()).isEqualTo("1 job: 1 WAITING");
    assertThat(cluster.catalog().view().scan(Keys.ARCHIVE_SIZE.under("jobs"))).isEmpty();
  }

  private String summary(String... options) {
    return Lines.summary(
        CommandLine.populateCommand(new JobFilter(), options).count(cluster.catalog(), "default"));
  }
}
