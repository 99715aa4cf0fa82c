package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tasks from the request that starts them to their end, in a real Docker engine. */
@Tag("docker")
class DockerTaskIT {
  @TempDir private Path folder;

  @AutoClose private final TestEngine engine = new TestEngine();
  private final Http http = new Http();
  private TestManager manager;
  private EcsClient ecs;
  private Agent agent;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder.resolve("store"));
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    startAgent();
  }

  private void startAgent() {
    URI endpoint = URI.create("http://127.0.0.1:" + manager.port());
    agent =
        new Agent(
            new ManagerClient(http.client(), List.of(endpoint)),
            new Agent.Machine("default", 1_024, 2_000, List.of()),
            engine.runtime(ImagePull.NEVER, folder),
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
    http.close();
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

  private String page(int port, String path) {
    URI uri = URI.create("http://127.0.0.1:%d/%s".formatted(port, path));
    try {
      return http.send(HttpRequest.newBuilder(uri).build()).body();
    } catch (UncheckedIOException notYet) {
      return "";
    }
  }

  /** The task of the talks from 2015: a web server, and a container that writes what it shows. */
  @Test
  void anInstanceNamesItsHostAndItsEngine() {
    JsonNode row = ecs.call("ListInstanceSummaries", "{}").at("/rows/0");
    JsonNode version =
        ecs.call(
                "DescribeContainerInstances",
                "{'containerInstances': [%s]}".formatted(row.path("id")))
            .at("/containerInstances/0/versionInfo/dockerVersion");
    assertThat(TestEngine.docker("info", "--format", "{{.Name}} {{.ServerVersion}}"))
        .contains(row.path("host").asString() + " " + version.asString());
  }

  @Test
  void twoContainersShareAVolumeSurviveTheirAgentAndAreStopped() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%2$s', 'volumes': [{'name': 'my-vol', 'host': {}}],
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
            .formatted(TestEngine.IMAGE, engine.name()));
    String task = ecs.run("{'taskDefinition': '%s'}".formatted(engine.name()));
    int port =
        awaitStatus(task, "RUNNING")
            .path("containers")
            .path(0)
            .path("networkBindings")
            .path(0)
            .path("hostPort")
            .asInt();
    await().atMost(Duration.ofMinutes(2)).until(() -> page(port, "my-vol/date").contains("UTC"));

    agent.close();
    startAgent();
    assertThat(page(port, "my-vol/date")).as("still there").contains("UTC");

    ecs.call("StopTask", "{'task': '%s'}".formatted(task));
    JsonNode stopped = awaitStatus(task, "STOPPED");
    assertThat(stopped.path("stoppedReason").asString()).isEqualTo("Task stopped by user");
    assertThat(stopped.path("containers").valueStream())
        .allMatch(container -> container.path("exitCode").isInt());
  }

  @Test
  void threeContainersStartAndStopInOrderWithASecretAndALastingVolume() throws Exception {
    manager.putSecret("db-password", "correct horse");
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%1$s', 'networkMode': 'awsvpc', 'cpu': '512', 'memory': '256',
         'volumes': [{'name': '%1$s',
           'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true}}],
         'containerDefinitions': [
          {'name': 'app', %2$s, 'portMappings': [{'containerPort': 80}],
           'dependsOn': [{'containerName': 'migrate', 'condition': 'SUCCESS'}],
           'command': ['trap \\"sleep 1; echo app stops >> log; exit\\" TERM; \
             echo app >> log; httpd -p 80; sleep 600 & wait']},
          {'name': 'migrate', %2$s, 'essential': false,
           'dependsOn': [{'containerName': 'db', 'condition': 'HEALTHY'}],
           'secrets': [{'name': 'PASSWORD', 'valueFrom': 'db-password'}],
           'command': ['wget -qO- 127.0.0.1:5432/log && echo migrate with $PASSWORD >> log']},
          {'name': 'db', %2$s,
           'healthCheck': {'command': ['CMD-SHELL', 'wget -qO- 127.0.0.1:5432/log'], 'interval': 5},
           'command': ['trap \\"echo db stops >> log; exit\\" TERM; \
             echo db >> log; httpd -p 5432; sleep 600 & wait']}]}
        """
            .formatted(engine.name(), common()));
    String task =
        ecs.run(
            """
            {'taskDefinition': '%s',
             'networkConfiguration': {'awsvpcConfiguration': {'assignPublicIp': 'ENABLED'}}}
            """
                .formatted(engine.name()));
    JsonNode running = awaitStatus(task, "RUNNING");
    assertThat(running.toString()).doesNotContain("correct horse");
    assertThat(running.path("healthStatus").asString()).isEqualTo("HEALTHY");
    assertThat(running.at("/containers/1/exitCode").asInt()).isZero();
    int port = running.at("/containers/0/networkBindings/0/hostPort").asInt();
    await().atMost(Duration.ofMinutes(2)).until(() -> page(port, "log").contains("app"));

    ecs.call("StopTask", "{'task': '%s'}".formatted(task));
    awaitStatus(task, "STOPPED");
    agent.close();
    startAgent(); // Deletes the task at once.
    await().atMost(Duration.ofMinutes(2)).until(() -> engine.containers().isEmpty());
    String volume = engine.name() + ":/data";
    assertThat(
            TestEngine.docker(
                "run",
                "--rm",
                "--pull=never",
                "--network=none",
                "-v",
                volume,
                TestEngine.IMAGE,
                "cat",
                "/data/log"))
        .containsExactly("db", "migrate with correct horse", "app", "app stops", "db stops");
  }

  @Test
  void aTaskThatWasEndedWhileTheAgentWasAwayIsRemovedWithItsCgroup() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'networkMode': 'awsvpc', 'memory': '64',
         'containerDefinitions': [{'name': 'app', 'image': '%s', 'command': ['sleep', '600']}]}
        """
            .formatted(engine.name(), TestEngine.IMAGE));
    String task = ecs.run("{'taskDefinition': '%s'}".formatted(engine.name()));
    String instance = awaitStatus(task, "RUNNING").path("containerInstanceArn").asString();
    agent.close();
    ecs.call(
        "DeregisterContainerInstance",
        "{'containerInstance': '%s', 'force': true}".formatted(instance));
    startAgent();
    await().until(() -> engine.containers().isEmpty());
    String cgroup = "ordinal_tasks/" + task.substring(task.lastIndexOf('/') + 1).replace("-", "");
    await()
        .until(() ->
            !Files.exists(Path.of("/sys/fs/cgroup", cgroup))
                && !Files.exists(Path.of("/sys/fs/cgroup/memory", cgroup)));
  }

  @Test
  void aTaskThatTheManagerDoesNotKnowIsNeverRemoved() throws Exception {
    agent.close();
    leave("default", "exited");
    leave("other", "foreign");
    leave("default", "running");
    TestEngine.docker("start", engine.name() + "-running");
    startAgent();
    await()
        .untilAsserted(() ->
            assertThat(ecs.call("ListInstanceSummaries", "{}").toString())
                .contains(engine.name() + "-exited", engine.name() + "-running")
                .doesNotContain(engine.name() + "-foreign"));
    assertThat(engine.containers()).hasSize(3);
  }

  /** Creates a container of a task that the manager does not know. */
  private void leave(String cluster, String suffix) {
    String name = engine.name() + "-" + suffix;
    String task = "arn:aws:ecs:us-east-1:012345678910:task/%s/%s".formatted(cluster, name);
    TestEngine.docker(
        "create",
        "--name=" + name,
        "--network=none",
        "--label=com.amazonaws.ecs.task-arn=" + task,
        TestEngine.IMAGE,
        "sleep",
        "600");
  }

  private String common() {
    return """
    'image': '%s', 'entryPoint': ['sh', '-c'], 'workingDirectory': '/data', 'stopTimeout': 60,
    'mountPoints': [{'sourceVolume': '%s', 'containerPath': '/data'}]
    """
        .formatted(TestEngine.IMAGE, engine.name());
  }
}
