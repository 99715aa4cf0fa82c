package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.testbed.Http;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testbed.Program;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The jobs, dependencies and schedules that release 0.5.0 has stored go on under this build. */
@Tag("upgrade")
class ReleasedJobsIT {
  private static final String JOBS =
      """
      {"name": "map", "image": "any", "cpu": 1, "memory": 8, "array": true, "count": 101}
      {"name": "check", "image": "any", "cpu": 1, "memory": 8, "array": true, "count": 101,
       "afterEach": ["map"]}
      {"name": "sum", "image": "any", "after": ["check"], "timeLimit": "1h"}
      {"name": "dropped", "image": "any"}
      {"name": "orphan", "image": "any", "after": ["dropped"]}
      """;

  @TempDir private Path folder;

  @Test
  void aPlainManagerFinishesThem() throws Exception {
    try (LocalCluster store =
            LocalCluster.start(
                Ordinal.launcher(), LocalCluster.Layout.onFreePorts(folder, 1), false);
        OrdinalClient client = Store.connect(store.addresses())) {
      Manager.Settings settings =
          new Manager.Settings(
              store.addresses(),
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
              new Realm("us-east-1", "012345678910"),
              Map.of(),
              10,
              Duration.ofDays(1));
      try (Manager manager = Manager.start(settings);
          Http http = new Http()) {
        new ManagerClient(http.client(), urls(manager), Optional.empty())
            .call("CreateCluster", Map.of());
      }
      released(store, "submit-file", Files.writeString(folder.resolve("jobs"), JOBS).toString());
      released(store, "cancel", "dropped");
      released(store, "schedule", "odd", "--image=any", "--cron=0 9 */2 * 1", "--missed=all");
      Jobs jobs = new Jobs(new DirectStore(client), InstantSource.system());
      Moment past = new Moment(Instant.parse("2025-01-01T09:00:00Z").toEpochMilli());
      var _ =
          jobs.store()
              .change(draft -> {
                draft.put(
                    Schedule.SHELF,
                    "odd",
                    draft.on(Schedule.SHELF, "odd").orElseThrow().withNext(past));
                return true;
              });
      try (Manager manager = Manager.start(settings);
          SimulatedFleet fleet =
              new SimulatedFleet(
                  "default", urls(manager), ContainerLifetime.lasting(Duration.ofMillis(10)))) {
        fleet.add("t2.micro", "us-east-1a");
        // That day is no Monday, so only the stored dialect has it.
        await()
            .ignoreExceptions()
            .until(() ->
                jobs.job("odd-20250103-0900").job().hasSucceeded()
                    && jobs.job("sum").job().hasSucceeded());
        assertThat(jobs.job("orphan").job().outcome().map(End::reason))
            .contains("its dependency dropped has ended as CANCELLED");
      }
    }
  }

  private static List<URI> urls(Manager manager) {
    return List.of(URI.create("http://127.0.0.1:" + manager.port()));
  }

  private static void released(LocalCluster store, String... words) throws Exception {
    Launcher batch = PlainJvm.launcher(Release.named("2788363f").classPath(), BatchMain.class);
    List<String> command = new ArrayList<>(batch.command(List.of(words)));
    command.add("--addresses=" + store.addresses().getFirst());
    Program.run(0, new ProcessBuilder(command).redirectErrorStream(true));
  }

  @ParameterizedTest
  @CsvSource({
    "baeb13f2, Job",
    "2788363f, Job",
    "2788363f, Schedule",
    "d8edac7b, Job",
    "d8edac7b, Schedule",
    "e34bc3db, Job",
    "e34bc3db, Schedule",
    "fada8c13, Job",
    "fada8c13, Schedule",
    "21a4c7b8, Job",
    "21a4c7b8, Schedule"
  })
  void aTeamsLimitsSurviveWhenAReleaseWritesTheRowAgain(String release, String kind)
      throws Exception {
    JobRequest request =
        JobRequest.builder("default", "ml")
            .share("ml")
            .options(
                JobOptions.NONE.withConfinement(new Confinement("ml", DefaultSize.USUAL, false)))
            .build();
    Schedule.Timing daily =
        new Schedule.Timing("0 0 * * *", "UTC", Schedule.Missed.ALL, Schedule.Overlap.SKIP);
    Object row =
        kind.equals("Job")
            ? Job.submitted("a", request, new Moment(0), 0)
            : Schedule.created("a", daily, request, new Moment(0));
    try (URLClassLoader old = Release.named(release).classLoader()) {
      Class<?> times = old.loadClass(Times.class.getName());
      Object mapper = times.getMethod("mapper").invoke(times.getField("MILLIS").get(null));
      Object read =
          mapper
              .getClass()
              .getMethod("readValue", String.class, Class.class)
              .invoke(mapper, Documents.write(row).text(), old.loadClass(row.getClass().getName()));
      Object written =
          mapper.getClass().getMethod("writeValueAsString", Object.class).invoke(mapper, read);
      Object back = Times.MILLIS.mapper().readValue(written.toString(), row.getClass());
      assertThat(back instanceof Job job ? job.request() : ((Schedule) back).job())
          .isEqualTo(request);
    }
  }
}
