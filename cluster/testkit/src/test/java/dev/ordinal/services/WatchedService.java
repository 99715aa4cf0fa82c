package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The service {@code web} of a simulated cluster. It has a health check, and is in DNS. */
record WatchedService(SimulatedCluster cluster) {
  static final String APART = ", 'placementConstraints': [{'type': 'distinctInstance'}]";

  void addInstances(int count) {
    cluster.addInstances(
        count, InstanceSpec.of(1_024, 1_024).withAttribute("ordinal.address", "127.0.0.1"));
  }

  JsonNode call(String operation, String body) {
    return new SimulatedEcs(cluster).call(operation, body);
  }

  static String limits(int minimum, int maximum) {
    return ", 'deploymentConfiguration': {'minimumHealthyPercent': %d, 'maximumPercent': %d}"
        .formatted(minimum, maximum);
  }

  /** Creates it with further fields, and waits for the end of its deployment. */
  void create(String fields) {
    begin(fields);
    awaitDeployment();
  }

  /** The same without waiting. */
  void begin(String fields) {
    call(
        "RegisterTaskDefinition",
        """
        {'family': 'web', 'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 10,
          'portMappings': [{'containerPort': 80}], 'healthCheck': {'command': ['CMD', 'true']}}]}
        """);
    call(
        "CreateService",
        "{'serviceName': 'web', 'taskDefinition': 'web',"
            + " 'serviceRegistries': [{'registryArn': 'web'}], %s}".formatted(fields));
  }

  void update(String fields) {
    call("UpdateService", "{'service': 'web', %s}".formatted(fields));
  }

  void awaitDeployment() {
    within(
        300,
        () ->
            assertThat(described().at("/deployments/0/rolloutState").asString())
                .isEqualTo("COMPLETED"));
  }

  void within(int seconds, Runnable assertions) {
    cluster.eventually("in time", Duration.ofSeconds(seconds), _ -> assertions.run());
  }

  JsonNode described() {
    return call("DescribeServices", "{'services': ['web']}").at("/services/0");
  }

  /** What {@code cluster why} prints. */
  String why() {
    return String.join(" ", diagnose("web").sentences());
  }

  /** The diagnosis of a service or a task. */
  Diagnosis diagnose(String name) {
    return new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()))
        .diagnose(null, name);
  }

  /** The IDs of the tasks that really run. */
  List<String> running() {
    return cluster.instances().stream().flatMap(each -> each.runningTasks().stream()).toList();
  }

  /** The IDs of the tasks in DNS. */
  List<String> served() {
    Catalog seen = cluster.catalog();
    return seen.targets(seen.service(cluster.name(), "web").orElseThrow()).stream()
        .filter(Target::isRegistered)
        .map(Target::task)
        .toList();
  }
}
