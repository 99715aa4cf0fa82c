package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.ordinal.agent.link.ManagerCalls;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The task of the talks from 2015: a web server, and a container that writes what it shows. */
@EnabledIfEnvironmentVariable(
    named = "ORDINAL_DOCKER",
    matches = "required",
    disabledReason = "skipped: needs an engine and an image with busybox; see CONTRIBUTING.md")
class DockerTaskTest {
  private static final String IMAGE = System.getenv().getOrDefault("ORDINAL_BASE", "busybox");
  private static final String NETWORK = "ordinal-agent-test";

  @TempDir private Path folder;

  private final HttpClient http = HttpClient.newHttpClient();
  private final DockerClient docker = docker();
  private TestManager manager;
  private EcsClient ecs;
  private Agent agent;

  private static DockerClient docker() {
    var config = DefaultDockerClientConfig.createDefaultConfigBuilder().build();
    return DockerClientImpl.getInstance(
        config, new ZerodepDockerHttpClient.Builder().dockerHost(config.getDockerHost()).build());
  }

  @BeforeEach
  void start() {
    docker.createNetworkCmd().withName(NETWORK).exec();
    manager = TestManager.start(folder.resolve("store"));
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    startAgent();
  }

  private void startAgent() {
    URI endpoint = URI.create("http://127.0.0.1:" + manager.port());
    agent =
        new Agent(
            new ManagerCalls(http, List.of(endpoint)),
            new Agent.Machine("default", 1_024, 2_000, List.of()),
            new DockerRuntime(
                Optional.of(NETWORK),
                Duration.ofSeconds(2),
                dev.ordinal.agent.runtime.ImagePull.MISSING),
            Optional.of(folder.resolve("instance")));
    agent.start();
    await()
        .until(() ->
            ecs.call("ListContainerInstances", "{'filter': 'agentConnected == true'}")
                    .path("containerInstanceArns")
                    .size()
                == 1);
  }

  @AfterEach
  void close() throws Exception {
    agent.close();
    manager.close();
    http.shutdownNow();
    docker.listContainersCmd().withShowAll(true).exec().stream()
        .filter(container -> container.getLabels().containsKey("com.amazonaws.ecs.task-arn"))
        .forEach(container ->
            docker
                .removeContainerCmd(container.getId())
                .withForce(true)
                .withRemoveVolumes(true)
                .exec());
    docker.listVolumesCmd().exec().getVolumes().stream()
        .filter(volume -> volume.getName().startsWith("ecs-console-sample-app"))
        .forEach(volume -> docker.removeVolumeCmd(volume.getName()).exec());
    docker.removeNetworkCmd(NETWORK).exec();
    docker.close();
  }

  private JsonNode awaitStatus(String task, String status) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> describe(task).path("lastStatus").asString("").equals(status));
    return describe(task);
  }

  private JsonNode describe(String task) {
    return ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(task)).path("tasks").path(0);
  }

  private String page(int port) {
    URI uri = URI.create("http://127.0.0.1:%d/my-vol/date".formatted(port));
    try {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    } catch (java.io.IOException notYet) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  @Test
  void twoContainersShareAVolumeSurviveTheirAgentAndAreStopped() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'console-sample-app', 'volumes': [{'name': 'my-vol', 'host': {}}],
         'containerDefinitions': [
          {'name': 'simple-demo', 'image': '%1$s', 'cpu': 10, 'memory': 500, 'environment': [],
           'portMappings': [{'containerPort': 80}], 'essential': true,
           'mountPoints': [{'sourceVolume': 'my-vol', 'containerPath': '/var/www/my-vol'}],
           'entryPoint': ['httpd', '-f', '-p', '80', '-h', '/var/www']},
          {'name': 'busybox', 'image': '%1$s', 'cpu': 10, 'memory': 500, 'essential': false,
           'volumesFrom': [{'sourceContainer': 'simple-demo'}], 'entryPoint': ['sh', '-c'],
           'command': ['while true; do date > /var/www/new; \
          mv /var/www/new /var/www/my-vol/date; sleep 1; done']}]}
        """
            .formatted(IMAGE));
    String task = ecs.run("{'taskDefinition': 'console-sample-app'}");
    int port =
        awaitStatus(task, "RUNNING")
            .path("containers")
            .path(0)
            .path("networkBindings")
            .path(0)
            .path("hostPort")
            .asInt();
    await().atMost(Duration.ofMinutes(2)).until(() -> page(port).contains("UTC"));

    agent.close();
    startAgent();
    assertThat(page(port)).as("still there").contains("UTC");

    ecs.call("StopTask", "{'task': '%s'}".formatted(task));
    JsonNode stopped = awaitStatus(task, "STOPPED");
    assertThat(stopped.path("stoppedReason").asString()).isEqualTo("Task stopped by user");
    assertThat(stopped.path("containers").valueStream())
        .allMatch(container -> container.path("exitCode").isInt());
  }

  @Test
  void anImageThatNobodyHasIsToldAsTheReason() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'typo', 'containerDefinitions': [
          {'name': 'main', 'image': '127.0.0.1:1/no/such:image', 'memory': 50}]}
        """);
    String task = ecs.run("{'taskDefinition': 'typo'}");
    assertThat(awaitStatus(task, "STOPPED").path("containers").path(0).path("reason").asString())
        .startsWith("CannotPullContainerError");
  }
}
