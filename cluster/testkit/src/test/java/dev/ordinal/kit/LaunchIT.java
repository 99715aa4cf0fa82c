package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What several schedulers start that have seen the same two instances, each with capacity for one
 * task.
 */
@OrdinalTest(shippedSchedulers = false)
class LaunchIT {
  private SimulatedCluster cluster;
  private SimulatedEcs ecs;
  private ClusterStore store;
  private Catalog seen;
  private String first;
  private String second;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    ecs = new SimulatedEcs(cluster);
    store = cluster.store();
    cluster.addInstances(2, 1_024, 1_000);
    define("large", 1_000);
    define("small", 100);
    define("tiny", 1);
    seen = store.current();
    List<String> instances =
        seen.instanceStates("default").stream().map(InstanceState::id).toList();
    first = instances.getFirst();
    second = instances.getLast();
  }

  private void define(String family, int cpu) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'containerDefinitions': [
          {'name': 'app', 'image': 'any', 'cpu': %d, 'memory': 5}]}
        """
            .formatted(family, cpu));
  }

  private boolean launch(String id, String family, boolean isAlone, String... instances) {
    return store.launch(
        seen, List.of(engine().launch(template(family, isAlone), id, List.of(instances))), false);
  }

  private Engine engine() {
    return new Engine(store, cluster.realm());
  }

  private TaskTemplate template(String family, boolean isAlone) {
    return TaskTemplate.of(
        "default",
        seen.definition(family).orElseThrow(),
        new Rules("test", List.of(), isAlone, List.of()),
        "test");
  }

  private Task task(String id) {
    return store.current().task("default", id).orElseThrow().value();
  }

  private Map<Conflict, Long> conflicts() {
    return store.figures("test", null).conflicts();
  }

  @Test
  void aTaskGoesToTheNextNamedInstanceIfAnotherWasFaster() {
    assertThat(launch("one", "large", false, first, second)).isTrue();
    assertThat(launch("two", "large", false, first, second)).isTrue();
    long full = store.current().order();
    assertThat(launch("three", "large", false, first, second)).isFalse();
    assertThat(task("one").instanceId()).isEqualTo(first);
    assertThat(task("two").instanceId()).isEqualTo(second);
    assertThat(conflicts()).isEqualTo(Map.of(Conflict.ROOM, 1L));
    assertThat(store.figures("test", null).losses())
        .singleElement()
        .satisfies(loss -> assertThat(loss.key()).startsWith("ecs/free/default/" + second))
        .satisfies(loss -> assertThat(loss.order()).isBetween(full, store.current().order()));
  }

  @Test
  void aDrainedInstanceRefusesItsTasksAndNoOthers() {
    ecs.call(
        "UpdateContainerInstancesState",
        "{'containerInstances': ['%s'], 'status': 'DRAINING'}".formatted(first));
    assertThat(launch("one", "small", false, first)).isFalse();
    assertThat(launch("two", "small", false, first, second)).isTrue();
    assertThat(task("two").instanceId()).isEqualTo(second);
    assertThat(conflicts()).isEqualTo(Map.of(Conflict.INSTANCE, 1L));
  }

  @Test
  void aTaskThatMustBeAloneRefusesOnlyOthersOfItsGroup() {
    assertThat(launch("one", "small", true, first)).isTrue();
    assertThat(launch("two", "small", true, first)).isFalse();
    assertThat(conflicts()).isEqualTo(Map.of(Conflict.TASKS, 1L));
    assertThat(launch("three", "small", false, first)).isTrue();
    assertThat(launch("four", "small", true, first, second)).isTrue();
    assertThat(task("four").instanceId()).isEqualTo(second);
  }

  @Test
  void tasksThatAreTooLargeToBeNamedTwiceGoToTheirBestInstance() {
    Task.Overrides.OfContainer large =
        new Task.Overrides.OfContainer("app", List.of("€".repeat(8_000)), null);
    TaskTemplate tasks = template("tiny", false).with(new Task.Overrides(List.of(large), null));
    List<Launch> launches =
        IntStream.range(0, 100)
            .mapToObj(number -> engine().launch(tasks, "task-" + number, List.of(first, second)))
            .toList();
    assertThat(store.launch(seen, launches, true)).isTrue();
    assertThat(store.latest().tasksOn("default", first)).hasSize(100);
  }

  @Test
  void aRefusedStartNamesTheInstanceThatWasAskedForAndNoOther() {
    String start =
        "{'taskDefinition': 'large', 'containerInstances': ['%s', 'unknown']}".formatted(first);
    assertThat(ecs.call("StartTask", start).path("tasks")).hasSize(1);
    assertThat(ecs.call("StartTask", start).path("failures"))
        .extracting(failure -> failure.path("reason").asString())
        .containsExactlyInAnyOrder("RESOURCE:CPU", "MISSING");
  }

  @Test
  void aTaskThatMustBeAloneAvoidsAPlainOneOfItsGroupThatWasFaster() {
    assertThat(launch("plain", "small", false, first)).isTrue();
    assertThat(launch("brief", "small", false, first)).isTrue();
    stopAndAwait("brief");

    assertThat(launch("alone", "small", true, first)).isFalse();
    assertThat(launch("alone", "small", true, first, second)).isTrue();
    assertThat(task("alone").instanceId()).isEqualTo(second);
  }

  @Test
  void aForgottenTaskLeavesNoMarkOnItsInstance() {
    assertThat(launch("plain", "small", false, first)).isTrue();
    stopAndAwait("plain");

    assertThat(store.forget(new Moment(Long.MAX_VALUE))).isOne();

    assertThat(launch("alone", "small", true, first)).isTrue();
  }

  private void stopAndAwait(String id) {
    ecs.call("StopTask", "{'task': '%s'}".formatted(id));
    cluster.advanceUntil(() -> task(id).progress().isStopped());
  }
}
