package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Services that are scaled and deployed. Together they always fit the cluster. */
record ServiceWork(SimulatedCluster cluster, RandomGenerator random, List<String> names)
    implements Work {

  /** Has at most one task on each instance. */
  static final String APART = "apart";

  static final String DAEMON = "monitor";
  private static final List<String> NAMES = List.of("web", "proxy", APART, DAEMON);

  static ServiceWork create(SimulatedCluster cluster, RandomGenerator random) {
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "web", "containerDefinitions": [
          {"name": "init", "image": "any", "memory": 10, "essential": false},
          {"name": "web", "image": "any", "cpu": 100, "memory": 100,
           "healthCheck": {"command": ["CMD", "true"]},
           "dependsOn": [{"containerName": "init", "condition": "SUCCESS"}]}]}
        """);
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "proxy", "containerDefinitions": [
          {"name": "proxy", "image": "any", "cpu": 50, "memory": 50,
           "dockerLabels": {"ordinal.health-check": "http://:80/healthz"},
           "portMappings": [{"containerPort": 80, "hostPort": 80}]}]}
        """);
    cluster.define(APART, 50, 50);
    cluster.define(DAEMON, 10, 10);
    ServiceWork work =
        new ServiceWork(cluster, random, SeededRun.some(NAMES, random.nextInt(1, 3), random));
    work.names.forEach(work::create);
    return work;
  }

  private void create(String name) {
    Map<String, Object> request =
        new TreeMap<>(Map.of("serviceName", name, "taskDefinition", name));
    if (name.equals(DAEMON)) {
      request.put("schedulingStrategy", "DAEMON");
    } else {
      int minimum = 50 * random.nextInt(3);
      request.put("desiredCount", count(name));
      request.put(
          "deploymentConfiguration",
          Map.of("minimumHealthyPercent", minimum, "maximumPercent", minimum == 0 ? 100 : 200));
    }
    if (name.equals(APART)) {
      request.put("placementConstraints", List.of(Map.of("type", "distinctInstance")));
    }
    cluster.call("CreateService", request);
  }

  /** Those that need an instance for each task leave one for their deployments. */
  private int count(String name) {
    return random.nextInt(name.equals("web") ? 6 : SeededRun.INSTANCES_MIN);
  }

  @Override
  public String rule() {
    return "SERVICES";
  }

  @Override
  public void startScheduler() {
    cluster.serviceScheduler();
  }

  @Override
  public void step() {
    String name = names.get(random.nextInt(names.size()));
    if (name.equals(DAEMON) || random.nextBoolean()) {
      cluster.call("UpdateService", Map.of("service", name, "forceNewDeployment", true));
    } else {
      cluster.call("UpdateService", Map.of("service", name, "desiredCount", count(name)));
    }
  }

  @Override
  public void assertDone(Catalog seen) {
    for (String name : names) {
      Service service = seen.service(cluster.name(), name).orElseThrow();
      int wanted = service.isDaemon() ? cluster.instances().size() : service.desiredCount();
      assertRuns(
          seen.liveTasks(cluster.name(), service.group()),
          service.group(),
          service.deployments().getFirst().id(),
          wanted);
      assertThat(service.deployments().size()).as("deployments of %s", name).isEqualTo(1);
    }
  }

  static void assertRuns(List<Task> live, String group, String deployment, int wanted) {
    long good =
        live.stream()
            .filter(task ->
                task.isRunning()
                    && !task.progress().isToStop()
                    && deployment.equals(task.startedBy()))
            .filter(task -> task.progress().healthStatus() != HealthStatus.UNHEALTHY)
            .count();
    if (good != wanted || live.size() != wanted) {
      throw new AssertionError(
          "%s wants %s tasks, and has %s good ones among %s"
              .formatted(group, wanted, good, live.size()));
    }
  }
}
