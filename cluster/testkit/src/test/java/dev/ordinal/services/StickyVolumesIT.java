package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.VolumeHome;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.machine.ContainerEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service stays with the data of its local volumes until the user gives that up. */
class StickyVolumesIT {
  private static final String SHARED =
      "'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true}";
  private static final String ONE = "'desiredCount': 1" + WatchedService.limits(0, 100);

  @AutoClose private final SimulatedCluster cluster = SimulatedCluster.start();
  private final WatchedService web = new WatchedService(cluster);

  @BeforeEach
  void start() {
    web.addInstances(3);
  }

  private void define(String volume, boolean isReadOnly) {
    web.call(
        "RegisterTaskDefinition",
        """
        {'family': 'web', 'volumes': [{'name': 'data', %s}],
         'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 10,
          'healthCheck': {'command': ['CMD', 'true']},
          'mountPoints': [{'sourceVolume': 'data', 'containerPath': '/d', 'readOnly': %s}]}]}
        """
            .formatted(volume, isReadOnly));
  }

  private void create(String fields) {
    web.call("CreateService", "{'serviceName': 'web', 'taskDefinition': 'web', " + fields + "}");
    web.awaitDeployment();
  }

  /** Creates the service with one task, and returns its instance. */
  private SimulatedInstance createOne(String fields) {
    define(SHARED, false);
    create(fields);
    return cluster.instance(places().getFirst());
  }

  /** The instance of each task that really runs. */
  private List<String> places() {
    return cluster.instances().stream()
        .flatMap(each -> each.runningTasks().stream().map(_ -> each.id()))
        .toList();
  }

  private void awaitPlaces(List<String> expected) {
    web.within(300, () -> assertThat(places()).containsExactlyInAnyOrderElementsOf(expected));
  }

  private void assertOnlyOn(List<String> instances) {
    assertThat(cluster.tasks()).extracting(Task::instanceId).isSubsetOf(instances);
  }

  private void release(String instance) {
    VolumeHome _ =
        cluster.store().change(draft -> VolumeHomes.release(draft, "default", "web", instance));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true} | false | true
          'dockerVolumeConfiguration': {'scope': 'shared'} | true | true
          'host': {'sourcePath': '/srv/db'} | false | true
          'host': {'sourcePath': 'site_db'} | false | true
          'host': {'sourcePath': '/etc/site'} | true | false
          'host': {'sourcePath': '/var/run/docker.sock'} | false | false
          'host': {'sourcePath': '/var/log'} | false | false
          'dockerVolumeConfiguration': {'scope': 'task'} | false | false
          'dockerVolumeConfiguration':{'scope':'shared','driverOpts':{'type':'nfs'}}|false|false
          """)
  void aDrainedServiceWaitsOnlyForDataThatIsOnItsMachine(
      String volume, boolean isReadOnly, boolean waits) {
    define(volume, isReadOnly);
    create(ONE);
    SimulatedInstance home = cluster.instance(places().getFirst());

    home.drain();
    cluster.advance(Duration.ofMinutes(1));

    assertThat(places()).hasSize(waits ? 0 : 1).doesNotContain(home.id());
    if (waits) {
      assertThat(web.diagnose("web").cause()).isEqualTo(Diagnosis.Cause.BLOCKED);
      assertThat(web.why())
          .contains("waits for its data", "is draining", "--release web")
          .contains(Phrases.shortId(home.id()));
      assertThat(web.described().path("events").toString()).contains("waits for its data");
      home.activate();
      awaitPlaces(List.of(home.id()));
      assertOnlyOn(List.of(home.id()));
    }
  }

  @Test
  void aLostTaskGetsNoReplacementAndCountsAgainWhenItsMachineReturns() {
    SimulatedInstance home = createOne("'desiredCount': 1");
    home.disconnect(Duration.ofMinutes(4));
    web.within(180, () -> assertThat(web.why()).contains("waits for its data", "Bring it back"));
    cluster.settle();
    web.within(60, () -> assertThat(web.diagnose("web").cause()).isEqualTo(Diagnosis.Cause.OK));
    assertThat(cluster.tasks()).hasSize(1);
  }

  @Test
  void onlyAReleaseGivesUpTheDataOfADeadMachine() {
    SimulatedInstance home = createOne(ONE);
    assertThatThrownBy(() -> release("")).hasMessageContaining("Drain that instance first");
    home.powerOff();
    web.call(
        "DeregisterContainerInstance",
        "{'containerInstance': '%s', 'force': true}".formatted(home.arn()));
    cluster.advance(Duration.ofHours(3));
    assertThat(web.why()).contains("has left the cluster");
    assertThat(places()).isEmpty();

    release("");

    web.within(60, () -> assertThat(places()).hasSize(1));
    web.within(
        60,
        () ->
            assertThat(VolumeHomes.all(cluster.catalog(), "default"))
                .extracting(VolumeHome::instance)
                .isEqualTo(places()));
    assertThat(web.described().path("events").toString())
        .contains(places().getFirst() + ") from now on. No data was copied");
  }

  @Test
  void aDrainFinishesAfterARelease() {
    SimulatedInstance home = createOne("'desiredCount': 1");
    home.drain();
    web.within(60, () -> assertThat(web.why()).contains("waits for its data", "finish draining"));
    assertThat(places()).containsExactly(home.id());
    release(Phrases.shortId(home.id()));
    web.within(120, () -> assertThat(places()).hasSize(1).doesNotContain(home.id()));
  }

  @Test
  void deploymentsCrashesPausesAndANewServiceOfThatNameFindTheData() {
    List<String> home = List.of(createOne("'desiredCount': 1").id());
    for (int round = 0; round < 3; round++) {
      web.update("'forceNewDeployment': true");
      web.awaitDeployment();
      cluster.exit(web.running().getFirst(), 1);
      awaitPlaces(home);
      web.update("'desiredCount': 0");
      awaitPlaces(List.of());
      web.update("'desiredCount': 1");
      awaitPlaces(home);
    }
    web.call("DeleteService", "{'service': 'web', 'force': true}");
    cluster.advance(Duration.ofHours(5));
    create(ONE);
    assertThat(places()).isEqualTo(home);
    assertOnlyOn(home);
  }

  @Test
  void eachReplicaWaitsForItsOwnDataWhileTheOthersGoOn() {
    define(SHARED, false);
    create("'desiredCount': 2" + WatchedService.limits(50, 200));
    List<String> homes = places();
    assertThat(homes).doesNotHaveDuplicates();

    cluster.instance(homes.getFirst()).drain();
    awaitPlaces(homes.subList(1, 2));
    cluster.exit(web.running().getFirst(), 1);
    cluster.advance(Duration.ofMinutes(1));
    assertThat(places()).isEqualTo(homes.subList(1, 2));
    assertThatThrownBy(() -> release("")).hasMessageContaining("Choose one with --instance");

    web.update("'desiredCount': 3");
    web.within(60, () -> assertThat(places()).hasSize(2).doesNotHaveDuplicates());
    cluster.instance(homes.getFirst()).activate();
    awaitPlaces(cluster.instances().stream().map(SimulatedInstance::id).toList());
  }

  @Test
  void aServiceThatHasShrunkDoesNotFallBackOnOutdatedData() {
    define(SHARED, false);
    create("'desiredCount': 2" + WatchedService.limits(0, 100));
    List<String> homes = places();
    web.update("'desiredCount': 1");
    web.within(60, () -> assertThat(places()).hasSize(1));
    SimulatedInstance kept = cluster.instance(places().getFirst());

    kept.drain();
    cluster.advance(Duration.ofMinutes(1));
    assertThat(places()).isEmpty();

    kept.activate();
    web.update("'desiredCount': 2");
    awaitPlaces(homes);
  }

  @Test
  void aTagLetsAServiceLeaveAndARunningTaskIsHeldOnceTheTagIsGone() {
    SimulatedInstance first =
        createOne(ONE + ", 'tags': [{'key': 'ordinal:sticky', 'value': 'false'}]");
    first.drain();
    web.within(60, () -> assertThat(places()).hasSize(1).doesNotContain(first.id()));
    cluster.settle();
    SimulatedInstance second = cluster.instance(places().getFirst());
    String arn = web.described().path("serviceArn").asString();
    String tag = "{'resourceArn': '%s', 'tags': [{'key': 'ordinal:sticky', 'value': '%s'}]}";
    assertThatThrownBy(() -> web.call("TagResource", tag.formatted(arn, "no")))
        .hasMessageContaining("true or false");

    web.call("TagResource", tag.formatted(arn, "true"));
    first.activate();
    second.drain();

    web.within(60, () -> assertThat(web.why()).contains("waits for its data"));
    awaitPlaces(List.of());
  }

  @Test
  void dataFromBeforeTheFirstRecordIsFoundInTheArchive() {
    SimulatedInstance home =
        createOne(ONE + ", 'tags': [{'key': 'ordinal:sticky', 'value': 'false'}]");
    web.update("'desiredCount': 0");
    cluster.advance(Duration.ofHours(3));
    new TaskRemoval(DirectStore.beside(cluster.store()))
        .archive(EndedTask.in(cluster.catalog(), "default").toList());
    assertThat(cluster.catalog().tasks("default", "service:web")).isEmpty();
    web.call(
        "UntagResource",
        "{'resourceArn': '%s', 'tagKeys': ['ordinal:sticky']}"
            .formatted(web.described().path("serviceArn").asString()));

    home.drain();
    web.update("'desiredCount': 1");

    web.within(60, () -> assertThat(web.why()).contains("waits for its data"));
    release("");
    web.within(60, () -> assertThat(places()).hasSize(1));
  }

  @Test
  void aMachineThatNeverStartedATaskHoldsNothing() {
    cluster.instances().forEach(each -> each.failStarts(Duration.ofSeconds(20)));
    define(SHARED, false);
    web.call("CreateService", "{'serviceName': 'web', 'taskDefinition': 'web', " + ONE + "}");
    cluster.advance(Duration.ofSeconds(15));
    assertThat(cluster.tasks()).isNotEmpty();
    assertThat(VolumeHomes.all(cluster.catalog(), "default")).isEmpty();
  }

  @Test
  void anotherServiceJoinsTheDataAndATaskElsewhereIsToldThatItLacksIt() {
    SimulatedInstance home = createOne(ONE);
    web.call("CreateService", "{'serviceName': 'copy', 'taskDefinition': 'web', " + ONE + "}");
    awaitPlaces(List.of(home.id(), home.id()));

    home.drain();
    String task =
        web.call("RunTask", "{'taskDefinition': 'web'}").at("/tasks/0/taskArn").asString();
    cluster.settle();
    assertThat(String.join(" ", web.diagnose(task).sentences()))
        .contains("does not see the data", Phrases.shortId(home.id()));
  }

  @Test
  void theAgentIsToldWhichVolumesMustExist() {
    cluster.instances().forEach(SimulatedInstance::drain);
    cluster.addInstance(InstanceSpec.of(1_024, 1_024).withFileSystem("unused"));
    List<List<String>> held = new ArrayList<>();
    cluster.onContainer(event -> {
      if (event.kind() == ContainerEvent.Kind.STARTED) {
        held.add(event.container().task().provisions().held());
      }
    });
    SimulatedInstance home = createOne(ONE);
    cluster.exit(web.running().getFirst(), 1);
    awaitPlaces(List.of(home.id()));
    assertThat(held).containsExactly(List.of(), List.of("data"));
  }

  @Test
  void noFaultMovesATaskAwayFromItsData() {
    cluster.serviceScheduler();
    define(SHARED, false);
    create("'desiredCount': 2");
    List<String> homes = places();
    for (int round = 0; round < 3; round++) {
      web.update("'forceNewDeployment': true");
      cluster.injectFaults(Duration.ofMinutes(3));
    }
    web.within(1_800, () -> assertThat(places()).hasSize(2));
    assertOnlyOn(homes);
  }
}
