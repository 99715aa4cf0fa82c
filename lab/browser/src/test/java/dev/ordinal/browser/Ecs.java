package dev.ordinal.browser;

import static org.awaitility.Awaitility.await;

import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The calls of the ECS API that the tests make. */
record Ecs(ManagerClient calls) {
  Ecs(Http http, URI manager) {
    this(new ManagerClient(http.client(), List.of(manager)));
  }

  JsonNode call(String operation, Map<String, Object> body) throws InterruptedException {
    return calls.call(operation, body);
  }

  /** Registers a definition of one container that runs {@code script} and has a password. */
  void define(String family, int cpu, int memory, String script) throws InterruptedException {
    Map<String, Object> container =
        Map.of(
            "name",
            "app",
            "image",
            "shop/" + family,
            "cpu",
            cpu,
            "memory",
            memory,
            "command",
            List.of("sh", "-c", script),
            "environment",
            List.of(Map.of("name", "DATABASE_PASSWORD", "value", "hunter2")));
    var _ =
        call(
            "RegisterTaskDefinition",
            Map.of("family", family, "containerDefinitions", List.of(container)));
  }

  /** Creates a service of the definition with the same name, on the instances of a query. */
  void serve(String name, int count, String where) throws InterruptedException {
    var _ =
        call(
            "CreateService",
            Map.of(
                "serviceName", name,
                "taskDefinition", name,
                "desiredCount", count,
                "placementConstraints", List.of(Map.of("type", "memberOf", "expression", where))));
  }

  /** Waits until this many instances are registered, and all their agents are connected. */
  void awaitInstances(int wanted) {
    awaitCount("registeredContainerInstancesCount", wanted);
    Map<String, Object> away = Map.of("filter", "agentConnected == false");
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofMillis(250))
        .until(() -> call("ListContainerInstances", away).path("containerInstanceArns").isEmpty());
  }

  /** Waits until a count of DescribeClusters, such as {@code runningTasksCount}, is reached. */
  void awaitCount(String count, int wanted) {
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofMillis(250))
        .until(
            () -> call("DescribeClusters", Map.of()).at("/clusters/0/" + count).asInt(),
            found -> found >= wanted);
  }
}
