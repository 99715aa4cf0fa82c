package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.testbed.Ordinal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The jobs and the schedule that release 0.5.0 has stored go on under this build. The array {@code
 * check} follows each task of {@code map}, and {@code sum} follows it. {@code orphan} follows a
 * cancelled job. The schedule fires on odd days, and on Mondays.
 */
@Tag("upgrade")
class ReleasedJobsIT {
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
      String rows = Release.named("2788363f").folder().resolve("jobs.jsonl").toString();
      String addresses = "--addresses=" + store.addresses().getFirst();
      assertThat(OrdinalMain.commandLine().execute("import", rows, addresses)).isZero();
      Jobs jobs = new Jobs(new DirectStore(client), InstantSource.system());
      Moment past = new Moment(Instant.parse("2025-01-01T09:00:00Z").toEpochMilli());
      var _ =
          jobs.store()
              .change(draft -> {
                draft.put(
                    Schedule.SHELF,
                    "odd",
                    draft.on(Schedule.SHELF, "odd").orElseThrow().withNext(past));
                return new OutcomeRetention(TaskLimits.SECONDS_MAX).writeTo(draft);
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
}
