package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs schedules in a simulated cluster. */
class SchedulesIT {
  private static final Instant NOON = Instant.parse("2027-01-01T12:00:30Z");

  private static SimulatedCluster start(long seed, Instant at, Duration life) {
    SimulatedCluster cluster =
        SimulatedCluster.builder().seed(seed).startAt(at).shippedSchedulers(false).start();
    cluster.define("work", 100, 10);
    cluster.addInstances(2, 1_024, 1_000);
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(life));
    return cluster;
  }

  private static void put(
      SimulatedCluster cluster,
      String name,
      String cron,
      Schedule.Missed missed,
      Schedule.Overlap overlap) {
    new Schedules(new Jobs(cluster.store(), cluster::now))
        .put(
            name,
            new Schedule.Timing(cron, "Europe/Berlin", missed, overlap),
            JobRequest.builder("default", "work").share("x").build());
  }

  private static List<JobState> runs(SimulatedCluster cluster, String name) {
    return JobRows.all(Archive.including(cluster.store().current()), name).toList();
  }

  /** The clocks change at 01:00 UTC. In autumn, 02:01 has already passed once by then. */
  @ParameterizedTest
  @CsvSource({
    "1, 03-28, 1",
    "2, 03-28, 1",
    "3, 03-28, 1",
    "4, 10-31, 0",
    "5, 10-31, 0",
    "6, 10-31, 0"
  })
  void eachTimeHasOneOutcomeUnderFaultsWhileTheClocksChange(long seed, String day, int nightly) {
    Instant first = Instant.parse("2027-" + day + "T00:57:00Z");
    try (SimulatedCluster cluster = start(seed, first.minusSeconds(50), Duration.ofSeconds(40))) {
      put(cluster, "all", "* * * * *", Schedule.Missed.ALL, Schedule.Overlap.ALLOW);
      put(cluster, "some", "* * * * *", Schedule.Missed.LATEST, Schedule.Overlap.SKIP);
      put(cluster, "nightly", "1 2 * * *", Schedule.Missed.LATEST, Schedule.Overlap.SKIP);
      cluster.batchScheduler();
      cluster.batchScheduler();
      Map<String, Moment> submitted = new HashMap<>();
      cluster.always(
          "no run is submitted twice",
          seen ->
              seen.all(Job.SHELF)
                  .forEach(job ->
                      assertThat(submitted.computeIfAbsent(job.name(), _ -> job.submittedAt()))
                          .isEqualTo(job.submittedAt())));
      cluster.startFaults();
      cluster.advance(Duration.ofMinutes(7));
      cluster.recover();
      cluster.advanceUntil(() ->
          Schedules.of(cluster.catalog(), "default").stream()
              .allMatch(each -> each.next().millis() > cluster.now().toEpochMilli()));

      for (String name : List.of("all", "some")) {
        Schedule last = new Schedules(new Jobs(cluster.store(), cluster::now)).delete(name);
        long times = Duration.ofMillis(last.next().millis() - first.toEpochMilli()).toMinutes();
        assertThat(last.log().runs() + (name.equals("all") ? 0 : last.log().skips()))
            .isEqualTo(times)
            .isGreaterThan(6);
        assertThat(runs(cluster, name)).hasSize((int) last.log().runs());
      }
      assertThat(runs(cluster, "nightly")).hasSize(nightly);
    }
  }

  @ParameterizedTest
  @CsvSource({"ALL, 2", "LATEST, 1", "SKIP, 0"})
  void aSettingDecidesAboutMissedTimes(Schedule.Missed missed, int runs) {
    try (SimulatedCluster cluster = start(1, NOON, Duration.ofSeconds(1))) {
      put(cluster, "s", "1,2 * * * *", missed, Schedule.Overlap.SKIP);
      cluster.advance(Duration.ofMinutes(8));
      cluster.batchScheduler();
      cluster.advance(Duration.ofMinutes(1));
      assertThat(runs(cluster, "s")).hasSize(runs);
      assertThat(Schedules.known(cluster.catalog(), "s").log().skips()).isEqualTo(2 - runs);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SKIP, SUCCEEDED",
    "WAIT, SUCCEEDED RUNNING",
    "ALLOW, SUCCEEDED SUCCEEDED",
    "REPLACE, CANCELLED SUCCEEDED"
  })
  void aSettingDecidesAboutARunThatGoesOn(Schedule.Overlap overlap, String states) {
    try (SimulatedCluster cluster = start(1, NOON, Duration.ofMinutes(2))) {
      put(cluster, "s", "1,2 * * * *", Schedule.Missed.LATEST, overlap);
      cluster.batchScheduler();
      cluster.advance(Duration.ofMinutes(4));
      assertThat(runs(cluster, "s"))
          .map(each -> each.status().name())
          .containsExactly(states.split(" "));
    }
  }

  @Test
  void allMissedTimesRunAfterAShortOutageToo() {
    try (SimulatedCluster cluster = start(1, NOON, Duration.ofSeconds(5))) {
      put(cluster, "s", "1-3 * * * *", Schedule.Missed.ALL, Schedule.Overlap.SKIP);
      cluster.advance(Duration.ofMinutes(3));
      cluster.batchScheduler();
      cluster.advance(Duration.ofMinutes(1));
      assertThat(runs(cluster, "s")).hasSize(3);
    }
  }

  @Test
  void newTimesBeginAtTheirChange() {
    try (SimulatedCluster cluster = start(1, NOON, Duration.ofSeconds(5))) {
      put(cluster, "s", "1 * * * *", Schedule.Missed.ALL, Schedule.Overlap.ALLOW);
      cluster.advance(Duration.ofMinutes(5));
      put(cluster, "s", "* * * * *", Schedule.Missed.ALL, Schedule.Overlap.ALLOW);
      Schedule changed = Schedules.known(cluster.catalog(), "s");
      assertThat(changed.nextJob()).isEqualTo("s-20270101-1206");
      assertThat(changed.log().skips()).isOne();
    }
  }
}
