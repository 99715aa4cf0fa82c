package dev.ordinal.blox.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.services.plan.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class EnvironmentReviewTest {
  private static final Moment NOW = new Moment(1_000_000);
  private static final String OLD = "old";
  private static final String NEW = "new";

  private final List<Instance> instances = new ArrayList<>();
  private final List<Task> tasks = new ArrayList<>();

  private static Environment environment() {
    return new Environment("logs", "arn:aws:ecs:r:1:cluster/default", "logs:1", "token", List.of())
        .deploying(OLD, "token", new Moment(0))
        .deploying(NEW, "token", new Moment(1));
  }

  /** The second revision takes more. */
  private static TaskDefinition definition(String arn) {
    return new TaskDefinition(
        "arn:aws:ecs:r:1:task-definition/logs:1",
        "logs",
        1,
        TaskDefinition.Status.ACTIVE,
        null,
        null,
        List.of(container(arn.endsWith(":2") ? 200 : 100)),
        List.of(),
        List.of(new PlacementConstraint("memberOf", "attribute:name != none")),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static ContainerDefinition container(int cpu) {
    return new ContainerDefinition(
        "logs", "any", cpu, 10, null, List.of(), List.of(), null, null, null, List.of(), List.of(),
        List.of(), null, null, null, null, null, null, null, null, null, null, null, null, null,
        null, null, null, null, null, null, null, null, null, null, null, null, null, null, null,
        null);
  }

  private void instance(String id, boolean takesTasks, boolean connected, long cpu, String group) {
    TreeMap<String, String> attributes = new TreeMap<>();
    attributes.put("name", id);
    TreeMap<String, Integer> groups = new TreeMap<>();
    groups.put(group, 1);
    instances.add(
        new Instance(
            id,
            takesTasks,
            new Instance.Agent(connected, "1", "", 0),
            new Free(cpu, 1_000, new TreeSet<>()),
            attributes,
            groups));
  }

  private void instance(String id) {
    instance(id, true, true, 1_000, "family:other");
  }

  private Task task(String instance, String deployment, TaskStatus status, long startedMillis) {
    Task.Progress begun = Task.Progress.begun(List.of());
    Task.Progress runs =
        begun.after(new TaskReport(TaskStatus.RUNNING, null, List.of()), new Moment(startedMillis));
    Task.Progress progress =
        switch (status) {
          case PENDING -> begun;
          case RUNNING -> runs;
          case STOPPED -> runs.after(new TaskReport(status, null, List.of()), NOW);
        };
    Task task =
        new Task(
            "arn:aws:ecs:r:1:task/" + tasks.size(),
            "arn:aws:ecs:r:1:cluster/default",
            "logs:1",
            "arn:aws:ecs:r:1:container-instance/" + instance,
            new Task.Overrides(List.of(), null),
            deployment,
            "daemon:logs",
            new Moment(tasks.size()),
            null,
            null,
            progress,
            TaskSetup.DEFAULT);
    tasks.add(task);
    return task;
  }

  private DaemonPlan plan(Moment now) {
    return plan(environment(), now);
  }

  private DaemonPlan plan(Environment environment, Moment now) {
    return EnvironmentReview.plan(
        environment,
        EnvironmentReviewTest::definition,
        instances,
        tasks,
        new Health(now, Duration.ofSeconds(40)));
  }

  /** What each instance that lacks its daemon gets of {@code deployment}. */
  private static SortedMap<String, String> starts(DaemonPlan plan, String deployment) {
    return plan.starts().getOrDefault(deployment, new TreeMap<>());
  }

  private DaemonPlan plan() {
    return plan(NOW);
  }

  @Test
  void eachInstanceWithoutTheDaemonGetsIt() {
    instance("a");
    instance("b");
    task("a", NEW, TaskStatus.RUNNING, 0);
    assertThat(starts(plan(), NEW)).containsOnlyKeys("b");
    assertThat(plan().isUnderway()).isTrue();
    task("b", NEW, TaskStatus.PENDING, 0);
    assertThat(plan().starts()).isEmpty();
    assertThat(plan().isUnderway()).isTrue();
    tasks.removeLast();
    task("b", NEW, TaskStatus.RUNNING, 0);
    assertThat(plan())
        .isEqualTo(new DaemonPlan(new TreeMap<>(), List.of(), List.of(), false, List.of(), null));
  }

  @Test
  void anOlderDaemonHasToStopBeforeTheNewOneStarts() {
    instance("a");
    Task old = task("a", OLD, TaskStatus.RUNNING, 0);
    assertThat(plan().stops()).containsExactly(old);
    assertThat(plan().starts()).isEmpty();
    tasks.set(0, old.with(old.progress().toStop("why")));
    assertThat(plan())
        .isEqualTo(new DaemonPlan(new TreeMap<>(), List.of(), List.of(), true, List.of(), null));
    tasks.clear();
    task("a", OLD, TaskStatus.STOPPED, 0);
    assertThat(starts(plan(), NEW)).containsOnlyKeys("a");
  }

  @Test
  void onlyWhereItMayRunItIsMissed() {
    instance("none");
    instance("lost", true, false, 1_000, "family:other");
    instance("drained", false, true, 1_000, "family:other");
    assertThat(plan())
        .isEqualTo(new DaemonPlan(new TreeMap<>(), List.of(), List.of(), false, List.of(), null));
    instance("full", true, true, 10, "family:other");
    assertThat(plan())
        .isEqualTo(
            new DaemonPlan(
                new TreeMap<>(),
                List.of("full"),
                List.of(),
                false,
                List.of("full"),
                plan().reason()));
    assertThat(WaitWords.line(Objects.requireNonNull(plan().reason())))
        .contains("On 1 instance, too little");
  }

  @Test
  void aDrainedInstanceKeepsItsDaemonUntilNothingElseIsToRunThere() {
    instance("a", false, true, 1_000, "family:other");
    Task daemon = task("a", NEW, TaskStatus.RUNNING, 0);
    assertThat(plan().stops()).isEmpty();
    instances.clear();
    instance("a", false, true, 1_000, "daemon:logs");
    assertThat(plan().stops()).containsExactly(daemon);
  }

  @Test
  void aDaemonThatEndsSoonStartsAgainAfterAPauseAndIsAFailureUntilItRuns() {
    instance("a");
    task("a", NEW, TaskStatus.STOPPED, NOW.millis() - 1);
    assertThat(plan().starts()).isEmpty();
    assertThat(plan().failed()).containsExactly("a");
    assertThat(plan().isUnderway()).as("others need not wait for it").isFalse();
    Moment later = new Moment(NOW.millis() + 1_000);
    assertThat(starts(plan(later), NEW)).containsOnlyKeys("a");
    task("a", NEW, TaskStatus.PENDING, 0);
    assertThat(plan(later).failed()).containsExactly("a");
    assertThat(plan(later).reason()).isEqualTo(new WaitReason.Failing());
    tasks.removeLast();
    task("a", NEW, TaskStatus.RUNNING, later.millis());
    assertThat(plan(later).failed()).isEmpty();
  }

  @Test
  void eachRestartIsANewTask() {
    instance("a");
    String first = starts(plan(), NEW).get("a");
    assertThat(starts(plan(), NEW)).as("whoever looks says the same").containsEntry("a", first);
    task("a", NEW, TaskStatus.STOPPED, 0);
    assertThat(starts(plan(), NEW).get("a")).isNotEqualTo(first);
  }

  @Test
  void aBadDeploymentCostsOneInstanceItsDaemonAndThatGetsAGoodOneBack() {
    for (String id : List.of("a", "b", "c")) {
      instance(id);
      task(id, OLD, TaskStatus.RUNNING, 0);
    }
    assertThat(plan().stops()).containsExactly(tasks.getFirst());
    tasks.set(0, tasks.getFirst().with(tasks.getFirst().progress().ended("replaced", NOW)));
    assertThat(starts(plan(), NEW)).containsOnlyKeys("a");
    assertThat(plan().stops()).isEmpty();
    task("a", NEW, TaskStatus.RUNNING, NOW.millis());
    assertThat(plan().stops()).as("it has yet to prove itself").isEmpty();
    assertThat(plan(new Moment(NOW.millis() + 40_000)).stops())
        .as("now it has")
        .isEqualTo(tasks.subList(1, 3));
    tasks.removeLast();
    task("a", NEW, TaskStatus.STOPPED, NOW.millis() - 5_000);
    assertThat(starts(plan(), OLD)).containsOnlyKeys("a");
    assertThat(plan().stops()).isEmpty();
    assertThat(plan().failed()).containsExactly("a");
    assertThat(plan().isUnderway()).isTrue();
  }

  @Test
  void whatWasEverywhereOnceNeedsNobodyToFallBackOn() {
    instance("a");
    task("a", OLD, TaskStatus.STOPPED, 0);
    task("a", NEW, TaskStatus.STOPPED, NOW.millis() - 5_000);
    Environment deployed = environment().found(false, List.of());
    assertThat(plan(deployed, new Moment(NOW.millis() + 5_000)).starts()).containsOnlyKeys(NEW);
  }

  @Test
  void noDaemonMakesWayForOneThatHasNoRoomThere() {
    instance("a", true, true, -1, "family:other");
    task("a", OLD, TaskStatus.RUNNING, 0);
    assertThat(plan().stops()).isEmpty();
    assertThat(plan().failed()).containsExactly("a");
    assertThat(plan().isUnderway()).as("it runs nowhere so far").isTrue();
    instance("b");
    task("b", NEW, TaskStatus.RUNNING, 0);
    assertThat(plan().isUnderway()).as("it runs wherever it can").isFalse();
  }

  @Test
  void whereTheNewOneHasNoRoomTheOldOneComesBack() {
    instance("a", true, true, 100, "family:other");
    instance("full", true, true, 10, "family:other");
    task("a", NEW, TaskStatus.STOPPED, 0);
    Environment larger =
        environment().with("logs:2", "token").deploying("larger", "token", new Moment(2));
    assertThat(plan(larger, NOW).starts()).containsOnlyKeys(NEW);
    assertThat(starts(plan(larger, NOW), NEW)).containsOnlyKeys("a");
    assertThat(plan(larger, NOW).failed()).containsExactly("a", "full");
  }
}
