package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.ServiceSummary;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mounts die, hang or crawl. Tasks leave only the dead ones, and only for a working one. */
class DeadMountsIT {
  private static final Duration FOR_GOOD = Duration.ofDays(1);
  private static final String ID = "fs-1";

  @AutoClose private final SimulatedCluster cluster = SimulatedCluster.start();
  private final WatchedService web = new WatchedService(cluster);

  @BeforeEach
  void start() {
    cluster.addInstances(2, InstanceSpec.of(1_024, 1_024).withFileSystem(ID));
    web.call(
        "RegisterTaskDefinition",
        """
        {'family': 'web',
         'volumes': [{'name': 'data', 'efsVolumeConfiguration': {'fileSystemId': 'fs-1'}}],
         'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 10,
          'mountPoints': [{'sourceVolume': 'data', 'containerPath': '/d'}]}]}
        """);
    web.within(30, () -> assertThat(providers()).isEqualTo(2));
  }

  private long providers() {
    return cluster.catalog().instanceStates("default").stream()
        .filter(each -> Provided.by(each.instance(), Provided.fileSystem(ID)))
        .count();
  }

  /** Creates the service with one task, and returns its instance. */
  private SimulatedInstance create(String fields) {
    web.call(
        "CreateService",
        "{'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': 1%s}".formatted(fields));
    web.awaitDeployment();
    return busy();
  }

  private SimulatedInstance busy() {
    cluster.advanceUntil(() -> !cluster.running().isEmpty());
    return cluster.instance(cluster.running().getFirst().instanceId());
  }

  private SimulatedInstance other(SimulatedInstance one) {
    return cluster.instances().stream().filter(each -> !each.equals(one)).findAny().orElseThrow();
  }

  /** Commits something each minute, because the agents' clocks skip idle time. */
  private void assertTheTaskStays() {
    for (int minute = 0; minute < 7; minute++) {
      var _ = cluster.define("other", 1, 10);
      cluster.advance(Duration.ofMinutes(1));
    }
    assertThat(cluster.tasks()).hasSize(1).noneMatch(task -> task.progress().isToStop());
  }

  private Diagnosis.Cause state() {
    Inspector inspector =
        new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()));
    return ServiceSummary.list(inspector, new ServiceSummary.Query(null, null, null, null))
        .rows()
        .getFirst()
        .state();
  }

  @ParameterizedTest
  @CsvSource({"100, 200", "0, 100", "100, 100"})
  void aServiceLeavesADeadMountWithinNinetySeconds(int minimum, int maximum) {
    SimulatedInstance broken = create(WatchedService.limits(minimum, maximum));
    String first = web.running().getFirst();

    broken.breakMount(ID, FOR_GOOD);

    web.within(90, () -> assertThat(other(broken).runningTasks()).hasSize(1));
    web.within(90, () -> assertThat(broken.runningTasks()).isEmpty());
    web.within(60, () -> assertThat(state()).isEqualTo(Diagnosis.Cause.OK));
    assertThat(web.diagnose(first).sentences().getFirst()).contains("cut off from the volume data");
    assertThat(cluster.tasks()).hasSize(2).noneMatch(AttemptEnd::hasEndedUnasked);
  }

  @Test
  void withoutAWorkingMountATaskStaysAndSaysSoUntilARemount() {
    SimulatedInstance own = create("");
    List<String> first = web.running();
    other(own).breakMount(ID, FOR_GOOD);
    own.breakMount(ID, Duration.ofSeconds(110));

    web.within(90, () -> assertThat(state()).isEqualTo(Diagnosis.Cause.UNHEALTHY));
    assertThat(web.why()).contains("cannot use its volume data", "not connected");
    assertThat(web.diagnose(first.getFirst()).cause()).isEqualTo(Diagnosis.Cause.UNHEALTHY);
    assertThat(web.running()).isEqualTo(first);

    web.within(180, () -> assertThat(own.runningTasks()).hasSize(1).isNotEqualTo(first));
    web.within(60, () -> assertThat(state()).isEqualTo(Diagnosis.Cause.OK));
  }

  @Test
  void aTaskThatCannotBeKilledCostsOnlyItsOwnResources() {
    SimulatedInstance broken = create(WatchedService.limits(0, 100));
    broken.hangMount(ID, FOR_GOOD);

    web.within(360, () -> assertThat(other(broken).runningTasks()).hasSize(1));
    web.within(60, () -> assertThat(state()).isEqualTo(Diagnosis.Cause.OK));
    assertThat(web.why()).contains("cannot be killed");
    assertThat(
            cluster.catalog().fleet("default").instance(broken.id()).orElseThrow().free().memory())
        .isEqualTo(1_014);

    web.call(
        "StartTask",
        "{'taskDefinition': '%s', 'containerInstances': ['%s']}"
            .formatted(cluster.define("plain", 1, 10), broken.arn()));
    web.within(10, () -> assertThat(broken.runningTasks()).hasSize(2));
  }

  @Test
  void aStopEndsAStartThatHangsOnAMount() {
    cluster.instances().forEach(each -> each.hangMount(ID, FOR_GOOD));
    String task =
        web.call("RunTask", "{'taskDefinition': 'web'}").at("/tasks/0/taskArn").asString();
    cluster.advance(Duration.ofSeconds(5));
    web.call("StopTask", "{'task': '%s'}".formatted(task));
    web.within(45, () -> assertThat(cluster.tasks()).allMatch(each -> each.progress().isStopped()));
  }

  @Test
  void theEndOfAServersOutageStopsNoTaskThatIsAboutToRecover() {
    SimulatedInstance own = create("");
    other(own).hangMount(ID, Duration.ofSeconds(150));
    own.hangMount(ID, Duration.ofSeconds(210));
    assertTheTaskStays();
  }

  @Test
  void aTaskStaysIfItsConstraintAllowsNoOtherProvider() {
    SimulatedInstance own = cluster.instances().getFirst();
    web.call(
        "PutAttributes",
        "{'attributes': [{'name': 'role', 'value': 'db', 'targetId': '%s'}]}".formatted(own.arn()));
    SimulatedInstance _ =
        create(
            WatchedService.limits(0, 100)
                + ", 'placementConstraints': [{'type': 'memberOf',"
                + " 'expression': 'attribute:role == db'}]");
    own.hangMount(ID, Duration.ofMinutes(4));
    assertTheTaskStays();
  }

  @Test
  void slowChecksAndShortOutagesMoveNothing() {
    SimulatedInstance own = create("");
    own.slowMount(ID, Duration.ofSeconds(50), Duration.ofSeconds(110));
    for (int step = 0; step < 22; step++) {
      cluster.advance(Duration.ofSeconds(5));
      assertThat(providers()).isEqualTo(2);
    }
    cluster.advance(Duration.ofMinutes(1));
    own.hangMount(ID, Duration.ofSeconds(90));
    cluster.advance(Duration.ofMinutes(4));
    assertThat(cluster.tasks()).hasSize(1).noneMatch(task -> task.progress().isToStop());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aJobKeepsItsRetriesWhetherItNoticesTheDeadMountOrNot(boolean notices) {
    cluster.jobs().submit("job", JobSpec.of("web", 1));
    SimulatedInstance broken = busy();

    broken.breakMount(ID, FOR_GOOD);
    if (notices) {
      cluster.exit(broken.runningTasks().getFirst(), 1);
    }

    web.within(90, () -> assertThat(other(broken).runningTasks()).hasSize(1));
    assertThat(cluster.jobs().progress("job").failures()).isZero();
  }

  @Test
  void aProgramsOwnErrorIsBlamedOnNoMountEvenIfThatIsSlow() {
    cluster.jobs().submit("job", JobSpec.of("web", 1));
    SimulatedInstance own = busy();
    own.slowMount(ID, Duration.ofSeconds(30), FOR_GOOD);

    cluster.exit(own.runningTasks().getFirst(), 1);

    web.within(
        30,
        () ->
            assertThat(cluster.jobs().progress("job").status())
                .isEqualTo(JobProgress.Status.FAILED));
    assertThat(providers()).isEqualTo(2);
  }
}
