package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.Forecast;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rack a has two instances, and rack b has three. Each instance has capacity for two tasks. */
@OrdinalTest
class TopologyTest {
  private static final InstanceSpec MACHINE = InstanceSpec.of(2_048, 1_000);
  private static final TaskSpec RACKED =
      TaskSpec.NONE.withDistinctInstance().withSameAttribute("rack");
  private static final Policy IN_ORDER =
      Policy.ofWaiting(
          (_, waiting) -> waiting.stream().map(task -> task.run(Choice.by())).toList());

  private SimulatedCluster cluster;
  private List<String> rackA;
  private List<String> rackB;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.define("work", 1_024, 10);
    rackA = add(2, "a");
    rackB = add(3, "b");
  }

  private List<String> add(int count, String rack) {
    return cluster.addInstances(count, MACHINE.withAttribute("rack", rack)).stream()
        .map(SimulatedInstance::id)
        .toList();
  }

  private List<String> hosts() {
    cluster.settle();
    return cluster.running().stream().map(Task::instanceId).toList();
  }

  private static JobSpec racked(int count) {
    return JobSpec.gang("work", count).withDistinctInstance().withSameAttribute("rack");
  }

  private String why(String job) {
    return WaitWords.line(
        Forecast.of(cluster.catalog(), cluster.name(), new Moment(cluster.now().toEpochMilli()))
            .reason(job)
            .orElseThrow());
  }

  @Test
  void aGangKeepsItsTopologyInARetry() {
    cluster.jobs().submit("train", racked(3).withRetries(1));
    assertThat(hosts()).containsExactlyInAnyOrderElementsOf(rackB);
    List<String> rackC = add(3, "c");
    cluster.instance(rackB.getFirst()).drain();
    cluster.exit(cluster.running().getFirst().id(), 1);
    cluster.advance(Duration.ofSeconds(20));
    assertThat(hosts()).containsExactlyInAnyOrderElementsOf(rackC);
  }

  @Test
  void aGangThatNoRackHoldsSaysSoAndStartsWhenOneGrows() {
    cluster.jobs().submit("train", racked(4));
    cluster.jobs().submit("typo", JobSpec.gang("work", 2).withSameAttribute("rak"));
    assertThat(hosts()).isEmpty();
    assertThat(why("train")).contains("even if nothing else runs", "3 of 4", "same rack", "'b'");
    assertThat(why("typo")).contains("need the attribute rak");
    var _ = add(1, "b");
    assertThat(hosts()).hasSize(4).containsAll(rackB);
  }

  @Test
  void aGangThatWaitsForARackHoldsUpNoGangOfItsSize() {
    cluster.jobs().submit("first", racked(3));
    cluster.settle();
    cluster.jobs().submit("racked", JobSpec.gang("work", 5).withSameAttribute("rack"));
    assertThat(why("racked")).contains("room for 4 of 5", "same rack").doesNotContain("even if");
    cluster.jobs().submit("scattered", JobSpec.gang("work", 5));
    assertThat(hosts()).hasSize(8);
    assertThat(cluster.jobs().tasks("racked")).isEmpty();
  }

  @Test
  void independentTasksAvoidOnlyThoseOfTheirOwnJob() {
    cluster.jobs().submit("one", JobSpec.of("work", 6).withDistinctInstance());
    assertThat(hosts()).hasSize(5).doesNotHaveDuplicates();
    assertThat(why("one")).contains("distinctInstance");
    cluster.jobs().submit("two", JobSpec.of("work", 5).withDistinctInstance());
    assertThat(hosts()).hasSize(10);
    cluster.exit(cluster.jobs().tasks("one").getFirst().id(), 0);
    assertThat(hosts()).hasSize(10);
  }

  @Test
  void aGangMovesAsAWholeIfARivalHasFilledAPlannedInstance() {
    Rules rules = new Rules("family:work", List.of(), true, List.of(), "rack");
    TaskTemplate template =
        TaskTemplate.of(cluster.name(), cluster.catalog().usableDefinition("work"), rules, null);
    List<NewTask> planned =
        rackA.stream()
            .map(id -> new NewTask(template, TaskTemplate.id(id, 0), new Where.Planned(id, false)))
            .toList();
    cluster.define("large", 2_048, 10);
    cluster.call(
        "StartTask",
        Map.of("taskDefinition", "large", "containerInstances", List.of(rackA.getLast())));
    cluster.settle();
    Round round = new Engine(cluster.store(), cluster.realm()).round(cluster.name());
    var _ = round.offer(WorkItem.of("gang", planned));
    var _ = round.finish();
    cluster.settle();
    assertThat(cluster.catalog().liveTasks(cluster.name(), "family:work"))
        .extracting(Task::instanceId)
        .hasSize(2)
        .isSubsetOf(rackB);
  }

  @Test
  void rivalsKeepTheirGangsInOneRack() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(2)));
    for (int index = 0; index < 4; index++) {
      cluster.schedule("s" + index, IN_ORDER);
      cluster.submit("s" + index, "pair", Submission.of("work").times(2).with(RACKED));
      cluster.jobs().submit("j" + index, racked(2));
    }
    cluster.advance(Duration.ofSeconds(20));
    Map<String, Set<String>> gangs =
        cluster.tasks().stream()
            .collect(
                Collectors.groupingBy(
                    Task::group, Collectors.mapping(Task::instanceId, Collectors.toSet())));
    assertThat(gangs.values())
        .hasSize(8)
        .allMatch(ids -> ids.size() == 2 && (rackA.containsAll(ids) || rackB.containsAll(ids)));
  }

  @Test
  void submissionsOfOneSchedulerShareTheirInstances() {
    SimulatedScheduler mine = cluster.schedule("mine", IN_ORDER);
    for (String name : List.of("one", "two", "three")) {
      cluster.submit("mine", name, Submission.of("work").times(3).with(RACKED));
    }
    assertThat(hosts()).hasSize(6).isSubsetOf(rackB);
    assertThat(mine.waiting().get("three")).contains("room for 2 of 3", "same rack");
  }

  @Test
  void aWishWithATopologyMustBeAGang() {
    Wish.Run plain = Wish.run("loose", "work", Choice.by()).times(2);
    SimulatedScheduler mine =
        cluster.schedule(
            "mine", (Policy) _ -> List.of(plain.withDistinctInstance().withSameAttribute("rack")));
    assertThat(hosts()).isEmpty();
    assertThat(mine.waiting().get("loose")).contains("allOrNone");
  }

  @Test
  void aPolicyChoosesAndPreemptsForAWholeGang() {
    cluster.shares().setPreemption(true);
    cluster.define("large", 2_048, 10);
    cluster.jobs().submit("filler", JobSpec.of("large", 5));
    cluster.settle();
    Choice oneMachine =
        Choice.forGang((offers, count) ->
            offers.stream()
                .filter(each -> each.tasks() >= count)
                .findFirst()
                .map(each -> Collections.nCopies(count, each.instance()))
                .orElse(List.of()));
    cluster.schedule("mine", (Policy) _ -> List.of(Wish.run("pair", "work", oneMachine).times(2)));
    assertThat(hosts()).hasSize(6);
    assertThat(cluster.shares().preempted()).hasSize(1);
  }
}
