package dev.ordinal.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.TaskSpec;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@OrdinalTest
class GuaranteesTest {

  private SimulatedCluster cluster;
  private Teams teams;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    teams = new Teams(cluster);
    cluster.shares().setPreemption(true);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "6, 1", "6, 0"})
  void borrowedCoresLeaveGuaranteedGpusSafe(int cores, int gpus) {
    teams.nodes(1, 8, 4);
    teams.guarantee("red", 8, 4);
    teams.submit("train", teams.tasks(1, 4, 4).withShare("red"));
    teams.nodes(1, 16, 0);
    teams.submit("prepare", teams.tasks(1, 12, 0).withShare("red"));
    teams.submit("guest", teams.tasks(1, cores, gpus).withPriority(1));

    assertThat(teams.victims()).isEmpty();
    assertThat(teams.why("guest")).contains("The guarantee of share red protects");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aShareThatBorrowsCoresTakesBackItsGpusWithOrWithoutBackfill(boolean backfill) {
    cluster.jobs().setBackfill(backfill);
    teams.nodes(1, 16, 0);
    teams.nodes(1, 8, 4);
    teams.guarantee("red", 8, 4);
    teams.submit("prepare", teams.tasks(1, 12, 0).withShare("red"));
    teams.submit("guest", teams.tasks(9, 2, 1).withPriority(1));
    teams.submit("train", teams.tasks(1, 4, 4).withShare("red"));

    assertThat(teams.running("train")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"8, 0, 0, 4", "0, 4, 4, 0"})
  void aResourceWithoutAGuaranteeIsBorrowed(int redCores, int redGpus, int cores, int gpus) {
    teams.nodes(1, 8, 4);
    teams.guarantee("red", redCores, redGpus);
    teams.guarantee("blue", cores, gpus);
    teams.submit("all", teams.tasks(1, 8, 4).withShare("red"));
    teams.submit("owner", teams.tasks(1, 1, gpus).withShare("blue"));
    teams.minutes(2);

    assertThat(teams.running("owner")).hasSize(1);
    assertThat(teams.victims()).containsExactly("all");
  }

  @Test
  void aShareThatUsesItsGuaranteedCoresTakesNoMoreForBorrowedGpus() {
    teams.nodes(1, 8, 1);
    teams.guarantee("red", 4, 0);
    teams.submit("prepare", teams.tasks(1, 4, 0).withShare("red"));
    teams.submit("guest", teams.tasks(1, 4, 0));
    teams.submit("train", teams.tasks(1, 4, 1).withShare("red"));

    assertThat(teams.victims()).isEmpty();
  }

  @Test
  void aLoanOnSeveralDevicesComesBack() {
    teams.nodes(1, 16, 2);
    teams.guarantee("red", 0, 1);
    teams.guarantee("blue", 0, 1);
    JobSpec half = teams.tasks(1, 1, 0.5).withShare("blue");
    IntStream.range(0, 5).forEach(index -> teams.submit("half" + index, half));
    cluster.jobs().cancel("half0");
    teams.minutes(1);
    teams.submit("train", teams.tasks(1, 1, 1).withShare("red"));

    assertThat(teams.running("train")).hasSize(1);
    assertThat(teams.victims()).hasSize(2);
  }

  @Test
  void aLoanOnSeveralMachinesComesBackAndTheBorrowerKeepsItsGuarantee() {
    teams.nodes(2, 16, 4);
    teams.guarantee("red", 0, 4);
    teams.guarantee("blue", 0, 4);
    JobSpec pair = teams.tasks(2, 1, 1).withShare("blue").withDistinctInstance();
    List.of("a", "b").forEach(name -> teams.submit(name, pair));
    teams.submit("single", teams.tasks(1, 1, 1).withShare("blue"));
    teams.submit("large", teams.tasks(1, 14, 1).withShare("blue"));
    teams.submit("train", teams.tasks(1, 1, 4).withShare("red"));
    assertThat(teams.victims()).as("no task of blue fits the other machine").isEmpty();

    cluster.jobs().cancel("large");
    teams.submit("small", teams.tasks(1, 1, 1).withShare("blue"));
    assertThat(teams.running("train")).hasSize(1);
    assertThat(cluster.shares().usage("blue").gpuMilli()).isEqualTo(4_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"service", "daemon", "request", "scheduler"})
  void higherRanksReplaceLowerOnesAtTheCeiling(String kind) {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(10)));
    teams.nodes(1, 16, 8);
    cluster
        .shares()
        .setQuota("red", Amounts.NONE.withGpuMilli(4_000), Amounts.UNLIMITED.withGpuMilli(4_000));
    teams.submit("filler", teams.tasks(4, 1, 1).withShare("red").withPrecedence(10));
    teams.submit("urgent", teams.tasks(1, 1, 1).withShare("red").withPrecedence(900));
    teams.ask(kind, "api", teams.size(1, 1), TaskSpec.NONE.withShare("red"));
    teams.minutes(1);

    assertThat(teams.running("urgent")).hasSize(1);
    assertThat(teams.running("api")).hasSize(1);
    assertThat(teams.victims()).containsExactly("filler", "filler");
  }

  @ParameterizedTest
  @CsvSource({"1, false", "4, false", "4, true"})
  void aShareStopsTheBorrowerThatItsOwnVictimWouldStop(int tasks, boolean isGang) {
    teams.nodes(2, 16, 4);
    teams.guarantee("red", 0, 8);
    String size = teams.size(1, 4.0 / tasks);
    teams.submit(
        "long",
        (isGang ? JobSpec.gang(size, tasks) : JobSpec.of(size, tasks))
            .withShare("red")
            .withPriority(-1));
    teams.submit("guest", teams.tasks(1, 1, 4).withShare("guest"));

    teams.submit("next", teams.tasks(1, 1, 4).withShare("red"));

    assertThat(teams.victims()).containsExactly("guest");
    assertThat(teams.running("next")).hasSize(1);
  }

  @Test
  void aBorrowerRunsOnIfTheOwnVictimHasRoomElsewhere() {
    teams.nodes(2, 16, 4);
    teams.guarantee("red", 0, 8);
    teams.submit("long", teams.tasks(1, 1, 1).withShare("red").withPriority(-1));
    teams.submit("guest", teams.tasks(1, 1, 4).withShare("guest"));
    teams.nodes(1, 16, 1);

    teams.submit("next", teams.tasks(1, 1, 4).withShare("red"));

    assertThat(teams.victims()).containsExactly("long");
    assertThat(teams.running("long")).hasSize(1);
  }

  @Test
  void twoSharesDoNotPreemptInTurn() {
    teams.nodes(1, 8, 4);
    cluster.jobs().setPatience(Duration.ofMinutes(10));
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(5)));
    for (String team : List.of("red", "blue")) {
      teams.guarantee(team, 0, 2);
      teams.submit(team + "-train", teams.tasks(1, 5, 2).withShare(team));
      teams.submit(team + "-prepare", teams.tasks(1, 5, 0).withShare(team).withPriority(1));
    }
    teams.minutes(4);

    assertThat(teams.victims()).hasSizeBetween(1, 4);
  }
}
