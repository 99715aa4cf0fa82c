package dev.ordinal.engine.preemption;

import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Starts the competitors of a test. The family {@code cN} takes N CPU units. */
record Competition(SimulatedCluster cluster) {
  Competition {
    for (int cpu : List.of(256, 512, 1_024)) {
      cluster.define("c" + cpu, cpu, 10);
    }
  }

  /** Submits a job in a share of its own. */
  void job(String name, String family, int count, int priority) {
    submit(name, JobSpec.of(family, count).withPriority(priority).withShare(name));
  }

  void gang(String name, String family, int count, int priority) {
    submit(name, JobSpec.gang(family, count).withPriority(priority).withShare(name));
  }

  void submit(String name, JobSpec job) {
    cluster.jobs().submit(name, job);
    pass(3);
  }

  void service(String name, String family, String more) {
    call(
        "CreateService",
        "{'serviceName': '%s', 'taskDefinition': '%s', %s}".formatted(name, family, more));
    pass(3);
  }

  /** Returns the ARNs of the tasks that have started. */
  List<String> run(String family, String more) {
    return call("RunTask", "{'taskDefinition': '%s'%s}".formatted(family, more))
        .path("tasks")
        .valueStream()
        .map(task -> task.path("taskArn").asString())
        .toList();
  }

  void define(String family, String container) {
    call(
        "RegisterTaskDefinition",
        "{'family': '%s', 'containerDefinitions': [{'name': 'c', 'image': 'i', 'memory': 10, %s}]}"
            .formatted(family, container));
  }

  JsonNode call(String operation, String body) {
    return new SimulatedEcs(cluster).call(operation, body);
  }

  void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  List<Task> live(String group) {
    return cluster.catalog().liveTasks(cluster.name(), group);
  }

  /** The group of each preempted task. */
  List<String> victims() {
    return cluster.shares().preempted().stream().map(each -> each.task().group()).toList();
  }

  List<Reservation> reservations() {
    return List.copyOf(ReservationRows.in(cluster.catalog(), cluster.name()).all());
  }
}
