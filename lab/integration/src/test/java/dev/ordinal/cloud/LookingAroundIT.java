package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.manager.Manager;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.Receiver;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Tables, diagnoses and events of services. Each test has a cluster of its own, with one instance
 * whose reports the test sends.
 */
class LookingAroundIT {
  private static final AtomicInteger CLUSTERS = new AtomicInteger();
  private static final String BREAKER =
      ", 'deploymentConfiguration':"
          + " {'deploymentCircuitBreaker': {'enable': true, 'rollback': true}}";

  private static TestManager manager;
  private static ServiceScheduler scheduler;
  private static EcsClient ecs;
  private static ClusterVerbs verbs;

  private final String cluster = "c" + CLUSTERS.incrementAndGet();
  private FakeInstance instance;

  @BeforeAll
  static void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    verbs = new ClusterVerbs("http://127.0.0.1:" + manager.port());
    scheduler = scheduler();
  }

  private static ServiceScheduler scheduler() {
    return ServiceScheduler.start(
        manager.storeAddresses(),
        manager.realm(),
        new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO));
  }

  @AfterAll
  static void stop() {
    scheduler.close();
    manager.close();
  }

  @BeforeEach
  void createCluster() {
    ecs.call("CreateCluster", "{'clusterName': '%s'}".formatted(cluster));
    instance = new FakeInstance(manager.port(), cluster, "");
  }

  @AfterEach
  void disconnect() {
    instance.close();
  }

  private JsonNode call(String operation, String fields) {
    return ecs.call(operation, "{'cluster': '%s', %s}".formatted(cluster, fields));
  }

  /** The first container is a sidecar, which a diagnosis must not blame. */
  private void define(String app) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'containerDefinitions': [
          {'name': 'proxy', 'image': 'proxy', 'memory': 8}, {'name': 'app', 'image': 'app:1', %s}]}
        """
            .formatted(cluster, app));
  }

  private void createService(String app, int count, String more) {
    define(app);
    call(
        "CreateService",
        "'serviceName': 'web', 'taskDefinition': '%s', 'desiredCount': %d%s"
            .formatted(cluster, count, more));
  }

  private String awaitPending() {
    return await()
        .until(() -> rows("tasks", "--status", "pending"), rows -> !rows.isEmpty())
        .getFirst()
        .substring(0, 8);
  }

  private void report(String shortId, String fields) {
    String id = rows("tasks", shortId, "--full-ids").getFirst().substring(0, 36);
    call("SubmitTaskStateChange", "'task': '%s', %s".formatted(id, fields));
  }

  private void end(String task, String app) {
    report(
        task,
        """
        'status': 'STOPPED', 'containers': [
          {'containerName': 'proxy', 'status': 'STOPPED', 'exitCode': 143},
          {'containerName': 'app', 'status': 'STOPPED', %s}]
        """
            .formatted(app));
  }

  private String[] here(String... words) {
    return Stream.concat(Stream.of(words), Stream.of("--cluster", cluster)).toArray(String[]::new);
  }

  /** Without the header, and with single blanks. */
  private List<String> rows(String... words) {
    return verbs.out(here(words)).lines().skip(1).map(line -> line.replaceAll(" +", " ")).toList();
  }

  private void awaitWhy(String name, String... parts) {
    await()
        .untilAsserted(
            () -> assertThat(verbs.out(here("why", name, "--tail", "0"))).contains(parts));
  }

  private void awaitState(String state) {
    await()
        .untilAsserted(
            () -> assertThat(rows("services").getFirst()).startsWith("web " + state + " "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'exitCode': 127 | crashed | app exited with code 127 (the command was not found).
          'exitCode': 0 | crashed | The command of a service must keep running.
          'reason': 'CannotPullContainerError: denied' | no image | cannot get its image app:1
          'reason': 'OutOfMemoryError', 'exitCode': 137 | out of memory | at its limit of 16 MiB
          'reason': 'CannotStartContainerError: no user' | cannot start | app did not start
          """)
  void theContainerThatEndedATaskIsNamed(String end, String state, String sentence) {
    createService("'memory': 16", 1, "");
    end(awaitPending(), end);

    awaitWhy(
        "web",
        "runs 0 of 1 task of " + cluster + ":1.",
        "1 task of this deployment failed.",
        sentence);
    awaitState(state);
  }

  @Test
  void aTaskThatWaitsForRoomIsListedAndExplained() {
    define("'memory': 1000000");
    call("RunTask", "'taskDefinition': '%s', 'launchType': 'FARGATE'".formatted(cluster));
    String task = awaitPending();
    assertThat(rows("tasks").getFirst()).contains(" PROVISIONING - ");
    awaitWhy(task, "has waited for", "too little memory", "cluster limits --wait");
  }

  @Test
  void aMissingSecretIsNamed() {
    createService("'memory': 16, 'secrets': [{'name': 'A', 'valueFrom': 'db-password'}]", 1, "");
    await().until(() -> !rows("tasks", "--status", "stopping").isEmpty());
    report(rows("tasks").getFirst().substring(0, 8), "'status': 'STOPPED'");

    awaitWhy("web", "cannot start: container app:", "db-password");
    awaitState("no secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'memory': 3000 | no room | RESOURCE:MEMORY | needs 3008 MiB, and at most 1088 MiB
          'memory': 8, 'cpu': 4000 | no room | RESOURCE:CPU | needs 4000 units, and at most 96
          'memory': 8, 'portMappings': [{'containerPort': 1, 'hostPort': 80}] | no room \
            | RESOURCE:PORTS | a host port is in use: 80/tcp
          'memory': 8, 'privileged': true | constraints | ATTRIBUTE | privileged-container
          """)
  void whatAnInstanceLacksIsNamed(String app, String state, String reason, String sentence)
      throws Exception {
    createService(app, 2, "");

    awaitWhy("web", "No instance can take another task.", "On 1 instance, ", sentence);
    awaitState(state);
    JsonNode failure =
        eventsUntil("after=0", "SERVICE_TASK_PLACEMENT_FAILURE", 1).getLast().path("detail");
    assertThat(failure.path("reason").asString()).isEqualTo(reason);
    assertThat(failure.at("/containerInstanceArns/0").asString()).isEqualTo(instance.arn());
  }

  @Test
  void aConstraintThatFailsIsNamedBeforeMissingRoom() {
    createService(
        "'memory': 9000",
        1,
        """
        , 'placementConstraints': [{'type': 'memberOf', 'expression': 'agentConnected == true'},
                                   {'type': 'memberOf', 'expression': 'attribute:gpu exists'}]
        """);

    awaitWhy("web", "a placement constraint does not hold: attribute:gpu exists.");
    awaitState("constraints");
  }

  @Test
  void aFailingHealthCheckIsNamed() {
    createService(
        "'memory': 8, 'healthCheck': {'command': ['CMD-SHELL', 'curl -f localhost']}", 1, "");
    String task = awaitPending();
    report(
        task,
        "'status': 'RUNNING', 'containers': [{'containerName': 'app',"
            + " 'status': 'RUNNING', 'healthStatus': 'UNHEALTHY'}]");

    awaitWhy(task, "Container app fails its health check: curl -f localhost.");
    awaitState("unhealthy");
  }

  @Test
  void aServiceIsWellUntilItLosesItsSchedulerOrItsAgent() {
    createService("'memory': 8", 1, "");
    String task = awaitPending();
    report(task, "'status': 'RUNNING'");
    awaitWhy("web", "runs 1 of 1 task", "Nothing is wrong.");
    assertThat(rows("services").getFirst()).startsWith("web ok 1 0 1 " + cluster + ":1 ");
    assertThat(rows("services", "--problems")).isEmpty();
    assertThat(rows("instances").getFirst())
        .endsWith("ACTIVE connected 1 4096/4096 4080/4096 - rack-1 - - -");

    scheduler.close();
    try {
      awaitWhy("web", "No service scheduler is running");
    } finally {
      scheduler = scheduler();
    }
    instance.close();
    awaitWhy(task, "is not connected");
    awaitState("lost agent");
    assertThat(rows("instances", "--filter", "agentConnected == true")).isEmpty();
  }

  @Test
  void aRollbackIsExplainedAndItsEventsComeOnceAndInOrder() throws Exception {
    try (Receiver receiver = Receiver.start()) {
      ecs.ask(
          "PUT",
          "/webhooks/" + cluster,
          "{'url': '%s', 'secret': '%s'}".formatted(receiver.url(), Receiver.SECRET));
      createService("'memory': 8", 1, BREAKER);
      report(awaitPending(), "'status': 'RUNNING'");
      awaitState("ok");
      define("'memory': 9");
      call("UpdateService", "'service': 'web', 'taskDefinition': '%s'".formatted(cluster));
      for (int failures = 0; failures < 3; failures++) {
        end(awaitPending(), "'exitCode': 3");
      }

      awaitWhy("web", ":2 was stopped by the circuit breaker.", "was rolled back to", "code 3");
      List<JsonNode> events = eventsUntil("after=0", "SERVICE_STEADY_STATE", 2);
      assertThat(
              events.stream().map(LookingAroundIT::name).filter(each -> !each.contains("IMPAIRED")))
          .containsExactly(
              "SERVICE_DEPLOYMENT_IN_PROGRESS",
              "SERVICE_DEPLOYMENT_COMPLETED",
              "SERVICE_STEADY_STATE",
              "SERVICE_DEPLOYMENT_IN_PROGRESS",
              "SERVICE_DEPLOYMENT_FAILED",
              "SERVICE_DEPLOYMENT_IN_PROGRESS",
              "SERVICE_DEPLOYMENT_COMPLETED",
              "SERVICE_STEADY_STATE");
      List<String> ids = ids(events);
      assertThat(ids).doesNotHaveDuplicates();
      assertThat(
              ids(eventsUntil("after=" + events.get(2).path("order"), "SERVICE_STEADY_STATE", 1)))
          .isEqualTo(ids.subList(3, ids.size()));
      await()
          .until(
              () -> ids(receiver.events().stream().filter(this::isOfService).toList()),
              ids::equals);
      ecs.ask("DELETE", "/webhooks/" + cluster, "");
    }
  }

  private static List<String> ids(List<JsonNode> events) {
    return events.stream().map(event -> event.path("id").asString()).toList();
  }

  private static String name(JsonNode event) {
    return event.at("/detail/eventName").asString();
  }

  private boolean isOfService(JsonNode event) {
    return event.at("/resources/0").asString().endsWith(":service/" + cluster + "/web");
  }

  /** The events of the service, through the {@code count}th of this name. */
  private List<JsonNode> eventsUntil(String query, String name, int count) throws Exception {
    List<JsonNode> events = new ArrayList<>();
    try (Stream<String> lines = ecs.events(query)) {
      Iterator<JsonNode> next = lines.map(EcsClient::json).filter(this::isOfService).iterator();
      while (events.stream().filter(event -> name(event).equals(name)).count() < count) {
        events.add(next.next());
      }
    }
    return events;
  }

  @Test
  void aTableIsShortAndUsersTextStaysText() {
    define("'memory': 8");
    call("RunTask", "'taskDefinition': '%s', 'count': 3, 'group': 'job:j'".formatted(cluster));
    String task = awaitPending();
    String id = rows("tasks", task, "--full-ids").getFirst().substring(0, 36);
    call("StopTask", "'task': '%s', 'reason': '\\u001b[2Jgone\\nnow\\u202e'".formatted(id));
    report(task, "'status': 'STOPPED'");

    assertThat(rows("tasks")).hasSize(2);
    assertThat(rows("tasks", "--family", "other")).isEmpty();
    assertThat(rows("tasks", "j"))
        .hasSize(3)
        .last()
        .asString()
        .endsWith("\\x1b[2Jgone\\x0anow\\xe2\\x80\\xae");
    awaitWhy(task, "\\x1b[2Jgone\\x0anow");
    assertThat(verbs.run(here("tasks", "--all", "--limit", "1")).err()).contains("1 of 3 tasks");
  }

  @Test
  void anErrorSaysWhatToDo() {
    assertThat(verbs.run(here("why", "wbe")))
        .matches(
            result -> result.code() == 1 && result.err().contains("no service, job or task 'wbe'"));
    assertThat(verbs.run("services", "--cluster", "none").err()).contains("no cluster 'none'");
    try (Manager locked = manager.another(Map.of("reader", "secret"))) {
      ClusterVerbs signed =
          new ClusterVerbs("http://127.0.0.1:1,http://127.0.0.1:" + locked.port());
      assertThat(signed.run(here("tasks", "--access-key", "reader=wrong")).code()).isEqualTo(1);
      assertThat(signed.run(here("tasks", "--access-key", "reader=secret")).code()).isZero();
    }
    assertThat(new ClusterVerbs("http://127.0.0.1:1").run("tasks"))
        .matches(result -> result.code() == 3 && result.err().contains("no manager answers"));
  }
}
