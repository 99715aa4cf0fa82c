package dev.ordinal.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GangChoice;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import dev.ordinal.testkit.junit.Seeds;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@OrdinalTest
class LostWorkIT {

  private SimulatedCluster cluster;
  private Teams teams;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    teams = new Teams(cluster);
    cluster.shares().setPreemption(true);
  }

  @ParameterizedTest
  @CsvSource({"8, 0", "1, 600"})
  void theSmallerOrYoungerTaskGivesWay(int gpus, int minutes) {
    List<SimulatedInstance> nodes = teams.nodes(2, 32, 8);
    SimulatedInstance last = Collections.max(nodes, Comparator.comparing(SimulatedInstance::id));
    last.drain();
    teams.submit("dear", teams.tasks(8 / gpus, 1, gpus));
    teams.minutes(minutes);
    last.activate();
    teams.submit("cheap", teams.tasks(8, 1, 1));
    teams.submit("urgent", teams.tasks(1, 1, 1).withPriority(1));

    assertThat(teams.victims()).containsExactly("cheap");
  }

  @ParameterizedTest
  @CsvSource({"service, false", "daemon, true"})
  void workThatKeepsFailingStopsPreempting(String kind, boolean starts) {
    teams.nodes(1, 16, 4);
    TaskBehavior broken =
        starts
            ? TaskBehavior.exitsAfter(Duration.ofSeconds(1), 1)
            : TaskBehavior.failsToStart("no such image");
    cluster.taskBehavior(task ->
        task.group().startsWith("service:")
            ? broken
            : TaskBehavior.exitsAfter(Duration.ofMinutes(20)));
    teams.submit("train", teams.tasks(1, 1, 4));
    teams.ask(kind, "typo", teams.size(1, 1), TaskSpec.NONE);
    teams.minutes(35);

    assertThat(cluster.jobs().progress("train").succeeded()).isOne();
    assertThat(teams.victims()).hasSizeBetween(1, 3);
  }

  @Test
  void theFailuresOfOneShareDoNotKeepAnotherFromPreempting() {
    teams.nodes(1, 4, 0);
    String family = teams.size(4, 0);
    cluster.taskBehavior(task ->
        task.entitlement().share().equals("red")
            ? TaskBehavior.failsToStart("no such command")
            : TaskBehavior.endless());
    teams.submit("low", JobSpec.of(family, 1));
    for (String share : List.of("red", "red", "red", "red", "red", "blue")) {
      teams.ask("request", "common", family, TaskSpec.NONE.withShare(share));
    }

    assertThat(teams.victims()).hasSize(4);
    assertThat(teams.running("common")).hasSize(1);
  }

  @Test
  void aTaskIsSafeForTheMinimumRunTime() {
    teams.nodes(1, 4, 0);
    cluster.shares().setMinRunTime(Duration.ofMinutes(3));
    teams.submit("low", teams.tasks(1, 4, 0));
    teams.ask("service", "web", teams.size(1, 0), TaskSpec.NONE);
    teams.minutes(2);
    assertThat(teams.victims()).isEmpty();
    assertThat(teams.why("web")).contains("Tasks of job:low have not had the minimum run time");

    teams.minutes(2);
    assertThat(teams.running("web")).hasSize(1);
  }

  @Test
  void aGangPreemptsInOneRack() {
    fillRacks();
    teams.submit(
        "train",
        JobSpec.gang(teams.size(1, 0), 2)
            .withPriority(1)
            .withDistinctInstance()
            .withSameAttribute("rack"));

    assertThat(teams.running("train")).hasSize(2);
    assertThat(teams.victims()).containsExactlyInAnyOrder("b0", "b1");
  }

  @Test
  void aGangPreemptsOnlyWhereItsChoiceWouldStartIt() {
    fillRacks();
    String family = teams.size(4, 0);
    Choice inA =
        Choice.forGang((offers, count) -> {
          List<Instance> chosen =
              offers.stream()
                  .map(GangChoice.Offer::instance)
                  .filter(each -> "a".equals(each.attribute("rack")))
                  .toList();
          return chosen.size() == count ? chosen : List.of();
        });
    cluster.schedule(
        "train", (Policy) _ -> List.of(Wish.run("w", family, inA).times(2).allOrNone()));
    teams.minutes(1);

    assertThat(teams.running("train")).hasSize(2);
    assertThat(teams.victims()).containsExactlyInAnyOrder("a0", "a1");
  }

  @Seeds(6)
  void aPolicyThatKeepsChangingItsMindStopsPreempting() {
    fillRacks();
    String family = teams.size(4, 0);
    cluster.schedule(
        "fickle",
        (Policy)
            seen -> {
              Set<String> reserved =
                  ReservationRows.in(seen, cluster.name()).all().stream()
                      .flatMap(each -> each.instances().stream())
                      .collect(Collectors.toSet());
              return List.of(
                  Wish.run(
                          "w",
                          family,
                          fitting ->
                              fitting.stream()
                                  .filter(each -> !reserved.contains(each.id()))
                                  .findFirst())
                      .times(2)
                      .allOrNone());
            });
    teams.minutes(8);

    assertThat(teams.victims()).hasSizeBetween(2, 6);
  }

  /** The two youngest tasks are in different racks. */
  private void fillRacks() {
    for (String name : List.of("a0", "b0", "a1", "b1")) {
      cluster.addInstance(
          InstanceSpec.of(4_096, 1_000).withAttribute("rack", name.substring(0, 1)));
      teams.submit(name, teams.tasks(1, 4, 0));
    }
  }
}
