package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Jobs that are large for a transaction or for their cluster. Two instances take two tasks each.
 */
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
        new JobRequest("default", "huge", List.of("語".repeat(7_900)), 1, false, 0, "x", 0, 0);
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
    jobs.submit(name, new JobRequest("default", definition, List.of(), count, true, 0, "x", 0, 0));
  }

  private String why(String job) {
    return Lines.of(Forecast.of(cluster.catalog(), "default", jobs.now()).turn(job).orElseThrow());
  }

  private List<JobState> all() {
    return JobRows.all(cluster.catalog(), "").toList();
  }
}
