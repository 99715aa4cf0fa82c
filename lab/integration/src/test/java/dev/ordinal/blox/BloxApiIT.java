package dev.ordinal.blox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.plan.Health;
import dev.ordinal.testbed.Http;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The REST API without agents, over a real store. */
class BloxApiIT {
  private static final String ENVIRONMENT =
      "{'name': '%s', 'instanceGroup': {'cluster': 'c'}, 'taskDefinition': 'web'}";

  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static Blox blox;
  private static BloxClient client;

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{'clusterName': 'c'}");
    ecs.call("CreateCluster", "{'clusterName': 'old'}");
    ecs.call("DeleteCluster", "{'cluster': 'old'}");
    register("web");
    register("gone");
    ecs.call("DeregisterTaskDefinition", "{'taskDefinition': 'gone:1'}");
    blox =
        Blox.start(
            manager.storeAddresses(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            manager.realm(),
            Health.HEALTHY_AFTER);
    client = new BloxClient(blox.port());
    client.post("/v1/environments", ENVIRONMENT.formatted("known"));
  }

  @AfterAll
  static void stop() {
    blox.close();
    manager.close();
  }

  private static void register(String family) {
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': '%s', 'containerDefinitions': [{'name': 'a', 'image': 'b', 'memory': 9}]}"
            .formatted(family));
  }

  @Test
  void anEnvironmentThatAsksForMoreThanTheSandboxOfDaemonsIsRefused() {
    ecs.call("CreateCluster", "{'clusterName': 'boxed'}");
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'rooted',
         'containerDefinitions': [{'name': 'a', 'image': 'b', 'memory': 9, 'user': 'root'}]}
        """);
    try (ClusterStore store = ClusterStore.connect(manager.storeAddresses(), "test")) {
      store.update(draft -> Sandboxes.put(draft, "boxed", "default", Sandbox.USUAL));
    }
    String body =
        "{'name': 'boxed', 'instanceGroup': {'cluster': 'boxed'}, 'taskDefinition': 'rooted'}";

    assertThat(client.answer("POST", "/v1/environments", body))
        .startsWith("400 The share default has a sandbox")
        .contains("user root");
  }

  @Test
  void aWebPageCannotCreateAnEnvironment() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + blox.port() + "/v1/environments"))
            .header("Origin", "https://page.example")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    ENVIRONMENT.formatted("page").replace('\'', '"')))
            .build();
    try (Http http = new Http()) {
      HttpResponse<String> answer = http.send(request);
      assertThat(answer.statusCode()).isEqualTo(403);
      assertThat(answer.body()).contains("Origin");
    }
  }

  @ParameterizedTest
  @CsvFileSource(
      resources = "refusals.txt",
      delimiter = '|',
      quoteCharacter = '`',
      emptyValue = "",
      numLinesToSkip = 1)
  void aRefusalSaysWhatIsWrong(String request, String body, String answer) {
    String[] words = request.split(" ", 2);
    assertThat(client.answer(words[0], words[1], body == null ? "" : body)).startsWith(answer);
  }

  /** Clients in Java refuse to send it. */
  @ParameterizedTest
  @ValueSource(strings = {"/v1/tasks?cluster=%zz", "/v1/environments/%zz"})
  void anAddressThatCannotBeDecodedIsRefusedToo(String address) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), blox.port())) {
      socket
          .getOutputStream()
          .write("GET %s HTTP/1.0\r\n\r\n".formatted(address).getBytes(StandardCharsets.US_ASCII));
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .startsWith("HTTP/1.1 400")
          .contains("The address is not valid: " + address);
    }
  }

  @Test
  void aTokenIsGoodForOneDeploymentAndTheEnvironmentHasTheNextOne() {
    JsonNode created = client.post("/v1/environments", ENVIRONMENT.formatted("often"));
    assertThat(created.path("taskDefinition").asString())
        .isEqualTo("arn:aws:ecs:us-east-1:012345678910:task-definition/web:1");
    for (int deployments = 1; deployments <= 3; deployments++) {
      JsonNode environment = client.get("/v1/environments/often");
      String ask =
          "/v1/environments/often/deployments?deploymentToken="
              + environment.path("deploymentToken").asString();
      client.post(ask, "");
      assertThat(client.answer("POST", ask, ""))
          .startsWith("400 Deployment token")
          .contains("used");
      awaitCompleted("often", deployments);
    }
    assertThat(client.answer("DELETE", "/v1/environments/often", "")).isEqualTo("200 ");
    assertThat(client.answer("DELETE", "/v1/environments/often", "")).isEqualTo("200 ");
  }

  /** In a cluster without instances nothing is missing. */
  private static void awaitCompleted(String environment, int count) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> {
          JsonNode all = client.get("/v1/environments/%s/deployments".formatted(environment));
          return all.path("items").size() == count
              && all.path("items").path(0).path("status").asString().equals("completed");
        });
  }

  @Test
  void theDemoCliTakesTheArgumentsOfTheOriginalAndPrintsLikeIt() {
    String created =
        command(
            "blox-create-environment --environment WebEnvironment --cluster c --task-definition"
                + " arn:aws:ecs:us-east-1:012345678910:task-definition/web:1 --stack Blox"
                + " --apigateway --region ap-southeast-1");
    assertThat(created)
        .startsWith("== Blox Demo CLI - Create Blox Environment ==")
        .contains("HTTP Response Code: 200\n{\n  \"name\": \"WebEnvironment\",\n");
    String token = client.get("/v1/environments/WebEnvironment").path("deploymentToken").asString();
    assertThat(
            command(
                "create-deployment --environment WebEnvironment --stack Blox --apigateway"
                    + " --region ap-southeast-1 --deployment-token "
                    + token))
        .contains("\"status\": \"pending\"", "\"failedInstances\": []");
  }

  @ParameterizedTest
  @ValueSource(strings = {"known#old", "known?x", "known/deployments", "known%2e"})
  void aNameMeansNoOtherEnvironment(String name) {
    assertThat(
            BloxMain.commandLine()
                .execute(
                    "list-environments",
                    "--environment=" + name,
                    "--host=localhost:" + blox.port()))
        .isEqualTo(1);
  }

  private static String command(String words) {
    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
      arguments.addAll(List.of("--host", "localhost:" + blox.port()));
      assertThat(BloxMain.commandLine().execute(arguments.toArray(String[]::new))).isZero();
    } finally {
      System.setOut(before);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }

  @Test
  void anInstanceIsToldInTheSpellingOfBloxAndAgainInAStreamFromItsVersion() throws Exception {
    ecs.call(
        "RegisterContainerInstance",
        """
        {'cluster': 'c', 'totalResources': [
          {'name': 'CPU', 'type': 'INTEGER', 'integerValue': 1024},
          {'name': 'MEMORY', 'type': 'INTEGER', 'integerValue': 500},
          {'name': 'PORTS', 'type': 'STRINGSET', 'stringSetValue': ['22', '2375']}]}
        """);
    JsonNode instance = client.get("/v1/instances?cluster=c&status=ACTIVE").path("items").path(0);
    assertThat(instance.at("/entity/clusterARN").asString()).endsWith(":cluster/c");
    assertThat(instance.at("/entity/remainingResources").toString())
        .contains("{\"name\":\"CPU\",\"type\":\"INTEGER\",\"value\":\"1024\"}", "\"22,2375\"");
    String arn = instance.at("/entity/containerInstanceARN").asString();
    assertThat(client.get("/v1/instances/c/" + arn)).isEqualTo(instance);
    String version = instance.at("/metadata/entityVersion").asString();
    try (Stream<String> lines = client.lines("/v1/stream/instances?entityVersion=" + version)) {
      assertThat(EcsClient.json(lines.findFirst().orElseThrow())).isEqualTo(instance);
    }
  }
}
