package dev.ordinal.manager.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What agents receive of secrets, and what everybody else sees. */
class TaskSecretsIT {
  private static final String VALUE = "hunter2";

  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;

  private final String cluster = "c" + UUID.randomUUID();

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
  }

  @AfterAll
  static void stop() {
    manager.close();
  }

  @BeforeEach
  void createCluster() {
    ecs.call("CreateCluster", "{'clusterName': '%s'}".formatted(cluster));
  }

  /** The agent's end of a connection. */
  private final class Connection implements WebSocket.Listener, AutoCloseable {
    private final BlockingQueue<JsonNode> tasks = new LinkedBlockingQueue<>();
    private final StringBuilder text = new StringBuilder();
    private final Http http = new Http();

    Connection(String instance) {
      String uri =
          "ws://127.0.0.1:%d/acs/ws?clusterArn=%s&containerInstanceArn=%s"
              .formatted(manager.port(), cluster, instance);
      var _ = http.client().newWebSocketBuilder().buildAsync(URI.create(uri), this).join();
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        EcsClient.json(text.toString()).path("message").path("tasks").forEach(tasks::add);
        text.setLength(0);
      }
      socket.request(1);
      return null;
    }

    JsonNode next() throws InterruptedException {
      return Objects.requireNonNull(tasks.poll(1, TimeUnit.MINUTES), "no task has arrived");
    }

    @Override
    public void close() {
      http.close();
    }
  }

  private String register() {
    return register(Capabilities.ofDocker());
  }

  private String register(List<Attribute> capabilities) {
    String request =
        """
        {'cluster': '%s', 'attributes': %s, 'totalResources': [
           {'name': 'CPU', 'type': 'INTEGER', 'integerValue': 1024},
           {'name': 'MEMORY', 'type': 'INTEGER', 'integerValue': 1024}]}
        """
            .formatted(cluster, JsonMapper.shared().writeValueAsString(capabilities));
    return ecs.call("RegisterContainerInstance", request)
        .at("/containerInstance/containerInstanceArn")
        .asString();
  }

  /** Starts a task with one container that has {@code fields}. */
  private String start(String instance, String fields, String overrides) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s',
         'containerDefinitions': [{'name': 'web', 'image': 'x', 'memory': 8, %s}]}
        """
            .formatted(cluster, fields));
    await()
        .until(() ->
            ecs.call(
                    "DescribeContainerInstances",
                    "{'cluster': '%s', 'containerInstances': ['%s']}".formatted(cluster, instance))
                .at("/containerInstances/0/agentConnected")
                .asBoolean());
    JsonNode started =
        ecs.call(
            "StartTask",
            """
            {'cluster': '%1$s', 'taskDefinition': '%1$s', 'containerInstances': ['%2$s'],
             'overrides': {'containerOverrides': [{'name': 'web', %3$s}]}}
            """
                .formatted(cluster, instance, overrides));
    assertThat(started.path("failures")).isEmpty();
    return started.at("/tasks/0/taskArn").asString();
  }

  private String startWithSecret(String instance, String name) {
    return start(
        instance,
        "'secrets': [{'name': 'S', 'valueFrom': '%s'}]".formatted(name),
        "'environment': []");
  }

  private JsonNode report(String task, String status) {
    ecs.call(
        "SubmitTaskStateChange",
        "{'cluster': '%s', 'task': '%s', 'status': '%s'}".formatted(cluster, task, status));
    return ecs.call("DescribeTasks", "{'cluster': '%s', 'tasks': ['%s']}".formatted(cluster, task))
        .at("/tasks/0");
  }

  @Test
  void everyKindOfSecretReachesTheAgentOfItsTaskAlone() throws Exception {
    manager.putSecret("db", VALUE);
    manager.putSecret("login", "{\"username\": \"ci\", \"password\": \"hunter2\"}");
    manager.putSecret("b/1.env", "A=file\nB=file\nC=file\nD=hunter2");
    manager.putSecret("b/2.env", "D=second\nE=second");
    String instance = register();
    String otherInstance = register();
    try (Connection agent = new Connection(instance);
        Connection other = new Connection(otherInstance)) {
      String task =
          start(
              instance,
              """
              'secrets': [{'name': 'A', 'valueFrom': 'arn:aws:ssm:us-east-1:1:parameter/db'}],
              'environment': [{'name': 'B', 'value': 'defined'}, {'name': 'C', 'value': 'defined'}],
              'environmentFiles': [{'type': 's3', 'value': 'arn:aws:s3:::b/1.env'},
                                   {'type': 's3', 'value': 'arn:aws:s3:::b/2.env'}],
              'repositoryCredentials': {'credentialsParameter': 'login'},
              'logConfiguration': {'logDriver': 'syslog',
                                   'secretOptions': [{'name': 'tag', 'valueFrom': 'db'}]}
              """,
              "'environment': [{'name': 'B', 'value': 'overridden'}]");

      JsonNode container = agent.next().at("/containers/0");
      assertThat(container.path("environment"))
          .isEqualTo(
              EcsClient.json(
                  """
                  {"A": "hunter2", "B": "overridden", "C": "defined", "D": "hunter2", "E": "second"}
                  """));
      assertThat(container.at("/registryAuthentication/password").asString()).isEqualTo(VALUE);
      assertThat(container.at("/dockerConfig/hostConfig").asString())
          .contains("\"tag\":\"hunter2\"");

      start(otherInstance, "'essential': true", "'environment': []");
      assertThat(other.next().toString()).doesNotContain(VALUE);
      assertThat(report(task, "RUNNING").toString()).doesNotContain(VALUE);
      try (OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).build()) {
        assertThat(client.snapshot().scan(KeyRange.prefix("ecs")).map(Row::content))
            .filteredOn(Value.class::isInstance)
            .isNotEmpty()
            .noneMatch(value ->
                new String(((Value) value).toBytes(), StandardCharsets.ISO_8859_1).contains(VALUE));
      }
    }
  }

  @Test
  void aMissingSecretStopsTheTaskAndIsNamed() throws Exception {
    String instance = register();
    try (Connection agent = new Connection(instance)) {
      String task = startWithSecret(instance, "/nowhere");

      assertThat(agent.next().path("desiredStatus").asString()).isEqualTo("STOPPED");
      JsonNode stopped = report(task, "STOPPED");
      assertThat(stopped.path("stopCode").asString()).isEqualTo("TaskFailedToStart");
      assertThat(stopped.path("stoppedReason").asString())
          .startsWith("ResourceInitializationError: container web: secret 'nowhere' is missing");
    }
  }

  @Test
  void aMissingSecretIsNotReplacedByOneWithAShorterName() throws Exception {
    manager.putSecret("shop", VALUE);
    String instance = register();
    try (Connection agent = new Connection(instance)) {
      String task = startWithSecret(instance, "arn:aws:secretsmanager:r:1:secret:shop-reader");

      assertThat(agent.next().toString()).doesNotContain(VALUE);
      assertThat(report(task, "STOPPED").path("stoppedReason").asString())
          .contains(":secret:shop-reader' is missing, also under 'shop-reader';")
          .endsWith("store it with 'ordinal cluster secret put shop-reader'");
    }
  }

  @Test
  void environmentFilesOfAnOverrideReplaceThoseOfTheDefinition() throws Exception {
    manager.putSecret("b/defined.env", "A=defined\nB=defined");
    manager.putSecret("b/override.env", "A=override");
    String files = "'environmentFiles': [{'type': 's3', 'value': 'arn:aws:s3:::b/%s.env'}]";
    String instance = register();
    try (Connection agent = new Connection(instance)) {
      start(instance, files.formatted("defined"), files.formatted("override"));

      assertThat(agent.next().at("/containers/0/environment")).hasToString("{\"A\":\"override\"}");
    }
  }

  @Test
  void anAgentThatCannotLogInAtARegistryNeedsNoLogin() throws Exception {
    String instance = register(List.of());
    try (Connection agent = new Connection(instance)) {
      start(instance, "'repositoryCredentials': {'credentialsParameter': 'none'}", "'cpu': 1");

      assertThat(agent.next().path("desiredStatus").asString()).isEqualTo("RUNNING");
    }
  }

  @Test
  void anOldAgentIsNeverToldToRunATaskWithoutItsSecret() throws Exception {
    manager.putSecret("revoked", VALUE);
    String instance = register(List.of());
    String task;
    try (Connection agent = new Connection(instance)) {
      task = startWithSecret(instance, "revoked");
      assertThat(agent.next().toString()).contains(VALUE);
      report(task, "RUNNING");
      start(instance, "'essential': true", "'cpu': 1");
    }
    try (OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).build()) {
      assertThat(new SecretStore(client).delete("revoked")).isTrue();
    }
    try (Connection again = new Connection(instance)) {
      assertThat(again.next().path("arn").asString()).isNotEqualTo(task);
      ecs.call("StopTask", "{'cluster': '%s', 'task': '%s'}".formatted(cluster, task));
      assertThat(again.next().path("desiredStatus").asString()).isEqualTo("STOPPED");
    }
  }

  @Test
  void aRunningTaskOutlivesItsSecret() throws Exception {
    manager.putSecret("brief", VALUE);
    String instance = register();
    try (Connection agent = new Connection(instance)) {
      String task = startWithSecret(instance, "brief");
      assertThat(agent.next().toString()).contains(VALUE);
      report(task, "RUNNING");
    }
    try (OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).build()) {
      assertThat(new SecretStore(client).delete("brief")).isTrue();
    }
    try (Connection again = new Connection(instance)) {
      assertThat(again.next().path("desiredStatus").asString()).isEqualTo("RUNNING");
    }
  }
}
