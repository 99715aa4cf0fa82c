package dev.ordinal.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.TaskSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks run to their limits. Preemption is off. */
@OrdinalTest
class BackfillTest {

  private SimulatedCluster cluster;
  private Teams teams;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    teams = new Teams(cluster);
    cluster.jobs().setPatience(Duration.ZERO);
  }

  /** The gang has a higher rank than all other work, and can start in five minutes. */
  private void reserveAll() {
    teams.nodes(2, 8, 4);
    teams.submit("first", teams.tasks(1, 1, 1).withTimeLimit(Duration.ofMinutes(5)));
    teams.submit("gang", JobSpec.gang(teams.size(8, 4), 2).withPrecedence(900));
  }

  @Test
  void aStreamOfShortJobsUsesTheRoomAndDoesNotDelayTheGang() {
    reserveAll();
    teams.submit("endless", teams.tasks(1, 1, 1));
    teams.submit("long", teams.tasks(1, 1, 1).withTimeLimit(Duration.ofMinutes(6)));
    teams.submit(
        "short", teams.tasks(99, 1, 1).withTimeLimit(Duration.ofSeconds(80)).withRetries(9));
    assertThat(teams.running("short")).hasSize(7);
    assertThat(teams.why("gang")).contains("By the time limits, it starts at 2030-01-01T00:05:");

    teams.minutes(5);
    assertThat(teams.running("gang")).hasSize(2);
    assertThat(teams.all("short")).hasSize(21);
    assertThat(teams.all("long")).isEmpty();
    assertThat(teams.all("endless")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"request", "scheduler"})
  void otherWorkBackfillsToo(String kind) {
    reserveAll();
    teams.ask(kind, "long", teams.size(1, 1), TaskSpec.NONE.withTimeLimit(Duration.ofMinutes(6)));
    teams.ask(kind, "short", teams.size(1, 1), TaskSpec.NONE.withTimeLimit(Duration.ofMinutes(1)));

    assertThat(teams.all("long")).isEmpty();
    assertThat(teams.running("short")).hasSize(1);
  }

  @Test
  void anEarlyEndBringsTheStartForwardAtOnce() {
    teams.nodes(2, 4, 0);
    teams.submit("generous", teams.tasks(1, 4, 0).withTimeLimit(Duration.ofHours(10)));
    teams.submit("brief", teams.tasks(1, 4, 0).withTimeLimit(Duration.ofMinutes(2)));
    teams.submit("gang", JobSpec.gang(teams.size(4, 0), 2));
    teams.submit("long", teams.tasks(1, 4, 0).withTimeLimit(Duration.ofHours(9)));
    cluster.exit(teams.running("generous").getFirst().id(), 0);
    teams.minutes(2);

    assertThat(teams.running("gang")).hasSize(2);
  }

  @Test
  void theStopTimeoutCountsTowardsTheEnd() {
    reserveAll();
    new Competition(cluster).define("slow", "'cpu': 1024, 'stopTimeout': 120");
    teams.submit("slow", JobSpec.of("slow", 1).withTimeLimit(Duration.ofMinutes(4)));

    assertThat(teams.all("slow")).isEmpty();
  }

  @Test
  void aLongJobGetsOnlyWhatTheReservationWillNotNeed() {
    teams.nodes(1, 10, 0);
    teams.submit("first", teams.tasks(1, 6, 0).withTimeLimit(Duration.ofMinutes(2)));
    teams.submit("next", teams.tasks(1, 8, 0).withPriority(1));
    teams.submit("long", teams.tasks(4, 1, 0).withTimeLimit(Duration.ofHours(1)));
    assertThat(teams.running("long")).hasSize(2);

    teams.minutes(2);
    assertThat(teams.running("next")).hasSize(1);
  }

  @Test
  void aReservationWaitsWhereTheLimitsEndFirst() {
    teams.nodes(2, 4, 0);
    teams.submit("late", teams.tasks(1, 3, 0).withTimeLimit(Duration.ofHours(9)));
    teams.submit("early", teams.tasks(2, 2, 0).withTimeLimit(Duration.ofHours(1)));
    teams.submit("next", teams.tasks(1, 4, 0));

    assertThat(teams.why("next")).contains("it starts at 2030-01-01T01:00:");
  }

  @Test
  void nothingIsLentBesideATaskWithoutALimit() {
    teams.nodes(1, 4, 0);
    teams.submit("first", teams.tasks(1, 1, 0));
    teams.submit("next", teams.tasks(1, 4, 0));
    teams.submit("short", teams.tasks(1, 1, 0).withTimeLimit(Duration.ofSeconds(1)));

    assertThat(teams.all("short")).isEmpty();
    assertThat(teams.why("next")).doesNotContain("time limits");
  }
}
