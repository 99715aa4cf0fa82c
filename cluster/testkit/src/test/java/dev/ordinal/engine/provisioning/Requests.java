package dev.ordinal.engine.provisioning;

import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Calls {@code RunTask} for Fargate. The family {@code cN} takes N CPU units. */
record Requests(SimulatedCluster cluster) {
  static final String TOGETHER = tag("ordinal:together", "true");

  Requests {
    for (int cpu : List.of(256, 512, 1_024)) {
      cluster.define("c" + cpu, cpu, 10);
    }
  }

  /** Adds one instance with this many CPU units, and fills it with tasks of 256. */
  List<String> fill(int cpu) {
    cluster.addInstance(InstanceSpec.of(cpu, 1_000));
    List<String> ids = ids(run("c256", ", 'count': " + cpu / 256));
    cluster.settle();
    return ids;
  }

  static String tag(String key, String value) {
    return ", 'tags': [{'key': '%s', 'value': '%s'}]".formatted(key, value);
  }

  JsonNode call(String operation, String body) {
    return new SimulatedEcs(cluster).call(operation, body);
  }

  String error(String operation, String body) {
    return new SimulatedEcs(cluster).error(operation, body);
  }

  JsonNode run(String family, String more) {
    return call(
        "RunTask", "{'taskDefinition': '%s', 'launchType': 'FARGATE'%s}".formatted(family, more));
  }

  /** Asks for one task, and returns its ID. */
  String one(String family, String more) {
    return ids(run(family, more)).getFirst();
  }

  static List<String> ids(JsonNode answer) {
    return field(answer, "taskArn").stream().map(arn -> Realm.name(Realm.Kind.TASK, arn)).toList();
  }

  static List<String> field(JsonNode answer, String name) {
    return answer.path("tasks").valueStream().map(task -> task.path(name).asString()).toList();
  }

  JsonNode describe(String id) {
    return call("DescribeTasks", "{'tasks': ['%s'], 'include': ['TAGS']}".formatted(id))
        .at("/tasks/0");
  }

  List<String> statuses(String... ids) {
    return Stream.of(ids).map(id -> describe(id).path("lastStatus").asString()).toList();
  }

  /** Stops a task, and lets the cluster settle. */
  void stop(String id) {
    call("StopTask", "{'task': '%s'}".formatted(id));
    cluster.settle();
  }

  void limit(boolean alwaysWaits, long waitSeconds, int waitingMax) {
    ClusterLimits limits = new ClusterLimits(null, alwaysWaits, waitSeconds, waitingMax, null);
    cluster.store().update(draft -> LimitRows.put(draft, cluster.name(), limits));
  }

  String why(String name) {
    return call("GetDiagnosis", "{'name': '%s'}".formatted(name))
        .path("sentences")
        .valueStream()
        .map(JsonNode::asString)
        .collect(Collectors.joining(" "));
  }

  long waiting() {
    return UnplacedRows.waitingCount(cluster.catalog(), cluster.name());
  }

  List<String> reservationOwners() {
    return ReservationRows.in(cluster.catalog(), cluster.name()).owners("");
  }
}
