package dev.ordinal.manager.scaler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCloud;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which work makes a pool grow, and when it shrinks. */
@OrdinalTest
class PoolDemandIT {
  private final SimulatedCluster cluster;
  private final ScaledCluster site;
  private final SimulatedCloud cloud;

  PoolDemandIT(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.site = new ScaledCluster(cluster);
    this.cloud = site.cloud;
    var _ = cloud.startScaler();
  }

  @Test
  void aBurstGetsTheMachinesThatItFillsAndTheyGoAfterIt() {
    site.addPool("spot", 10);
    site.submit("burst", 5);
    site.advanceMinutes(1);
    assertThat(site.why("burst"))
        .contains(
            "It waits for a new machine of the provider spot. Booting: "
                + cloud.machines().getFirst())
        .doesNotContain("Add one");

    site.awaitSuccess("burst");
    site.advanceMinutes(4);
    assertThat(cloud.machines()).hasSize(3);
    site.awaitMachines(0);
    site.advanceMinutes(1);

    assertThat(cloud.created()).hasSize(3);
    assertThat(cluster.catalog().forPlacement("default")).isEmpty();
    assertThat(cluster.catalog().all(MachinePoolRows.MACHINES)).isEmpty();
    assertThat(site.why("provider:spot"))
        .contains(
            "has 0 machines",
            "Creating 3 machines for 5 waiting tasks",
            "has joined after 2 min",
            "is idle, and drains",
            "is deleted");
  }

  @Test
  void workThatAMachineWouldNotStartCreatesNone() {
    site.addPool("spot", 2);
    cluster.define("huge", 2_048, 100);
    cluster.shares().setQuota("team", Amounts.NONE, Amounts.UNLIMITED.withCpu(100));
    cluster.shares().pause("services");
    cluster.jobs().submit("huge", JobSpec.of("huge", 1));
    cluster.jobs().submit("wide", JobSpec.gang("half", 5));
    cluster.jobs().submit("later", JobSpec.of("half", 1).after("huge"));
    cluster.jobs().submit("capped", JobSpec.of("half", 6).withShare("team"));
    cluster.jobs().submit("orphan", JobSpec.of("half", 1).withScheduler("absent"));
    site.ecs.call(
        "CreateService", "{'serviceName': 'web', 'taskDefinition': 'half', 'desiredCount': 1}");
    site.ecs.call(
        "RunTask",
        """
        {'taskDefinition': 'half', 'launchType': 'FARGATE',
         'placementConstraints': [{'type': 'memberOf', 'expression': 'attribute:rack == a'}]}
        """);
    site.advanceMinutes(1);

    assertThat(cloud.created()).isEmpty();
    assertThat(site.why("huge"))
        .contains("creates no machine for it: on a new machine, too little CPU");
    assertThat(site.why("wide")).contains("it may have at most 2 machines");
    assertThat(site.why("provider:spot")).contains("attribute:rack == a");

    cluster.shares().setQuota("team", Amounts.NONE, Amounts.UNLIMITED.withCpu(1_024));
    site.awaitSuccess("capped");
    assertThat(cloud.created()).hasSize(1);
  }

  @Test
  void aGangGetsAllItsMachinesOnceAndDaemonsCountOnEach() {
    site.addPool("spot", 10);
    cluster.define("logs", 100, 10);
    site.ecs.call(
        "CreateService",
        "{'serviceName': 'logs', 'taskDefinition': 'logs', 'schedulingStrategy': 'DAEMON'}");
    cluster.jobs().submit("gang", JobSpec.gang("half", 3));

    site.awaitSuccess("gang");
    site.awaitMachines(0);

    assertThat(cloud.created()).hasSize(3);
    assertThat(cluster.tasks())
        .filteredOn(task -> task.group().equals("service:logs"))
        .hasSize(3)
        .allMatch(task -> task.progress().wasStoppedByScheduler());
  }

  @Test
  void aServiceGrowsThePoolOfEachOfItsProviders() {
    site.addPool("steady", 10);
    site.addPool("spot", 10);
    site.ecs.call(
        "CreateService",
        """
        {'serviceName': 'web', 'taskDefinition': 'half', 'desiredCount': 6,
         'capacityProviderStrategy':
          [{'capacityProvider': 'steady', 'base': 2}, {'capacityProvider': 'spot', 'weight': 1}]}
        """);
    cloud.advanceUntil(() -> cluster.running().size() == 6);
    site.advanceMinutes(6);

    assertThat(cloud.created())
        .isEqualTo(cloud.created().stream().filter(cloud.machines()::contains).toList());
    assertThat(cloud.machines())
        .extracting(name -> name.replaceFirst("-.*", ""))
        .containsExactly("spot", "spot", "steady");
  }

  @Test
  void theBoundsHoldAndOnlyManagedScalingMovesThePool() {
    cloud.add(SimulatedCloud.pool("spot", 1, 2, ScaledCluster.SIZE), "");
    site.awaitMachines(1);
    String update =
        "{'name': 'spot', 'autoScalingGroupProvider': {'managedScaling': {'status': '%s'}}}";
    site.ecs.call("UpdateCapacityProvider", update.formatted("DISABLED"));
    site.submit("many", 10);
    site.advanceMinutes(3);
    assertThat(cloud.machines()).hasSize(1);
    assertThat(site.why("many")).contains("its managedScaling is not ENABLED");

    site.ecs.call("UpdateCapacityProvider", update.formatted("ENABLED"));
    site.awaitSuccess("many");
    site.advanceMinutes(10);
    assertThat(cloud.created()).hasSize(2);
    assertThat(cloud.machines()).hasSize(1);

    site.ecs.call("PutClusterCapacityProviders", "{'cluster': 'default', 'capacityProviders': []}");
    site.awaitMachines(0);
  }

  @Test
  void managedScalingSetsTheSpareCapacityAndTheSteps() {
    cloud.add(
        SimulatedCloud.pool("spot", 0, 10, ScaledCluster.SIZE),
        ", 'targetCapacity': 50, 'maximumScalingStepSize': 3");
    site.ecs.call(
        "RunTask",
        "{'taskDefinition': 'half', 'count': 4, 'capacityProviderStrategy':"
            + " [{'capacityProvider': 'spot'}]}");
    site.advanceMinutes(1);
    assertThat(cloud.machines()).hasSize(3);
    cloud.advanceUntil(() -> cluster.running().size() == 4);
    site.advanceMinutes(10);

    long busy = cluster.running().stream().map(Task::instanceId).distinct().count();
    assertThat(cloud.machines()).hasSize(2 * (int) busy);
    assertThat(
            site.ecs.error(
                "UpdateCapacityProvider",
                "{'name': 'spot', 'autoScalingGroupProvider': {'managedScaling':"
                    + " {'targetCapacity': 0}}}"))
        .contains("targetCapacity is 1 to 100, not 0");
  }

  @Test
  void machinesThatDifferFromTheirFileAreNotCreatedAgainAndAgain() {
    site.addPool("spot", 10);
    cloud.deviate(spec -> spec.withAttribute(CapacityProvider.ATTRIBUTE, "other"));
    site.ecs.call(
        "CreateService",
        "{'serviceName': 'web', 'taskDefinition': 'half', 'desiredCount': 1,"
            + " 'capacityProviderStrategy': [{'capacityProvider': 'spot'}]}");
    site.advanceMinutes(20);

    assertThat(cloud.created()).hasSize(1);
    assertThat(cloud.machines()).isEmpty();
    assertThat(site.why("web")).contains("differs from the pool's file");
  }

  @Test
  void aMachineStaysUntilTheDataOfItsServiceIsGivenUp() {
    String instance = startDatabase();
    site.ecs.call("UpdateService", "{'service': 'db', 'desiredCount': 0}");
    site.advanceMinutes(7);
    assertThat(site.why("provider:spot"))
        .contains("Only the data of a service keeps " + cloud.created().getFirst());

    var _ = cluster.store().change(draft -> VolumeHomes.release(draft, "default", "db", instance));
    site.awaitMachines(0);
  }

  @Test
  void aMachineWithDataOutlastsItsInstance() {
    String instance = startDatabase();
    cloud.lose(cloud.created().getFirst());
    site.advanceMinutes(7);
    assertThat(cloud.machines()).isEqualTo(cloud.created()).hasSize(1);

    site.ecs.call("UpdateService", "{'service': 'db', 'desiredCount': 0}");
    var _ = cluster.store().change(draft -> VolumeHomes.release(draft, "default", "db", instance));
    site.awaitMachines(0);
  }

  @Test
  void aMachineKeepsItsDataWhenItsPoolMovesToAnotherCluster() {
    String instance = startDatabase();
    site.ecs.call("UpdateService", "{'service': 'db', 'desiredCount': 0}");
    cloud.set(new MachinePool("spot", "other", 0, 10, ScaledCluster.SIZE, 600, 10));
    site.advanceMinutes(2);
    assertThat(cloud.machines()).hasSize(1);

    var _ = cluster.store().change(draft -> VolumeHomes.release(draft, "default", "db", instance));
    site.awaitMachines(0);
  }

  /** Returns the ID of its instance. */
  private String startDatabase() {
    site.addPool("spot", 10);
    site.ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'db',
         'volumes': [{'name': 'data',
                      'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true}}],
         'containerDefinitions': [{'name': 'db', 'image': 'any', 'memory': 10,
          'mountPoints': [{'sourceVolume': 'data', 'containerPath': '/d'}]}]}
        """);
    site.ecs.call(
        "CreateService", "{'serviceName': 'db', 'taskDefinition': 'db', 'desiredCount': 1}");
    site.advanceMinutes(3);
    return cluster.running().getFirst().instanceId();
  }

  @Test
  void machinesThatAreTooSmallAreNoticedBeforeTheyHaveSettled() {
    cloud.add(new MachinePool("spot", "default", 0, 10, ScaledCluster.SIZE, 600, 10), "");
    cloud.deviate(_ -> InstanceSpec.of(256, 1_024));
    site.submit("one", 1);
    site.advanceMinutes(6);

    assertThat(cloud.created()).hasSize(1);
    assertThat(cloud.machines()).isEmpty();
    assertThat(site.why("one")).contains("differs from the pool's file");
  }

  @Test
  void aJobThatItsSchedulerHoldsBackKeepsNoMachine() {
    cloud.add(new MachinePool("spot", "default", 0, 10, ScaledCluster.SIZE, 600, 10), "");
    cluster.jobs().schedule("mine", _ -> new JobPlan());
    cluster.jobs().submit("held", JobSpec.of("half", 1).withScheduler("mine"));
    site.advanceMinutes(5);

    assertThat(cloud.created()).hasSize(1);
    assertThat(cloud.machines()).isEmpty();
    assertThat(site.why("provider:spot")).contains("its scheduler has declined");
  }

  @Test
  void aSandboxThatNewMachinesCannotEnforceGetsNone() {
    site.addPool("spot", 10);
    Sandbox special = new Sandbox(128, 256, "runsc");
    cluster.store().update(draft -> Sandboxes.put(draft, "default", "exams", special));
    cluster.jobs().submit("exam", JobSpec.of("half", 1).withShare("exams"));
    cloud.advance(Duration.ofSeconds(10));
    assertThat(cloud.created()).isEmpty();
    assertThat(site.why("provider:spot")).contains("runsc");

    cluster.store().update(draft -> Sandboxes.put(draft, "default", "exams", Sandbox.USUAL));
    site.awaitMachines(1);
  }

  @Test
  void aPoolThatIsOffLeavesItsProviderTheUnmarkedMachines() {
    cluster.addInstance(InstanceSpec.of(1_024, 1_024));
    site.ecs.call(
        "CreateCapacityProvider",
        "{'name': 'spot', 'autoScalingGroupProvider': {'autoScalingGroupArn': 'g'}}");
    site.ecs.call(
        "PutClusterCapacityProviders", "{'cluster': 'default', 'capacityProviders': ['spot']}");
    cloud.set(SimulatedCloud.pool("spot", 0, 10, ScaledCluster.SIZE));
    cloud.advance(Duration.ofSeconds(10));

    site.ecs.call(
        "RunTask",
        "{'taskDefinition': 'half', 'capacityProviderStrategy': [{'capacityProvider': 'spot'}]}");
    assertThat(cluster.tasks()).hasSize(1);
  }

  @Test
  void aPoolSaysThatTheFeatureLevelIsTooLow() {
    Versions.putManager(cluster.store(), ManagerVersion.at("http://old.invalid:1", "0.9.0"));
    cloud.add(SimulatedCloud.pool("spot", 1, 10, ScaledCluster.SIZE), "");
    cloud.advance(Duration.ofSeconds(10));

    assertThat(cloud.created()).isEmpty();
    assertThat(site.why("provider:spot")).contains("pools need the feature level 0.10");
  }
}
