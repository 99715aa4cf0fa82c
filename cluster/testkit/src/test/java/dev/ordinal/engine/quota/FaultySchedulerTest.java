package dev.ordinal.engine.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.engine.repair.CounterAudit;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Port;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultySchedulerTest {
  private static final String NAME = SharedCluster.NAME;

  private final SharedCluster shared =
      SharedCluster.start(
          SimulatedCluster.builder().audit(false), InstanceSpec.of(600, 1_000).withGpus(1));
  private final SimulatedCluster cluster = shared.cluster();
  private final String instance = cluster.instances().getFirst().id();
  private final Key cpu = Keys.freeCpu(NAME, instance);
  private final CounterRepair repair = new CounterRepair(cluster.store(), NAME);

  /** What a faulty program has done to the rows of a running task. */
  enum Damage {
    CPU_HIGH,
    CPU_DELETED,
    CPU_TEXT,
    COUNT_LOW,
    USAGE_DELETED,
    GPU_HIGH,
    GPU_DELETED,
    PORT_DELETED,
    DEFINITION_DELETED,
    DEFINITION_TEXT
  }

  @AfterEach
  void close() {
    shared.close();
  }

  private Task started(String family) {
    shared.run(family, 1, "default");
    return shared.running().getFirst();
  }

  private void startAndDamage(Damage damage) {
    shared.limit("default", 500);
    shared.define(
        "full",
        "'portMappings': [{'containerPort': 80, 'hostPort': 80}],"
            + " 'resourceRequirements': [{'type': 'GPU', 'value': '0.5'}]");
    started("full");
    Key gpu = Keys.gpu(NAME, instance, "0");
    switch (damage) {
      case CPU_HIGH -> shared.write(Operation.add(cpu, 1));
      case CPU_DELETED -> shared.write(Operation.delete(cpu));
      case CPU_TEXT -> shared.write(Operation.delete(cpu), Operation.put(cpu, Value.of("x")));
      case COUNT_LOW -> shared.write(Operation.add(Keys.count(NAME, ClusterCounter.RUNNING), -1));
      case USAGE_DELETED -> shared.write(Operation.deleteRange(Keys.USAGE.under()));
      case GPU_HIGH -> shared.write(Operation.add(gpu, 1));
      case GPU_DELETED -> shared.write(Operation.delete(gpu));
      case PORT_DELETED ->
          shared.write(
              Operation.delete(Keys.port(NAME, instance, new Port(Port.Protocol.TCP, 80))));
      case DEFINITION_TEXT ->
          shared.write(
              Operation.put(Keys.DEFINITIONS.key("full", "0000000001"), Value.of("x")),
              Operation.add(cpu, 1));
      case DEFINITION_DELETED ->
          shared.write(
              Operation.delete(Keys.DEFINITIONS.key("full", "0000000001")), Operation.add(cpu, 1));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aTaskCanAlwaysStop(Damage damage) {
    startAndDamage(damage);
    shared.stopAll();
    assertThat(cluster.tasks()).allMatch(task -> task.progress().isStopped());
    assertThat(shared.audit()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void anInstanceCanAlwaysBeDeregistered(Damage damage) {
    startAndDamage(damage);
    cluster.call(
        "DeregisterContainerInstance", Map.of("containerInstance", instance, "force", true));
    assertThat(shared.audit()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void theAuditFindsDamageAndTheRepairCorrectsIt(Damage damage) {
    startAndDamage(damage);
    assertThat(shared.audit()).isNotEmpty();
    assertThat(repair.repair()).isNotEmpty();
    assertThat(shared.audit()).isEmpty();
    assertThat(free()).isEqualTo(350);
    assertThat(shared.used("default")).isEqualTo(new Resources(250, 10, 500));
    assertThat(shared.running()).hasSize(1);
  }

  private long free() {
    return cluster.catalog().instanceState(NAME, instance).orElseThrow().free().cpu();
  }

  @Test
  void aCorrectionStaysRightWhileTasksStart() {
    shared.write(Operation.add(cpu, -100));
    Catalog seen = cluster.catalog();
    Group correction =
        Objects.requireNonNull(new CounterAudit(seen, NAME).all().getFirst().correction());
    started("part");
    assertThat(
            cluster
                .client()
                .commit(Transaction.reading(seen.view()).group(correction).build())
                .isCommitted())
        .isTrue();
    assertThat(free()).isEqualTo(350);
  }

  @Test
  void theRepairKeepsTheRoomOfAnUnreadableTaskAndFreesThatOfADeletedOne() {
    Key task = Keys.TASKS.key(NAME, started("part").id());
    cluster.instances().getFirst().powerOff();
    shared.write(Operation.put(task, Value.of("{}")));
    assertThat(repair.repair()).isEmpty();
    assertThat(shared.audit()).singleElement().asString().contains("unreadable");
    shared.write(Operation.delete(task));
    assertThat(repair.repair()).isNotEmpty();
    assertThat(free()).isEqualTo(600);
    assertThat(shared.audit()).isEmpty();
  }

  @Test
  void aLaunchWithTooSmallANeedNeverRuns() {
    Task model = started("part");
    assertThat(shared.launch(cluster.catalog(), SharedCluster.copy(model, "cheap"), 1)).isTrue();
    assertNeverRuns("cheap", "needs 250 CPU units and was charged 1");
    assertThat(CounterRepair.count(cluster.catalog(), NAME)).isZero();
  }

  @Test
  void aLaunchWithoutItsPortNeverRunsAndLeavesThePortToItsOwner() {
    shared.define("server", "'portMappings': [{'containerPort': 80, 'hostPort': 80}]");
    Task model = started("server");
    assertThat(shared.launch(cluster.catalog(), SharedCluster.copy(model, "second"), 250)).isTrue();
    assertNeverRuns("second", "needs port 80");
  }

  @Test
  void anOldLaunchThatTookTooLittleRunsOnlyIfItFits() {
    Task model = started("part");
    launchUnchecked(model, "fits", 0);
    assertThat(shared.running()).hasSize(2);
    assertThat(free()).isEqualTo(100);
    launchUnchecked(model, "excess", 0);
    assertNeverRuns("excess", "has no room");
    assertThat(free()).isEqualTo(100);
  }

  @Test
  void anOldLaunchIsHeldToCeilingsAndPauses() {
    Task model = started("part");
    shared.limit("default", 250);
    launchUnchecked(model, "above", 250);
    assertNeverRuns("above", "ceiling");
    shared.limit("default", 500);
    shared.cluster().shares().pause("run-task");
    launchUnchecked(model, "paused", 250);
    assertNeverRuns("paused", "is paused");
    shared.cluster().shares().resume("run-task");
    launchUnchecked(model, "within", 250);
    assertThat(shared.running()).hasSize(2);
    assertThat(shared.used("default").cpu()).isEqualTo(500);
  }

  @Test
  void managersRestoreAChargeThatAProgramHasDropped() {
    shared.limit("default", 500);
    Task task = started("part");
    cluster.always(
        "counted", seen -> assertThat(Sharing.usage(seen, NAME, "default").cpu()).isEqualTo(250));
    shared.write(withoutCharge(task));
    cluster.advance(Duration.ofSeconds(15));
    assertThat(shared.audit()).isEmpty();
  }

  @Test
  void aNewTaskRepairsOnlyTheCountersThatAreTooHighOnItsInstance() {
    Task model = started("part");
    Key other = Keys.freeCpu(NAME, cluster.addInstance(InstanceSpec.of(600, 1_000)).id());
    shared.write(Operation.add(other, -1));

    launchUnchecked(model, "fits", 0);

    assertThat(shared.running()).hasSize(2);
    assertThat(shared.audit()).singleElement().asString().contains(other.text());
  }

  @Test
  void anOverbookedInstanceCanRegisterWithAnotherSize() {
    Task model = started("part");
    cluster.instances().getFirst().powerOff();
    cluster.advanceUntil(() -> !cluster.catalog().isConnected(NAME, instance));
    launchUnchecked(model, "fits", 0);
    launchUnchecked(model, "excess", 0);
    assertThat(repair.repair()).isNotEmpty();
    assertThat(free()).isEqualTo(-150);

    shared.call(
        "RegisterContainerInstance",
        """
        {'containerInstanceArn': '%s', 'totalResources': [
          {'name': 'CPU', 'type': 'INTEGER', 'integerValue': 800},
          {'name': 'MEMORY', 'type': 'INTEGER', 'integerValue': 1000}]}
        """
            .formatted(model.containerInstanceArn()));

    assertThat(free()).isEqualTo(50);
    assertThat(shared.audit()).isEmpty();
  }

  @Test
  void aServiceReplacesATaskDespiteAWrongCounter() {
    shared.serve("part", 1, "a");
    String first = shared.running().getFirst().id();
    shared.cluster().shares().pause("services");
    shared.write(Operation.add(cpu, 1));

    shared.stopAll();
    assertThat(cluster.tasks()).allMatch(task -> task.progress().isStopped());
    shared.cluster().shares().resume("services");

    cluster.advanceUntil(
        () -> cluster.running().stream().anyMatch(task -> !task.id().equals(first)));
    assertThat(shared.audit()).isEmpty();
  }

  private void launchUnchecked(Task model, String id, int charged) {
    Task task = SharedCluster.copy(model, id);
    shared.write(
        Operation.put(Keys.TASKS.key(NAME, id), Documents.write(task)),
        withoutCharge(task),
        Operation.add(cpu, -charged),
        Operation.add(Keys.freeMemory(NAME, instance), -10),
        Operation.add(Keys.count(NAME, ClusterCounter.PENDING), 1));
  }

  private static Operation withoutCharge(Task task) {
    return Operation.put(
        Charges.placedKey(task),
        Documents.write(
            new Placed(
                task.group(), task.progress().lastStatus(), TaskStatus.RUNNING, null, null)));
  }

  private void assertNeverRuns(String id, String reason) {
    cluster.advance(Duration.ofSeconds(15));
    Task.Progress end = cluster.catalog().task(NAME, id).orElseThrow().value().progress();
    assertThat(end.isStopped()).isTrue();
    assertThat(end.startedAt()).isNull();
    assertThat(end.stoppedReason()).contains(reason);
    assertThat(shared.audit()).isEmpty();
  }
}
