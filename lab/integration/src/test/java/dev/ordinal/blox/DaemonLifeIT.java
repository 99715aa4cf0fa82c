package dev.ordinal.blox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.program.Auditor;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Daemons as people use them, with two copies of Blox that both look after them. */
class DaemonLifeIT {
  @TempDir private Path folder;

  private TestManager manager;
  private EcsClient ecs;
  private Blox one;
  private Blox other;
  private BloxClient client;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{'clusterName': 'WebCluster'}");
    for (int i = 0; i < 3; i++) {
      manager.addInstance("WebCluster", "t2.micro", "us-east-1a");
    }
    one = blox();
    other = blox();
    client = new BloxClient(one.port());
    register();
  }

  private Blox blox() {
    return Blox.start(
        manager.storeAddresses(),
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        manager.realm(),
        Duration.ofSeconds(1));
  }

  private void register() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'nginx', 'containerDefinitions': [
          {'name': 'nginx', 'image': 'nginx', 'cpu': 100, 'memory': 10}]}
        """);
  }

  @AfterEach
  void stop() {
    one.close();
    other.close();
    manager.close();
  }

  private JsonNode create() {
    return client.post(
        "/v1/environments",
        """
        {'name': 'WebEnvironment', 'taskDefinition': 'nginx:1',
         'instanceGroup': {'cluster': 'WebCluster'}}
        """);
  }

  private JsonNode deploy(String token) {
    return client.post("/v1/environments/WebEnvironment/deployments?deploymentToken=" + token, "");
  }

  private String token() {
    return client.get("/v1/environments/WebEnvironment").path("deploymentToken").asString();
  }

  private JsonNode newest() {
    return client.get("/v1/environments/WebEnvironment/deployments").path("items").path(0);
  }

  private void awaitDaemons(int count, String deployment) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            client
                    .get("/v1/tasks?cluster=WebCluster&status=running&startedBy=" + deployment)
                    .path("items")
                    .size()
                == count);
  }

  @Test
  void aDaemonIsDeployedFollowsTheClusterAndIsReplacedWithoutASecondOneAnywhere() throws Exception {
    JsonNode environment = create();
    assertThat(environment.path("health").asString()).isEqualTo("healthy");
    JsonNode deployment = deploy(environment.path("deploymentToken").asString());
    assertThat(deployment.path("status").asString()).isEqualTo("pending");
    String first = deployment.path("id").asString();
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> newest().path("status").asString().equals("completed"));
    awaitDaemons(3, first);

    manager.addInstance("WebCluster", "t2.micro", "us-east-1a");
    awaitDaemons(4, first);

    String daemon = client.get("/v1/tasks").path("items").path(0).at("/entity/taskARN").asString();
    ecs.call("StopTask", "{'cluster': 'WebCluster', 'task': '%s'}".formatted(daemon));
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> client.get("/v1/tasks?status=stopped").path("items").size() == 1);
    awaitDaemons(4, first);

    register();
    client.put("/v1/environments/WebEnvironment", "{'taskDefinition': 'nginx:2'}");
    String second = deploy(token()).path("id").asString();
    awaitDaemons(4, second);
    assertThat(client.get("/v1/tasks?status=running").path("items").valueStream())
        .hasSize(4)
        .allMatch(each -> each.at("/entity/taskDefinitionARN").asString().endsWith("nginx:2"));
    noInstanceEverHadTwo();
  }

  /** Goes through all that the store was ever told, from the beginning. */
  private void noInstanceEverHadTwo() throws InterruptedException {
    Promises oneOnEach =
        new Promises() {
          @Override
          public Optional<String> seat(Task task) {
            return Optional.of(task.containerInstanceArn());
          }
        };
    try (OrdinalClient store = OrdinalClient.connect(manager.storeAddresses());
        Auditor auditor = Auditor.start(store, oneOnEach)) {
      assertThat(auditor.violations()).isEmpty();
    }
    assertThat(client.get("/v1/tasks").path("items"))
        .as("four, one that was stopped, and four anew")
        .hasSize(9);
  }
}
