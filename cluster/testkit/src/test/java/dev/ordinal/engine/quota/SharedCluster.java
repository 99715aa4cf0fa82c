package dev.ordinal.engine.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Operation;
import dev.ordinal.client.Transaction;
import dev.ordinal.engine.repair.CounterAudit;
import dev.ordinal.engine.repair.Discrepancy;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A simulated cluster with the definition {@code part}: 250 CPU units and 10 MiB. */
record SharedCluster(SimulatedCluster cluster) implements AutoCloseable {
  static final String NAME = "default";

  static SharedCluster start(int cpu) {
    return start(SimulatedCluster.builder(), InstanceSpec.of(cpu, 1_000));
  }

  static SharedCluster start(SimulatedCluster.Builder settings, InstanceSpec instance) {
    SimulatedCluster cluster = settings.start();
    cluster.addInstance(instance);
    cluster.define("part", 250, 10);
    return new SharedCluster(cluster);
  }

  void limit(String share, long cpu) {
    cluster.shares().setQuota(share, Amounts.NONE, Amounts.UNLIMITED.withCpu(cpu));
  }

  /** Reads the counters in the store, which a fault can set apart from the tasks. */
  Resources used(String share) {
    return Sharing.usage(cluster.catalog(), NAME, share);
  }

  JsonNode call(String operation, String json) {
    return cluster.call(operation, json.replace('\'', '"'));
  }

  /** Registers a definition whose container has these further fields. */
  void define(String family, String fields) {
    call(
        "RegisterTaskDefinition",
        ("{'family': '%s', 'containerDefinitions':"
                + " [{'name': 'c', 'image': 'c', 'cpu': 250, 'memory': 10, %s}]}")
            .formatted(family, fields));
  }

  JsonNode run(String family, int count, String share) {
    return call(
        "RunTask",
        "{'taskDefinition': '%s', 'count': %d, 'tags': %s}".formatted(family, count, tags(share)));
  }

  void serve(String family, int count, String share) {
    call(
        "CreateService",
        "{'serviceName': 'web', 'taskDefinition': '%s', 'desiredCount': %d, 'tags': %s}"
            .formatted(family, count, tags(share)));
  }

  static String tags(String share) {
    return "[{'key': 'ordinal:share', 'value': '%s'}]".formatted(share);
  }

  static Wish.Run wish(String name) {
    return Wish.run(name, "part", all -> all.stream().findFirst());
  }

  /** The tasks that run once the cluster has settled. */
  List<Task> running() {
    cluster.settle();
    return cluster.running();
  }

  void stopAll() {
    cluster.running().forEach(task -> cluster.call("StopTask", Map.of("task", task.id())));
    cluster.settle();
  }

  String why(String name) {
    return cluster.call("GetDiagnosis", Map.of("name", name)).path("sentences").toString();
  }

  List<String> audit() {
    return new CounterAudit(cluster.catalog(), NAME).all().stream().map(Discrepancy::text).toList();
  }

  void write(Operation... operations) {
    Transaction.Builder transaction = Transaction.blind();
    Stream.of(operations).forEach(transaction::operation);
    assertThat(cluster.client().commit(transaction.build()).isCommitted()).isTrue();
  }

  /** A new task like {@code model}, as a scheduler without the engine would make it. */
  static Task copy(Task model, String id) {
    List<Container> containers =
        model.progress().containers().stream()
            .map(each ->
                new Container(
                    each.containerArn() + id,
                    each.taskArn().replace(model.id(), id),
                    each.name(),
                    TaskStatus.PENDING,
                    null,
                    null,
                    List.of(),
                    new Container.Spec(null, null, null, null, null),
                    Container.Observed.NOTHING))
            .toList();
    return new Task(
        model.taskArn().replace(model.id(), id),
        model.clusterArn(),
        model.taskDefinitionArn(),
        model.containerInstanceArn(),
        model.overrides(),
        null,
        model.group(),
        model.createdAt(),
        model.cpu(),
        model.memory(),
        Task.Progress.begun(containers),
        TaskSetup.DEFAULT);
  }

  boolean launch(Catalog seen, Task task, int cpu) {
    Need need = new Need(cpu, 10, List.of(), List.of());
    return cluster
        .store()
        .launch(seen, List.of(new Launch(List.of(task), need, false, false)), true);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
