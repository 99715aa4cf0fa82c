package dev.ordinal.manager.api;

import static dev.ordinal.manager.access.ClusterRight.AGENT;
import static dev.ordinal.manager.access.ClusterRight.EXEC;
import static dev.ordinal.manager.access.ClusterRight.READ_CLUSTER;
import static dev.ordinal.manager.access.ClusterRight.USE_SECRET;
import static dev.ordinal.manager.access.ClusterRight.WRITE_CLUSTER;
import static dev.ordinal.manager.access.ClusterRight.WRITE_FAMILY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.ManagerCore;
import dev.ordinal.manager.aws.AwsServices;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.exec.ExecSession;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.testing.AwsClient;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import dev.ordinal.testbed.Http;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Narrow keys try to reach the cluster prod, at a manager whose store enforces access rules. */
class LeastRightsIT {
  private static final Realm REALM = new Realm("us-east-1", "012345678910");
  private static final String ECS = "AmazonEC2ContainerServiceV20141113.";
  private static final String DENIED = "AccessDeniedException";
  private static final String ROOM =
      """
      'totalResources': [{'name': 'CPU', 'integerValue': 1024},
                         {'name': 'MEMORY', 'integerValue': 1024}]
      """;
  private static final List<String> AGENTS = List.of("victim", "thief", "worker", "spare");

  @TempDir private static Path folder;
  private static TestCluster replicas;
  private static OrdinalClient client;
  private static ManagerCore core;
  private static HttpListener server;
  private static Http http;
  private static URI url;
  private static String instance = "";
  private static String task = "";

  @BeforeAll
  static void start() throws Exception {
    replicas = TestCluster.start(folder.resolve("store"), 1);
    TokenMint mint = new TokenMint("key");
    AccessChanges.add(replicas.channel(1), List.of(mint.rule()));
    AccessChanges.add(replicas.channel(1), AccessChanges.administeredBy("manager"));
    Path token =
        Files.writeString(
            folder.resolve("jwt"), mint.token(TokenMint.claims("manager", Duration.ofHours(1))));
    client = OrdinalClient.builder(replicas.addresses()).token(token).build();
    grant("wide", true, "ecs/");
    grant("reader", false, "ecs/");
    grant("viewer", false, READ_CLUSTER.prefix("prod"));
    grant("deploy", true, WRITE_CLUSTER.prefix("prod"));
    grant("shell", true, EXEC.prefix("prod"));
    AGENTS.forEach(key -> grant(key, true, AGENT.prefix("prod")));
    Stream.of(WRITE_CLUSTER, EXEC, AGENT, WRITE_FAMILY, USE_SECRET)
        .forEach(right -> grant("staging", true, right.prefix("staging")));

    Map<String, String> secrets =
        Stream.concat(
                AGENTS.stream(),
                Stream.of("wide", "reader", "viewer", "deploy", "shell", "staging", "nobody"))
            .collect(Collectors.toMap(key -> key, _ -> "secret"));
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    core =
        new ManagerCore(
            client,
            new Manager.Settings(
                replicas.addresses(), any, REALM, secrets, 100, Duration.ofDays(1)),
            new SecureRandom());
    server = core.handlers().listen(any);
    url = URI.create("http://127.0.0.1:" + server.port());
    core.start(url);
    http = new Http();
    createClusters();
  }

  private static void createClusters() throws Exception {
    ok("wide", "CreateCluster", "{'clusterName': 'prod'}");
    instance = arn(register("victim", ""));
    connect("victim", instance);
    arn(register("thief", ""));
    ok(
        "wide",
        "RegisterTaskDefinition",
        definition(
            "prod",
            """
            'logConfiguration': {'logDriver': 'awslogs', 'options': {'awslogs-group': 'prod'}}
            """));
    ok("wide", "RegisterTaskDefinition", definition("prod", "'cpu': 1"));
    task = startOn(instance);
    ok("staging", "CreateCluster", "{'clusterName': 'staging'}");
  }

  @AfterAll
  static void stop() {
    http.close();
    server.close();
    core.close();
    client.close();
    replicas.close();
  }

  /** The operations that a key may call about prod. Their answers must not reveal anything. */
  @ParameterizedTest
  @CsvSource({
    "nobody, ''",
    "shell, ''",
    "thief, DescribeContainerInstances DescribeTasks DiscoverPollEndpoint"
        + " SubmitContainerStateChange SubmitTaskStateChange SubmitTaskStateChanges",
    "staging, DiscoverPollEndpoint ListAccountSettings ListClusters"
        + " ListTaskDefinitionFamilies ListTaskDefinitions"
  })
  void everyOperationIsDeniedOrHarmless(String key, String harmless) throws Exception {
    String before = victims();
    Map<String, JsonNode> answers = notDenied(key);

    assertThat(String.join(" ", answers.keySet())).isEqualTo(harmless);
    for (JsonNode answer : answers.values()) {
      assertThat(((ObjectNode) answer).without("failures").toString())
          .doesNotContain("prod", "__type");
    }
    assertThat(victims()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"nobody, ''", "shell, sts:GetCallerIdentity", "thief, sts:GetCallerIdentity"})
  void everyCallBesideEcsNeedsARight(String key, String allowed) throws Exception {
    ApiContext site = new ApiContext(core.store(), REALM, InstantSource.system(), 1);
    AwsClient liar = new AwsClient(http, url.getPort(), "wide", "wrong");
    for (String name : new AwsServices(site, new RequestLog(core.store())).names()) {
      String none = name.matches("(ec2|sts):.*") ? "" : "{}";

      assertThat(aws(key).call(name, none))
          .as(name)
          .contains(name.equals(allowed) ? "user/" + key : DENIED);
      assertThat(liar.call(name, none)).as(name).contains("InvalidSignatureException");
    }
    for (String name : List.of("logs:CreateLogGroup", "logs:PutRetentionPolicy")) {
      assertThat(aws(key).call(name, "{}")).contains(DENIED);
      assertThat(aws("reader").call(name, "{}")).contains(DENIED);
    }
  }

  @Test
  void addressesAndQueuesLeaveOutOtherClusters() throws Exception {
    aws("viewer").call("sqs:GetQueueUrl", "{'QueueName': 'q'}");
    ok("wide", "CreateCluster", "{'clusterName': 'hidden'}");
    JsonNode hidden =
        ok("wide", "RegisterContainerInstance", "{'cluster': 'hidden', %s}".formatted(ROOM));
    String id = hidden.requiredAt("/containerInstance/ec2InstanceId").asString();
    arn(register("wide", ""));

    assertThat(aws("reader").call("ec2:DescribeInstances", "")).contains(id);
    assertThat(aws("viewer").call("ec2:DescribeInstances", "")).contains("i-").doesNotContain(id);
    assertThat(aws("viewer").call("ec2:DescribeInstances", "InstanceId.1=" + id))
        .contains("NotFound");
    String received =
        await()
            .until(
                () -> aws("viewer").call("sqs:ReceiveMessage", "{'QueueUrl': 'q'}"),
                answer -> !answer.equals("{}"));
    assertThat(received).contains("cluster/prod").doesNotContain("hidden");
  }

  private static AwsClient aws(String key) {
    return new AwsClient(http, url.getPort(), key, "secret");
  }

  @Test
  void aReaderMayCallExactlyTheOperationsThatRead() throws Exception {
    List<String> reading =
        operations().stream().filter(name -> name.matches("(Describe|List|Get).*")).toList();
    assertThat(notDenied("reader")).containsOnlyKeys(reading);
    assertThat(notDenied("viewer"))
        .containsOnlyKeys(
            reading.stream().filter(name -> !name.contains("TaskDefinition")).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"GetNamedTasks", "GetDiagnosis", "ListTaskSummaries", "DescribeTasks", "StopTask"})
  void anArnDoesNotLeadOutOfTheNamedCluster(String operation) throws Exception {
    String body = "{'cluster': 'staging', 'name': '@', 'task': '@', 'tasks': ['@']}";
    assertThat(call("staging", operation, body.replace("@", task)).toString())
        .containsAnyOf(DENIED, "is for cluster prod");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 200, withheld 1",
    "reader:secret, 200, withheld 0",
    "reader:wrong, 403, password",
    "reader, 403, password",
    "staging:secret, 403, --read ecs/",
    "thief:secret, 403, --read ecs/"
  })
  void metricsNameClustersOnlyToAReaderOfAll(String login, int status, String text)
      throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve("/metrics"));
    if (!login.isEmpty()) {
      request.header(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }
    HttpResponse<String> answer = http.send(request.build());
    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
    assertThat(answer.body().contains("prod")).isEqualTo(login.equals("reader:secret"));
  }

  @Test
  void aShortArnGivesNoAccessToTags() throws Exception {
    String body = "{'resourceArn': '%s', 'tags': []}".formatted(task.replace("/prod/", "/"));
    assertThat(call("staging", "ListTagsForResource", body).toString()).contains(DENIED);
    assertThat(call("victim", "TagResource", body).toString()).contains(DENIED);
    ok("victim", "ListTagsForResource", body);
    ok("deploy", "TagResource", body);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'secrets': [{'name': 'A', 'valueFrom': '@/db'}]",
        "'secrets': [{'name': 'A', 'valueFrom': 'arn:aws:ssm:r:1:parameter/@/db'}]",
        "'environmentFiles': [{'type': 's3', 'value': 'arn:aws:s3:::@/db.env'}]",
        "'repositoryCredentials': {'credentialsParameter': '@/db'}",
        "'logConfiguration': {'logDriver': 'splunk',"
            + " 'secretOptions': [{'name': 'A', 'valueFrom': '@/db'}]}"
      })
  void aTaskGetsOnlyTheSecretsOfItsAuthor(String field) throws Exception {
    String foreign = definition("staging", field.replace("@", "prod"));
    String use =
        """
        {'cluster': 'staging', 'taskDefinition': 'staging', 'containerInstances': ['any'],
         'service': '@', 'serviceName': '@', 'desiredCount': 0}
        """
            .replace("@", "s" + field.hashCode());
    ok("staging", "RegisterTaskDefinition", definition("staging", field.replace("@", "staging")));
    ok("staging", "CreateService", use);
    assertThat(call("staging", "RegisterTaskDefinition", foreign).toString())
        .contains("--use-secret prod/db");
    ok("wide", "RegisterTaskDefinition", foreign);
    for (String operation : List.of("RunTask", "StartTask", "CreateService", "UpdateService")) {
      assertThat(call("staging", operation, use).toString()).contains("--use-secret prod/db");
    }
  }

  @Test
  void aRunReachesNoOtherFamilyAndNoOtherEnvironmentFile() throws Exception {
    ok("staging", "RegisterTaskDefinition", definition("staging", "'cpu': 1"));
    String run =
        """
        {'cluster': 'staging', 'taskDefinition': '@', 'overrides': {'containerOverrides': [
          {'name': 'c',
           'environmentFiles': [{'type': 's3', 'value': 'arn:aws:s3:::prod/a.env'}]}]}}
        """;
    assertThat(call("staging", "RunTask", run.replace("@", "prod")).toString())
        .contains("--read-family prod");
    assertThat(call("staging", "RunTask", run.replace("@", "staging")).toString())
        .contains("--use-secret prod/a.env");
  }

  @Test
  void aShellAndLogsNeedTheirRightsInTheClusterOfTheTask() {
    ExecRequest shell = new ExecRequest("staging", task, null, List.of("sh"), null);
    for (String key : List.of("victim", "staging", "deploy", "reader")) {
      assertThatThrownBy(() -> ExecSession.start(as(key).channels(), shell))
          .hasMessageContaining("--exec prod");
    }
    for (String key : List.of("shell", "wide")) {
      assertThatThrownBy(() -> ExecSession.start(as(key).channels(), shell))
          .hasMessageNotContaining("may not");
    }
    for (String key : List.of("victim", "staging")) {
      assertThatThrownBy(
              () -> as(key).channels().open(LogQuery.KIND, LogQuery.of("staging", task)).receive())
          .hasMessageContaining("--read-cluster prod");
      Map<String, ?> listing =
          Map.of("operation", "ListTaskSummaries", "query", Map.of("cluster", "prod"));
      assertThatThrownBy(() -> as(key).channels().open("listing", listing).receive())
          .hasMessageContaining("--read-cluster prod");
      Map<String, ?> usage = Map.of("cluster", "prod", "tasks", List.of());
      assertThatThrownBy(() -> as(key).channels().open(TaskUsage.KIND, usage).receive())
          .hasMessageContaining("--read-cluster prod");
    }
  }

  @Test
  void eventsLogGroupsAndWebhooksShowNothingOfOtherClusters() throws Exception {
    ok("staging", "RegisterContainerInstance", "{'cluster': 'staging', " + ROOM + "}");
    assertThat(firstLine("staging", "/events?after=0")).contains("/staging/");
    assertThat(firstLine("thief", "/events?after=0")).contains("may not read any cluster");
    assertThat(firstLine("staging", "/webhooks")).contains(DENIED);
    assertThat(post("reader", "/webhooks/a", ECS + "ListClusters", "{}").toString())
        .contains(DENIED);
    String groups = "Logs_20140328.DescribeLogGroups";
    assertThat(post("reader", "/", groups, "{}").path("logGroups")).hasSize(1);
    assertThat(post("staging", "/", groups, "{}").path("logGroups")).hasToString("[]");
    assertThat(post("thief", "/", groups, "{}").toString()).contains(DENIED);
    String streams = "Logs_20140328.DescribeLogStreams";
    String group = "{\"logGroupName\": \"prod\"}";
    assertThat(post("viewer", "/", streams, group).toString()).contains("does not exist");
    String driver = "{'name': 'com.amazonaws.ecs.capability.logging-driver.awslogs'}";
    String logging =
        arn(
            ok(
                "wide",
                "RegisterContainerInstance",
                "{'cluster': 'prod', 'attributes': [%s], %s}".formatted(driver, ROOM)));
    connect("wide", logging);
    String start =
        "{'cluster': 'prod', 'taskDefinition': 'prod:1', 'containerInstances': ['%s']}"
            .formatted(logging);
    assertThat(ok("wide", "StartTask", start).path("failures")).isEmpty();
    assertThat(post("viewer", "/", streams, group).toString()).contains("logStreamName");
    assertThat(post("staging", "/", streams, group).toString()).contains("does not exist");
  }

  @Test
  void aKeyHasOneInstanceAndAnInstanceOneKey() throws Exception {
    for (String key : List.of("thief", "spare", "staging", "deploy")) {
      assertThatThrownBy(() -> connect(key, instance))
          .hasCauseInstanceOf(WebSocketHandshakeException.class);
    }
    assertThat(register("spare", instance).toString()).contains("has another key");
    String older = arn(register("wide", ""));
    assertThat(arn(register("spare", older))).isEqualTo(older);
    assertThat(register("spare", "").toString()).contains("belongs to instance");
    ok(
        "deploy",
        "DeregisterContainerInstance",
        "{'cluster': 'prod', 'containerInstance': '%s'}".formatted(older));
    var _ = core.store().forget(new Moment(Long.MAX_VALUE));
    AgentKeys.forget(core.store());
    assertThat(AgentKeys.instanceOf(core.store().current(), "prod", "spare")).isEmpty();
    assertThat(arn(register("spare", ""))).isNotEqualTo(older);
  }

  @Test
  void anAgentRunsTasksWithItsRightAloneUntilThatIsRevoked() throws Exception {
    Path identity = folder.resolve("instance");
    try (Agent agent =
        new Agent(
            as("worker"),
            new Agent.Machine("prod", 1024, 1024, List.of()),
            new SimulatedRuntime(ContainerLifetime.ENDLESS),
            Optional.of(identity))) {
      agent.start();
      assertThat(agent.awaitReady(Duration.ofMinutes(1))).isTrue();
      String own = Files.readString(identity).strip();
      String started = startOn(own);
      String asked = "{'cluster': 'prod', 'tasks': ['%s']}".formatted(started);
      await()
          .until(() ->
              ok("worker", "DescribeTasks", asked)
                  .at("/tasks/0/lastStatus")
                  .asString("")
                  .equals("RUNNING"));

      var _ =
          client
              .admin()
              .access()
              .change(List.of(), List.of(new AccessRule.Member("worker", "worker")));

      await().until(() -> call("worker", "DescribeTasks", asked).toString().contains(DENIED));
      ok("wide", "StopTask", "{'cluster': 'prod', 'task': '%s'}".formatted(started));
      await().until(() -> !isConnected(own));
    }
  }

  private static Set<String> operations() {
    return new EcsApi(new ApiContext(core.store(), REALM, InstantSource.system(), 1)).names();
  }

  /** Sends every operation one request that names prod in all ways. */
  private static Map<String, JsonNode> notDenied(String key) throws Exception {
    String body =
        """
        {'cluster': 'prod', 'clusters': ['prod'], 'clusterName': 'prod', 'family': 'prod',
         'taskDefinition': 'prod:1', 'taskDefinitions': ['prod:1'], 'service': 'web',
         'task': '%1$s', 'tasks': ['%1$s'], 'resourceArn': '%1$s', 'tags': [], 'tagKeys': [],
         'containerInstance': '%2$s', 'containerInstances': ['%2$s'],
         'containerInstanceArn': '%2$s',
         'serviceDeploymentArn': '%3$s-deployment/prod/web/1', 'containerName': 'c',
         'serviceDeploymentArns': ['%3$s-deployment/prod/web/1'],
         'serviceRevisionArns': ['%3$s-revision/prod/web/1'], %4$s
        """
            .formatted(task, instance, "arn:aws:ecs:us-east-1:012345678910:service", ROOM);
    Map<String, JsonNode> answers = new TreeMap<>();
    for (String operation : operations()) {
      String end = operation.startsWith("Submit") ? ", 'status': 'STOPPED'}" : "}";
      String batch =
          operation.endsWith("Changes") ? ", 'reports': [{'task': '" + task + "'" + end + "]" : "";
      answers.put(operation, call(key, operation, body + batch + end));
    }
    answers.values().removeIf(answer -> answer.path("__type").asString("").equals(DENIED));
    return answers;
  }

  private static String victims() throws Exception {
    String body =
        "{'cluster': 'prod', 'tasks': ['%s'], 'containerInstances': ['%s']}"
            .formatted(task, instance);
    return ok("victim", "DescribeTasks", body).requiredAt("/tasks/0").toString()
        + ok("victim", "DescribeContainerInstances", body)
            .requiredAt("/containerInstances/0/remainingResources");
  }

  private static void grant(String key, boolean writes, String prefix) {
    AccessRule.Right right = writes ? AccessRule.Right.WRITE : AccessRule.Right.READ;
    var _ =
        client
            .admin()
            .access()
            .change(
                List.of(
                    new AccessRule.Grant(key, right, Key.of(prefix)),
                    new AccessRule.Member(key, key)),
                List.of());
  }

  private static String definition(String family, String field) {
    return "{'family': '%s', 'containerDefinitions': [{'name':'c', 'image':'i', 'memory':32, %s}]}"
        .formatted(family, field);
  }

  private static JsonNode register(String key, String arn) throws Exception {
    return call(
        key,
        "RegisterContainerInstance",
        "{'cluster': 'prod', 'containerInstanceArn': '%s', %s}".formatted(arn, ROOM));
  }

  private static String arn(JsonNode registered) {
    return registered.requiredAt("/containerInstance/containerInstanceArn").asString();
  }

  private static void connect(String key, String arn) {
    URI uri =
        URI.create(
            "ws://%s/acs/ws?clusterArn=prod&containerInstanceArn=%s"
                .formatted(url.getAuthority(), arn));
    var _ = as(key).webSocket(uri).buildAsync(uri, new WebSocket.Listener() {}).join();
    await().until(() -> isConnected(arn));
  }

  private static boolean isConnected(String arn) {
    return core.store().current().isConnected("prod", InstanceCalls.id("prod", arn));
  }

  private static String startOn(String arn) throws Exception {
    String body =
        "{'cluster': 'prod', 'taskDefinition': 'prod', 'containerInstances': ['%s']}"
            .formatted(arn);
    return ok("wide", "StartTask", body).requiredAt("/tasks/0/taskArn").asString();
  }

  private static Signer signer(String key) {
    return new Signer(key, "secret", REALM.region());
  }

  private static ManagerClient as(String key) {
    return new ManagerClient(http.client(), List.of(url), Optional.of(signer(key)));
  }

  private static JsonNode ok(String key, String operation, String body) throws Exception {
    JsonNode answer = call(key, operation, body);
    assertThat(answer.toString()).doesNotContain("__type");
    return answer;
  }

  /** Leaves out the fields that the operation would refuse. */
  private static JsonNode call(String key, String operation, String body) throws Exception {
    ObjectNode fields = (ObjectNode) EcsClient.json(body.replace('\'', '"'));
    FieldTable.Owner known = FieldTable.ECS.owners().get(operation);
    if (known != null) {
      fields.retain(
          known.fields().values().stream()
              .filter(field -> field.support() != FieldTable.Support.REFUSED)
              .map(FieldTable.Field::name)
              .toList());
    }
    return post(key, "/", ECS + operation, fields.toString());
  }

  private static JsonNode post(String key, String path, String target, String json)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url.resolve(path))
            .header("X-Amz-Target", target)
            .POST(HttpRequest.BodyPublishers.ofString(json));
    signer(key).sign(url.resolve(path), json, request::header);
    return EcsClient.json(http.send(request.build()).body());
  }

  private static String firstLine(String key, String path) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve(path));
    signer(key).sign(url.resolve(path), request::header);
    try (Stream<String> lines = http.stream(request.build()).body()) {
      return lines.findFirst().orElseThrow();
    }
  }
}
