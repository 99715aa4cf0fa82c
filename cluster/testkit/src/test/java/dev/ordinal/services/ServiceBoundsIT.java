package dev.ordinal.services;

import static dev.ordinal.services.WatchedService.APART;
import static dev.ordinal.services.WatchedService.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The limits of a service hold for what really runs. */
@Tag("cluster")
class ServiceBoundsIT {
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();
  private final WatchedService web = new WatchedService(cluster);

  @BeforeEach
  void start() {
    web.addInstances(3);
    cluster.serviceScheduler();
    cluster.serviceScheduler();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy", "stop", "drain", "drain without agent", "scale"})
  void aDatabaseNeverRunsTwice(String change) {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(15)));
    web.create("'desiredCount': 1" + limits(0, 100));
    Task first = cluster.running().getFirst();
    SimulatedInstance home = cluster.instance(first.instanceId());
    cluster.always("at most one", _ -> assertThat(web.running()).hasSizeLessThan(2));
    switch (change) {
      case "deploy" -> web.update("'forceNewDeployment': true");
      case "stop" -> web.call("StopTask", "{'task': '%s'}".formatted(first.id()));
      case "drain" -> home.drain();
      case "drain without agent" -> {
        home.crashAgent();
        home.drain();
        cluster.advance(Duration.ofSeconds(45));
        home.restartAgent();
      }
      default -> {
        web.update("'desiredCount': 0");
        cluster.advance(Duration.ofSeconds(2));
        web.update("'desiredCount': 1");
      }
    }
    web.within(60, () -> assertThat(web.why()).contains("waits for 1 task to stop"));
    web.within(120, () -> assertThat(web.served()).hasSize(1).doesNotContain(first.id()));
  }

  static Stream<Arguments> unhealthyServices() {
    return Stream.of(
        Arguments.of("'desiredCount': 3", 3),
        Arguments.of("'desiredCount': 3" + limits(100, 150), 3),
        Arguments.of("'desiredCount': 3" + limits(100, 100), 2),
        Arguments.of("'desiredCount': 3" + limits(0, 100), 2),
        Arguments.of("'desiredCount': 3" + APART, 2),
        Arguments.of("'schedulingStrategy': 'DAEMON'", 2));
  }

  @ParameterizedTest
  @MethodSource("unhealthyServices")
  void tasksKeepRunningWhileAllChecksFail(String fields, int least) {
    cluster.taskBehavior(_ -> TaskBehavior.endless().unhealthyAfter(Duration.ofMinutes(1)));
    web.create(fields);
    List<String> first = web.running();
    cluster.taskBehavior(_ -> TaskBehavior.endless().unhealthyAfter(Duration.ZERO));
    cluster.always("enough run", _ -> assertThat(web.running()).hasSizeGreaterThanOrEqualTo(least));
    cluster.advance(Duration.ofSeconds(100));
    assertThat(web.why()).contains("fails its health check");
    assertThat(web.running().containsAll(first)).isEqualTo(least == 3);
    assertThat(web.served()).hasSizeGreaterThanOrEqualTo(least);

    cluster.taskBehavior(_ -> TaskBehavior.endless());
    web.within(
        600,
        () ->
            assertThat(web.served())
                .hasSize(3)
                .hasSameElementsAs(web.running())
                .hasSameElementsAs(healthy()));
  }

  private List<String> healthy() {
    return cluster.running().stream()
        .filter(task -> task.progress().healthStatus() == HealthStatus.HEALTHY)
        .map(Task::id)
        .toList();
  }

  @Test
  void anUnhealthyTaskIsNotServedBesideAHealthyOne() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().unhealthyAfter(Duration.ofMinutes(1)));
    web.create("'desiredCount': 1");
    cluster.taskBehavior(_ -> TaskBehavior.endless());
    web.update("'desiredCount': 2");
    cluster.advance(Duration.ofSeconds(10));
    cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofMinutes(2)));
    cluster.advance(Duration.ofSeconds(60));
    assertThat(web.running()).hasSize(2);
    assertThat(web.served()).hasSize(1).isEqualTo(healthy());
  }

  @Test
  void aDeploymentThatLacksRoomKeepsItsTasksWhenAllChecksFail() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().unhealthyAfter(Duration.ofMinutes(15)));
    web.begin("'desiredCount': 4" + APART);
    cluster.advance(Duration.ofSeconds(10));
    List<String> first = web.running();
    cluster.always("enough run", _ -> assertThat(web.running()).hasSizeGreaterThan(1));
    web.within(1_500, () -> assertThat(healthy()).hasSize(3).doesNotContainAnyElementsOf(first));
  }

  @Test
  void oldDaemonsDoNotStopTogetherWhenAllChecksFailInADeployment() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().unhealthyAfter(Duration.ofMinutes(1)));
    web.create("'schedulingStrategy': 'DAEMON'");
    cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofSeconds(90)));
    web.update("'forceNewDeployment': true");
    cluster.advance(Duration.ofSeconds(80));
    assertThat(web.running()).isNotEmpty();
    web.awaitDeployment();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'desiredCount': 3" + APART, "'schedulingStrategy': 'DAEMON'"})
  void aLostTaskIsNeitherCountedNorServedUntilItReturns(String fields) {
    web.create(fields);
    List<String> all = web.running();
    SimulatedInstance lost = cluster.instances().getFirst();
    lost.crashAgent();
    web.within(75, () -> assertThat(web.served()).hasSize(2));
    cluster.schedulers().forEach(SimulatedScheduler::restart);
    cluster.advance(Duration.ofSeconds(20));

    assertThat(web.served()).hasSize(2).doesNotContainAnyElementsOf(lost.runningTasks());
    assertThat(web.described().path("runningCount").asInt()).isEqualTo(2);
    assertThat(web.why()).contains("runs 2 of 3 tasks of web:1.", Phrases.shortId(lost.id()));
    lost.restartAgent();
    web.within(60, () -> assertThat(web.served()).hasSameElementsAs(all));
    assertThat(web.described().path("runningCount").asInt()).isEqualTo(3);
  }

  @Test
  void tasksOnFullDisksAreServedUntilAnotherIsReady() {
    web.create("'desiredCount': 3" + APART);
    List<String> all = web.running();
    cluster.instances().forEach(each -> each.fillDisk(Duration.ofMinutes(5)));
    cluster.advance(Duration.ofMinutes(2));
    assertThat(web.served()).hasSize(3).hasSameElementsAs(all);

    web.addInstances(1);
    web.within(60, () -> assertThat(web.served()).hasSize(1).doesNotContainAnyElementsOf(all));
  }

  @Test
  void aReplacedTaskSaysThatItsInstanceIsLost() {
    web.create("'desiredCount': 3" + APART);
    cluster.instances().getFirst().crashAgent();
    web.addInstances(1);
    web.within(
        180,
        () ->
            assertThat(cluster.tasks())
                .anySatisfy(task ->
                    assertThat(task.progress().stoppedReason()).endsWith("its instance is lost")));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 200})
  void aStuckDrainIsNamed(int maximum) {
    web.create("'desiredCount': 3" + APART + limits(100, maximum));
    SimulatedInstance drained = cluster.instances().getFirst();
    drained.drain();
    web.within(
        10,
        () ->
            assertThat(web.why())
                .contains(Phrases.shortId(drained.id()) + " cannot finish draining"));
  }

  @Test
  void aFailingInstanceIsNamedAndGetsTasksThatFitNowhereElse() {
    web.create("'desiredCount': 0" + APART);
    SimulatedInstance faulty = cluster.instances().getFirst();
    faulty.failStarts(Duration.ofSeconds(30));
    web.update("'desiredCount': 3");
    cluster.advance(Duration.ofSeconds(20));
    assertThat(web.why()).contains("failed on instance " + Phrases.shortId(faulty.id()));
    web.within(120, () -> assertThat(web.served()).hasSize(3));
  }

  @Test
  void inHostModeAPortIsDescribedAsItsOwnHostPort() {
    JsonNode answer =
        web.call(
            "RegisterTaskDefinition",
            """
            {'family': 'host', 'networkMode': 'host', 'containerDefinitions': [
              {'name': 'a', 'image': 'a', 'memory': 10, 'portMappings': [{'containerPort': 80}]}]}
            """);
    assertThat(answer.findValue("hostPort").asInt()).isEqualTo(80);
  }
}
