package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.history.ArchiveLimit;
import dev.ordinal.manager.history.Archiver;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs of {@code ordinal batch}, and the metrics of jobs, on a real store. */
class BatchCommandsIT {
  @TempDir private Path folder;

  private TestManager manager;
  private OrdinalClient client;
  private ClusterStore store;
  private Jobs jobs;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder);
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'grade', 'containerDefinitions': [
          {'name': 'grade', 'image': 'any', 'cpu': 512, 'memory': 10}]}
        """);
    client = OrdinalClient.connect(manager.storeAddresses());
    store = new ClusterStore(client);
    jobs = new Jobs(store, InstantSource.system());
  }

  private SimulatedFleet agents(ContainerLifetime life) {
    SimulatedFleet fleet =
        new SimulatedFleet(
            "default", List.of(URI.create("http://127.0.0.1:" + manager.port())), life);
    fleet.add("t2.micro", "us-east-1a");
    fleet.add("t2.micro", "us-east-1b");
    await()
        .until(() ->
            store.current().instanceStates("default").stream()
                    .filter(each -> each.agentConnected())
                    .count()
                == 2);
    return fleet;
  }

  @AfterEach
  void stop() {
    store.close();
    client.close();
    manager.close();
  }

  private static List<Task> tasks(Catalog seen) {
    return seen.tasks("default")
        .map(Versioned::value)
        .sorted(Comparator.comparingLong(task -> task.createdAt().millis()))
        .toList();
  }

  private static JobRequest tiny(int count) {
    TaskSettings settings =
        new TaskSettings(8, 4, null, null, "least-fragmented", new TreeMap<>(Map.of("SEED", "7")));
    return JobRequest.builder("default", "grade")
        .count(count)
        .share("x")
        .settings(settings)
        .build();
  }

  private int command(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--addresses=" + String.join(",", manager.storeAddresses()));
    return BatchMain.commandLine().execute(all.toArray(String[]::new));
  }

  @Test
  void eachTaskOfALargeJobRunsOnceWithTheSettingsOfTheJob() {
    jobs.submit("large", tiny(310));
    try (SimulatedFleet _ = agents(ContainerLifetime.lasting(Duration.ofMillis(50)));
        BatchScheduler _ = BatchScheduler.start(manager.storeAddresses(), manager.realm())) {
      assertThat(command("wait", "large", "--timeout=2m")).isZero();
    }
    List<Task> tasks = tasks(store.current());
    assertThat(tasks)
        .extracting(task -> TaskSettings.numberOf(task).orElseThrow())
        .hasSize(310)
        .doesNotHaveDuplicates();
    assertThat(tasks).allMatch(task -> "8".equals(task.cpu()) && "4".equals(task.memory()));
    assertThat(tasks.getFirst().overrides().containerOverrides().getFirst().environment())
        .contains(new ContainerDefinition.KeyValuePair("SEED", "7"));
    assertThat(command("clean")).isZero();
    assertThat(store.current().all(Job.SHELF)).isEmpty();
    assertThat(store.current().all(Slice.SHELF)).isEmpty();
  }

  @Test
  void cancellingStopsEverySliceBeforeItReturns() {
    jobs.submit("large", tiny(JobRequest.COUNT_MAX));
    try (SimulatedFleet _ = agents(ContainerLifetime.ENDLESS)) {
      try (BatchScheduler _ = BatchScheduler.start(manager.storeAddresses(), manager.realm())) {
        awaitStarted("large", 256);
      }
      assertThat(command("wait", "--timeout=1ms")).isOne();
      assertThat(command("wait", "--prefix=mistyped")).isEqualTo(2);
      assertThat(command("cancel-all", "--share=x")).isZero();
      assertThat(tasks(store.current()))
          .hasSize(256)
          .allMatch(task -> task.progress().desiredStatus() == TaskStatus.STOPPED);
      assertThat(command("wait")).isOne();
    }
  }

  @Test
  void aFileIsCheckedAsAWholeKeepsItsOrderAndCanBeSubmittedAgain() throws IOException {
    String line = "{\"name\": \"%s\", \"definition\": \"%s\"}";
    Path file = folder.resolve("jobs.jsonl");
    Files.write(file, List.of(line.formatted("z", "grade"), line.formatted("a", "unknown")));
    assertThat(command("submit-file", file.toString())).isOne();
    assertThat(store.current().all(Job.SHELF)).isEmpty();
    Files.write(file, List.of(line.formatted("z", "grade"), line.formatted("a", "grade")));
    assertThat(command("submit-file", file.toString())).isZero();
    assertThat(command("submit-file", file.toString())).isZero();
    assertThat(Forecast.of(store.current(), "default", jobs.now()).turns().keySet())
        .containsExactly("z", "a");
  }

  @Test
  void theJobsOfAStoreAreLimitedAndCounted() {
    JobRequest wish = JobRequest.builder("default", "grade").share("x").build();
    jobs.submit("first", wish);
    SequencedMap<String, JobRequest> file = new LinkedHashMap<>(Map.of("first", wish));
    for (int i = 0; i < Jobs.JOBS_MAX; i++) {
      file.put("job-" + i, wish);
    }

    assertThatThrownBy(() -> jobs.prepare(file))
        .hasMessageContainingAll("It has 1, and cannot take 200000 more", "batch clean");
    await().until(this::metrics, text -> text.contains("\nordinal_manager_jobs 1\n"));
    await().until(this::metrics, text -> text.contains("\nordinal_manager_submissions 0\n"));
  }

  private String metrics() {
    return Http.get("http://127.0.0.1:" + manager.port() + "/metrics");
  }

  @Test
  void aJobOfRelease030ContinuesBesideRowsThatAreNoJobs() {
    String stored =
        """
        {"name":"old","wish":{"cluster":"default","taskDefinition":"%s","command":[],"count":2,
        "gang":false,"priority":0,"share":"default","retries":0,"deadlineSeconds":0},
        "submittedAt":1,"parts":[{"state":"SUCCEEDED","task":"t","place":"i","starts":1,
        "failures":0},{"state":"WAITING","starts":0,"failures":0}]}
        """
            .formatted(store.current().usableDefinition("grade").taskDefinitionArn());
    var _ =
        client.commit(
            Transaction.blind()
                .put(Key.of("ecs/jobs/old"), Value.of(stored))
                .put(Key.of("ecs/jobs/copy"), Value.of(stored))
                .put(Key.of("ecs/jobs/in/folder"), Value.of("null"))
                .put(Key.of("ecs/jobs/mine"), Value.of("{}"))
                .build());
    try (SimulatedFleet _ = agents(ContainerLifetime.lasting(Duration.ofMillis(50)));
        BatchScheduler _ = BatchScheduler.start(manager.storeAddresses(), manager.realm())) {
      await().until(() -> jobs.job("old").status() == JobState.Status.SUCCEEDED);
    }
    assertThat(tasks(store.current())).hasSize(1);
    assertThat(command("list")).isZero();
  }

  private void awaitStarted(String job, int count) {
    await().until(() -> jobs.job(job).count(JobTask.State.STARTED) == count);
  }

  @Test
  void aShortListOfALongQueueStillSaysWhyAJobWaits() {
    SequencedMap<String, JobRequest> file = new LinkedHashMap<>();
    for (int i = 0; i <= 2_000; i++) {
      file.put("job-" + i, tiny(1).withSettings(TaskSettings.NONE.withCpu(9_999)));
    }
    jobs.submitAll(jobs.prepare(file), Jobs.Progress.NONE);
    StringWriter said = new StringWriter();
    try (SimulatedFleet _ = agents(ContainerLifetime.ENDLESS)) {
      BatchMain.commandLine()
          .setOut(new PrintWriter(said))
          .execute(
              "list", "--prefix=job-2000", "--addresses=" + manager.storeAddresses().getFirst());
    }
    assertThat(said.toString()).contains("job-2000", "It does not fit this cluster");
  }

  @Test
  void waitFailsIfTheArchiveMayHaveLostAFailure() {
    manager.stopManager(); // Its scheduler and its archiver would race with the test.
    jobs.submit("lost", tiny(1));
    jobs.archive(List.of(jobs.cancel("lost")));
    var _ = store.change(new ArchiveLimit(1)::writeTo);
    new Archiver(store).run();
    assertThat(JobArchive.count(store.current(), "default", null)).isEmpty();
    assertThat(command("wait")).isOne();
  }
}
