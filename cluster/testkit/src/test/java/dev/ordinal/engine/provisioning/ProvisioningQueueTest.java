package dev.ordinal.engine.provisioning;

import static dev.ordinal.engine.provisioning.Requests.TOGETHER;
import static dev.ordinal.engine.provisioning.Requests.field;
import static dev.ordinal.engine.provisioning.Requests.ids;
import static dev.ordinal.engine.provisioning.Requests.tag;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.TaskRequests;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Which waiting task gets capacity, and how long it waits. */
@OrdinalTest
class ProvisioningQueueTest {
  private static final String HIGH = tag("ordinal:precedence", "500");

  private final SimulatedCluster cluster;
  private final Requests ecs;

  ProvisioningQueueTest(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.ecs = new Requests(cluster);
  }

  @Test
  void thoseThatFitStartAndTheRestWait() {
    cluster.addInstance(InstanceSpec.of(512, 100));
    JsonNode answer = ecs.run("c256", ", 'count': 3");
    assertThat(field(answer, "lastStatus")).hasSize(3).containsOnlyOnce("PROVISIONING");
    assertThat(answer.path("failures")).isEmpty();
  }

  @Test
  void tasksThatMustStartTogetherWaitTogether() {
    List<String> running = ecs.fill(512);
    ecs.stop(running.getFirst());
    String[] gang = ids(ecs.run("c256", ", 'count': 2" + TOGETHER)).toArray(String[]::new);
    cluster.settle();
    assertThat(ecs.statuses(gang)).containsExactly("PROVISIONING", "PROVISIONING");
    assertThat(ecs.why(gang[1])).contains("room for 1 of 2 tasks");
    ecs.stop(running.getLast());
    assertThat(ecs.statuses(gang)).containsExactly("RUNNING", "RUNNING");
  }

  @Test
  void precedenceGoesFirstThenTheShareThatUsesLeastThenAge() {
    List<String> running = ecs.fill(1_280);
    String older = ecs.one("c256", "");
    String younger = ecs.one("c256", "");
    String ofIdleShare = ecs.one("c256", tag("ordinal:share", "idle"));
    String high = ecs.one("c256", HIGH);

    List<String> expected = List.of(high, ofIdleShare, older, younger);
    for (int turn = 0; turn < expected.size(); turn++) {
      ecs.stop(running.get(turn));
      assertThat(ecs.statuses(expected.get(turn))).as("turn %d", turn).containsExactly("RUNNING");
    }
  }

  @Test
  void sharesTakeTurnsWithinOnePass() {
    ecs.run("c256", ", 'count': 4" + tag("ordinal:share", "a"));
    ecs.run("c256", ", 'count': 4" + tag("ordinal:share", "b"));
    cluster.addInstance(InstanceSpec.of(1_024, 100));
    cluster.settle();
    assertThat(cluster.running())
        .map(task -> task.entitlement().share())
        .containsExactlyInAnyOrder("a", "a", "b", "b");
  }

  /** The only manager is frozen, so the queue has not used the capacity yet. */
  @Test
  void aNewRequestPassesOnlyLowerRanks() {
    cluster.addInstance(InstanceSpec.of(512, 100));
    cluster.shares().pause("run-task");
    List<String> waiting = ids(ecs.run("c256", ", 'count': 2"));
    Engine engine = new Engine(cluster.store(), cluster.realm());
    TaskDefinition definition = cluster.catalog().usableDefinition("c256");
    TaskTemplate plain =
        TaskTemplate.of("default", definition, PlacementRules.of("new", definition), null);
    TaskTemplate high =
        plain.with(TaskOptions.tagged(List.of(new Tag("ordinal:precedence", "500"))));
    cluster.advance(Duration.ofMillis(100));
    cluster.managers().getFirst().freeze(Duration.ofSeconds(3));
    cluster.shares().resume("run-task");

    TaskRequests requests = new TaskRequests(engine);
    assertThat(requests.tryStart(new Premises(cluster.catalog()), plain, List.of("equal")))
        .isEmpty();

    assertThat(requests.start(high, List.of("higher"), false).tasks()).containsExactly("higher");
    assertThat(requests.start(plain, List.of("equal"), false).tasks()).isEmpty();
    cluster.settle();
    assertThat(ecs.statuses(waiting.toArray(String[]::new)))
        .containsExactlyInAnyOrder("RUNNING", "PROVISIONING");
  }

  @Test
  void aLargeTaskReservesAfterAMinuteAndSmallOnesCannotStarveIt() {
    List<String> running = ecs.fill(512);
    String large = ecs.one("c512", "");
    cluster.advance(Duration.ofSeconds(55));
    assertThat(ecs.reservationOwners()).isEmpty();
    cluster.advance(Duration.ofSeconds(10));
    assertThat(ecs.why(large)).contains("It has reserved room");

    ecs.stop(running.getFirst());
    String small = ecs.one("c256", "");
    ecs.stop(running.getLast());
    assertThat(ecs.statuses(large, small)).containsExactly("RUNNING", "PROVISIONING");
    assertThat(ecs.reservationOwners()).doesNotContain("run-task:" + large);
  }

  @Test
  void aStoppedTaskReleasesItsReservation() {
    ecs.fill(512);
    String large = ecs.one("c512", "");
    cluster.advance(Duration.ofSeconds(65));
    assertThat(ecs.reservationOwners()).containsExactly("run-task:" + large);
    ecs.stop(large);
    assertThat(ecs.reservationOwners()).isEmpty();
  }

  @Test
  void theCallReturnsBeforeItsVictimsHaveStopped() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(20)));
    String victim = ecs.fill(256).getFirst();
    cluster.shares().setPreemption(true);
    String high = ecs.one("c256", HIGH);
    cluster.advance(Duration.ofSeconds(2));
    assertThat(ecs.statuses(victim, high)).containsExactly("RUNNING", "PROVISIONING");
    assertThat(ecs.why(high)).contains("It waits for 1 preempted task to stop.");
    cluster.advance(Duration.ofSeconds(25));
    assertThat(ecs.statuses(victim, high)).containsExactly("STOPPED", "RUNNING");
  }

  @Test
  void aCeilingHoldsBackOnlyItsShare() {
    cluster.addInstance(InstanceSpec.of(1_024, 100));
    cluster.shares().setQuota("a", Amounts.NONE, Amounts.UNLIMITED.withCpu(100));
    String limited = ecs.one("c256", tag("ordinal:share", "a"));
    String other = ecs.one("c256", "");
    cluster.settle();
    assertThat(ecs.statuses(limited, other)).containsExactly("PROVISIONING", "RUNNING");
    assertThat(ecs.why(limited)).contains("Share a would exceed its ceiling");
    cluster.shares().removeQuota("a");
    cluster.settle();
    assertThat(ecs.statuses(limited)).containsExactly("RUNNING");
  }

  @Test
  void theWaitEndsAtItsLimitEvenDuringAPause() {
    cluster.addInstance(InstanceSpec.of(256, 100));
    ecs.limit(false, 30, 10);
    cluster.shares().pause("run-task");
    String id = ecs.one("c256", "");
    cluster.advance(Duration.ofSeconds(28));
    assertThat(ecs.statuses(id)).containsExactly("PROVISIONING");
    cluster.advance(Duration.ofSeconds(4));
    JsonNode task = ecs.describe(id);
    assertThat(task.path("stopCode").asString()).isEqualTo("TaskFailedToStart");
    assertThat(task.path("stoppedReason").asString())
        .startsWith(Task.OVER_LIMIT)
        .contains("30 s", "run-task is paused");
  }

  @Test
  void aTaskThatIsTooLargeWaitsForAnInstanceAndHoldsNobodyUp() {
    String first = ecs.fill(256).getFirst();
    String large = ecs.one("c1024", "");
    String small = ecs.one("c256", "");
    assertThat(ecs.why(large)).contains("does not fit this cluster, even if nothing else runs");
    ecs.stop(first);
    assertThat(ecs.statuses(large, small)).containsExactly("PROVISIONING", "RUNNING");
    cluster.addInstance(InstanceSpec.of(1_024, 100));
    cluster.settle();
    assertThat(ecs.statuses(large)).containsExactly("RUNNING");
  }

  @Test
  void constraintsHoldAfterTheWait() {
    cluster.addInstance(InstanceSpec.of(1_024, 100));
    ecs.run("c256", ", 'count': 2, 'placementConstraints': [{'type': 'distinctInstance'}]");
    cluster.settle();
    assertThat(ecs.waiting()).isOne();
    cluster.addInstance(InstanceSpec.of(256, 100));
    cluster.settle();
    assertThat(cluster.running()).map(Task::instanceId).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void aFullQueueRefusesAtOnce() {
    ecs.limit(false, 600, 3);
    ecs.one("c256", "");
    assertThat(ids(ecs.run("c256", ", 'count': 3" + TOGETHER))).isEmpty();
    JsonNode answer = ecs.run("c256", ", 'count': 3");
    assertThat(ids(answer)).hasSize(2);
    assertThat(answer.at("/failures/0/reason").asString()).isEqualTo("QUEUE_FULL");
    assertThat(answer.at("/failures/0/detail").asString())
        .contains("At most 3 tasks", "ordinal cluster limits --waiting-max");
    assertThat(ecs.waiting()).isEqualTo(3);
  }

  @Test
  void waitingCostsNoCommitsAndAnnouncesNoScheduler() {
    ecs.fill(256);
    ecs.run("c1024", ", 'count': 10");
    cluster.settle();
    List<String> changed = new ArrayList<>();
    cluster.onCommit(
        record -> record.changes().forEach(change -> changed.add(change.key().text())));
    cluster.advance(Duration.ofSeconds(90));
    assertThat(changed).isEmpty();
    assertThat(cluster.catalog().schedulers())
        .noneMatch(each -> each.scheduler().equals("run-task"));
  }

  @Test
  void requestsThatDifferOnlyInTheirCommandsHaveOneShape() {
    for (int request = 0; request < 6; request++) {
      String family = request % 2 == 0 ? "c256" : "c512";
      String overrides =
          ", 'overrides': {'containerOverrides': [{'name': '%s', 'command': ['%d']}]}"
              .formatted(family, request);

      ecs.run(family, ", 'count': 10" + overrides);
    }
    RequestQueue queue = new RequestQueue(cluster.catalog(), "default");

    assertThat(queue.forecast(new Moment(cluster.now().toEpochMilli()))).hasSize(60);
    assertThat(queue.backlog().head(true).work()).map(WaitingWork::tasks).containsExactly(30, 30);
  }
}
