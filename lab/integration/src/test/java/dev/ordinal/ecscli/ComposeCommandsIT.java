package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.cloud.LocalMachine;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Http;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands of {@code compose} print and return, with one instance that runs processes. */
class ComposeCommandsIT {
  @TempDir private static Path folder;
  private static TestManager manager;
  private static ServiceScheduler scheduler;
  private static Http http;
  private static Agent agent;

  @BeforeAll
  static void start() throws Exception {
    manager = TestManager.start(folder.resolve("store"));
    var atOnce = new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);
    scheduler = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), atOnce);
    URI endpoint = URI.create("http://127.0.0.1:" + manager.port());
    http = new Http();
    agent =
        new Agent(
            new ManagerClient(http.client(), List.of(endpoint)),
            LocalMachine.USUAL.in("default", 0, "t2.micro"),
            new ProcessRuntime(folder.resolve("instance"), Duration.ofSeconds(5)).asStandIn(),
            Optional.empty());
    try (ClusterApi api = new ClusterApi(endpoint, "default", new AwsEnvironment(Map.of()))) {
      var _ = api.call("CreateCluster", Map.of("clusterName", "default"));
      agent.start();
      Map<String, String> connected = Map.of("filter", "agentConnected == true");
      await()
          .until(() ->
              !api.list("ListContainerInstances", "containerInstanceArns", connected).isEmpty());
    }
    assertThat(run("configure", "--endpoint-url", endpoint.toString())).startsWith("0\n");
  }

  @AfterAll
  static void stop() {
    agent.close();
    http.close();
    scheduler.close();
    manager.close();
  }

  /** The exit code in a line, then output and errors. */
  private static String run(String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int code =
        EcsCliMain.commandLine(folder.resolve("home"), List::of, () -> new PrintStream(bytes))
            .setOut(out)
            .setErr(out)
            .execute(arguments);
    return code + "\n" + output + bytes.toString(StandardCharsets.ISO_8859_1);
  }

  /** A project of one service, web. */
  private record Site(Path file) {
    static Site of(String name, String keys) throws IOException {
      Path file = Files.createDirectories(folder.resolve(name)).resolve("compose.yaml");
      Files.writeString(file, "services:\n  web:\n    image: any\n" + keys.indent(4));
      return new Site(file);
    }

    String compose(String... arguments) {
      return run(
          Stream.concat(Stream.of("compose", "--file", file.toString()), Stream.of(arguments))
              .toArray(String[]::new));
    }
  }

  @Test
  void aRevisionWhoseRoleHasNoEffectIsReplacedOnceThatHelps() throws IOException {
    Site site = Site.of("role", "mem_limit: 8m");
    String[] create = {"--task-role-arn", "app", "create"};
    ManagerVersion old = ManagerVersion.at("http://old:7500", "0.9.0");
    try (ClusterStore store = ClusterStore.connect(manager.storeAddresses(), "test")) {
      Versions.putManager(store, old);
      try {
        assertThat(site.compose(create)).contains("=role:1", "has no effect");
        assertThat(site.compose(create)).contains("=role:1", "has no effect");
      } finally {
        ManagerVersion _ = store.change(draft -> Versions.remove(draft, old.address()));
      }
    }
    assertThat(site.compose(create)).contains("=role:3");
    assertThat(site.compose(create)).contains("=role:3");
  }

  @Test
  void requestsAreSigned() {
    try (Manager guarded = manager.another(Map.of("ann", "right"))) {
      String ps = "ps --endpoint-url http://127.0.0.1:" + guarded.port();
      assertThat(run((ps + " --access-key ann --secret-key right").split(" "))).startsWith("0\n");
      assertThat(run((ps + " --access-key ann --secret-key wrong").split(" ")))
          .startsWith("1\n")
          .contains("signature");
      assertThat(run((ps + " --aws-profile no-such-profile").split(" ")))
          .contains("needs an access key");
    }
  }

  @Test
  void upFailsWithTheReasonIfNothingStarts() throws IOException {
    assertThat(Site.of("missing", "command: /no/such/program").compose("up"))
        .startsWith("1\n")
        .contains("web did not start", "/no/such/program", "logs --task-id");
    assertThat(Site.of("huge", "mem_limit: 900g").compose("up"))
        .startsWith("1\n")
        .contains("Couldn't run containers reason=RESOURCE:MEMORY");
  }

  @Test
  void aCommandSaysSoIfNothingHasToChange() throws IOException {
    Site site =
        Site.of("twice", "mem_limit: 8m\ninit: true\nhealthcheck: {test: 'true'}\ntmpfs: /run");
    assertThat(site.compose("up"))
        .startsWith("0\n")
        .contains("Starting container...", "Started container...", "ignored by the instance: ");
    assertThat(site.compose("up"))
        .isEqualTo(
            """
            0
            Using ECS task definition TaskDefinition=twice:1
            Found existing ECS tasks for project CountOfTasks=1 ProjectName=twice
            """);
    assertThat(site.compose("scale", "1"))
        .isEqualTo("0\nTasks are already running countOfRunningTasks=1\n");
    assertThat(site.compose("stop")).contains("Stopping container...", "Stopped container...");
    assertThat(site.compose("stop")).isEqualTo("0\nNo tasks are running ProjectName=twice\n");
  }

  @Test
  void aServiceCanBeStartedAndDeletedTwice() throws IOException {
    Site site = Site.of("steady", "mem_limit: 8m\nports: ['80']");
    Files.writeString(
        site.file().resolveSibling("ecs-params.yml"),
        """
        task_definition: {ecs_network_mode: awsvpc, task_size: {mem_limit: 0.5GB}}
        run_params:
          network_configuration: {awsvpc_configuration: {subnets: [subnet-1]}}
          task_placement: {strategy: [{type: random}]}
        """);
    assertThat(site.compose("service", "up")).startsWith("0\n").contains("steady:1");
    assertThat(site.compose("service", "up"))
        .startsWith("0\nUsing ECS task definition TaskDefinition=steady:1\n")
        .contains("stable state");
    assertThat(site.compose("service", "start")).contains("ECS Service is already running");
    assertThat(site.compose("service", "rm")).startsWith("0\n").contains("Deleted ECS service");
    assertThat(site.compose("service", "rm"))
        .isEqualTo("0\nECS Service is already deleted serviceName=steady\n");
  }

  @Test
  void logsPrintsTheBytesThatATaskWrote() throws IOException {
    Site site = Site.of("talker", "mem_limit: 8m\ncommand: [printf, 'one\\n\\033[1m\\377two\\n']");
    Matcher task = Pattern.compile("container=([^/]+)/web").matcher(site.compose("up"));
    assertThat(task.find()).isTrue();
    String id = task.group(1);
    assertThat(run("logs", "--task-id", id, "--follow")).isEqualTo("0\none\n\033[1m\377two\n");
    assertThat(run("logs", "--task-id", id, "--filter-pattern", "one", "-t", "--since", "60"))
        .matches("0\n[-\\d]+T[\\d:.]+Z\\sone\n");
    assertThat(run("logs", "--task-id", id, "--end-time", "2001-01-01T00:00:00Z")).isEqualTo("0\n");
    assertThat(run("logs", "--task-id", id, "--container-name", "db"))
        .startsWith("1\n")
        .contains("db");
    assertThat(run("logs", "--task-id", "nothing")).startsWith("1\n").contains("nothing");
  }

  @Test
  void runReturnsTheResultOfItsCommand() throws IOException {
    Site site = Site.of("once", "mem_limit: 8m\ncommand: /no/such/program");
    assertThat(site.compose("run", "web", "sh -c 'exit 0'")).startsWith("0\n");
    assertThat(site.compose("run", "web", "sh -c 'exit 7'")).startsWith("1\n").contains("with 7");
    assertThat(site.compose("run", "web")).startsWith("2\n").contains("pairs of a container");
  }

  @Test
  void aTaskOfRunIsNoReplicaButIsStopped() throws IOException {
    Site site = Site.of("extra", "mem_limit: 8m");
    assertThat(site.compose("run")).startsWith("0\n");
    assertThat(site.compose("scale", "0")).contains("countOfRunningTasks=0");
    assertThat(site.compose("stop")).contains("Stopped container...");
  }

  @Test
  void aProjectIsNotRenamedByItsFilesWithoutAsking() throws IOException {
    Site site = Site.of("folder", "mem_limit: 8m");
    assertThat(site.compose("create")).startsWith("0\n");
    Files.writeString(site.file(), "name: named\n" + Files.readString(site.file()));
    for (String verb : List.of("up", "ps", "down")) {
      assertThat(site.compose(verb)).startsWith("2\n").contains("--project-name folder");
    }
    assertThat(site.compose("--project-name", "named", "create")).startsWith("0\n");
    assertThat(site.compose("create")).contains("TaskDefinition=named:1");
  }

  @Test
  void aNamedProjectCanBeStoppedWithBrokenFiles() throws IOException {
    Site site = Site.of("broken", "[");
    Files.writeString(site.file().resolveSibling(".env"), "A='");
    assertThat(site.compose("stop")).startsWith("2\n").contains("with --project-name");
    assertThat(site.compose("--project-name", "broken", "stop")).startsWith("0\n");
  }

  @Test
  void configPrintsTheDefinitionAndAMistakeHasItsOwnExitCode() throws IOException {
    assertThat(Site.of("shown", "expose: [80]").compose("config"))
        .startsWith("0\nignored: expose of service web\n")
        .contains("\"family\" : \"shown\"");
    assertThat(Site.of("wrong", "ports: [http]").compose("up"))
        .startsWith("2\n")
        .contains("ports of service web");
  }
}
