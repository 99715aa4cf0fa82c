package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Http;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Work that needs its image never runs as a plain process, and work for the host never in one. */
class ImagePlacementIT {
  private static final String NEEDS_IMAGE = "the task needs its image";
  private static final String COMMAND = "'command': ['sleep', '600'],";

  @TempDir private Path folder;

  private final Http http = new Http();
  private final List<Agent> agents = new ArrayList<>();
  private TestManager manager;
  private ClusterStore store;
  private EcsClient ecs;
  private ManagerClient calls;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder.resolve("store"));
    store = ClusterStore.connect(manager.storeAddresses(), "test");
    ecs = new EcsClient(manager.port());
    calls =
        new ManagerClient(http.client(), List.of(URI.create("http://127.0.0.1:" + manager.port())));
    ecs.call("CreateCluster", "{}");
  }

  @AfterEach
  void stop() {
    agents.forEach(Agent::close);
    http.close();
    store.close();
    manager.close();
  }

  /** Returns the ID of the instance. */
  private String add(String name, ContainerRuntime runtime, Attribute... attributes) {
    Identity identity = new Identity(Optional.of(folder.resolve(name).resolve("instance")));
    ready(
        new Agent(
            calls,
            new Agent.Machine("default", 4_096, 4_096, List.of(attributes)),
            runtime,
            identity));
    return Realm.name(Realm.Kind.CONTAINER_INSTANCE, identity.read().orElseThrow());
  }

  private void ready(Agent agent) {
    agents.add(agent);
    agent.start();
    await().atMost(Duration.ofMinutes(2)).until(() -> agent.awaitReady(Duration.ofMinutes(1)));
  }

  private ProcessRuntime processes() {
    return new ProcessRuntime(folder.resolve("tasks"), Duration.ZERO);
  }

  private static SimulatedRuntime containers() {
    return new SimulatedRuntime(ContainerLifetime.ENDLESS);
  }

  private void define(String image, String fields) {
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'web', 'containerDefinitions': [{%s 'name': 'c', 'image': '%s', 'memory': 8}]}"
            .formatted(fields, image));
  }

  /** Returns the instance of the new task, or why there is none. */
  private String startOn(String instance, String more) {
    JsonNode answer =
        ecs.call(
            "StartTask",
            "{%s 'taskDefinition': 'web', 'containerInstances': ['%s']}".formatted(more, instance));
    return answer.at("/tasks/0/containerInstanceArn").asString(answer.path("failures").toString());
  }

  private String run(CommandLine command, String verb, String... rest) {
    StringWriter text = new StringWriter();
    PrintWriter both = new PrintWriter(text, true);
    List<String> words = new ArrayList<>(List.of(verb.split(" ", -1)));
    words.add("--manager=http://127.0.0.1:" + manager.port());
    words.addAll(List.of(rest));
    command.setOut(both).setErr(both).execute(words.toArray(String[]::new));
    return text.toString();
  }

  private void submit(String job, String what) {
    String file = folder.resolve(job).toString();
    assertThat(run(BatchMain.commandLine(), "submit " + job + " " + what, "--", "touch", file))
        .contains("submitted " + job);
  }

  private void awaitReason(String name, String reason) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(run(ClusterMain.line(), "why " + name)).contains(reason));
  }

  @Test
  void aJobWithAnImageWaitsWhileThoseWithoutOneRunOnTheHost() {
    add("host", processes());
    define("any", "");
    try (BatchScheduler _ = BatchScheduler.on(store, manager.realm())) {
      submit("imaged", "--image no-such-image:1");
      assertThat(run(BatchMain.commandLine(), "submit bare web")).contains("submitted bare");
      submit("hosted", "--image none");
      submit("defined", "web");

      for (String job : List.of("hosted", "defined")) {
        await().atMost(Duration.ofMinutes(2)).until(() -> folder.resolve(job).toFile().exists());
      }
      awaitReason("imaged", NEEDS_IMAGE);
      awaitReason("bare", NEEDS_IMAGE);
      assertThat(run(BatchMain.commandLine(), "explain imaged")).contains(NEEDS_IMAGE);

      String docker = add("docker", containers());
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> store.current().tasksOn("default", docker).size() == 2);
    }
    assertThat(folder.resolve("imaged")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void inAMixedClusterServicesAndDaemonsWithImagesGetContainers(boolean isHostFirst) {
    String host = isHostFirst ? add("host", processes().asStandIn()) : "";
    String docker = add("docker", containers());
    host = isHostFirst ? host : add("host", processes().asStandIn());
    define("nginx", COMMAND);
    var atOnce = new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);
    try (var _ = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), atOnce)) {
      ecs.call("CreateService", "{'serviceName': 'a', 'taskDefinition': 'web', 'desiredCount': 3}");
      ecs.call(
          "CreateService",
          "{'serviceName': 'b', 'taskDefinition': 'web', 'schedulingStrategy': 'DAEMON'}");
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> store.current().tasksOn("default", docker).size() == 4);
    }
    assertThat(store.current().tasksOn("default", host)).isEmpty();

    define("none", COMMAND);
    assertThat(startOn(docker, "")).contains("needs an agent with --processes");
    assertThat(startOn(host, "")).endsWith(host);

    define("nginx", COMMAND);
    ecs.call(
        "DeregisterContainerInstance",
        "{'containerInstance': '%s', 'force': true}".formatted(docker));
    assertThat(startOn(host, "")).contains(NEEDS_IMAGE);
  }

  @Test
  void aClusterOfProcessesRunsTheCommandOfADefinitionOrOfItsOverride() {
    String host = add("host", processes());
    String override = "'overrides': {'containerOverrides': [{'name': 'c', 'command': ['true']}]},";

    define("nginx", "");
    assertThat(startOn(host, "")).contains(NEEDS_IMAGE);
    assertThat(startOn(host, override)).endsWith(host);
    define("nginx", COMMAND);
    assertThat(startOn(host, "")).endsWith(host);
  }

  @Test
  void aTaskThatAnOldSchedulerPlacesOnAHostIsStopped() {
    String host = add("host", processes());
    add("docker", containers());
    define("nginx", "'command': ['touch', '%s'],".formatted(folder.resolve("ran")));
    TaskDefinition web = store.current().usableDefinition("web");
    TaskTemplate template = TaskTemplate.of("default", web, PlacementRules.of("g", web), null);
    Launch launch = new Engine(store, manager.realm()).launch(template, "t", List.of(host));
    Launch old = new Launch(launch.places(), new Need(0, 8, List.of(), List.of()), false, false);
    assertThat(store.launch(store.current(), List.of(old), true)).isTrue();

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() ->
            assertThat(ecs.call("DescribeTasks", "{'tasks': ['t']}").toString())
                .contains(NEEDS_IMAGE, "\"lastStatus\":\"STOPPED\""));
    assertThat(folder.resolve("ran")).doesNotExist();
  }

  @Test
  void aLocalCloudThatHasTriedDockerRunsEverythingAsProcessesAgain() {
    Attribute local = Attribute.of(Capabilities.CLOUD_UP, null);
    add("one", containers(), local);
    String two = add("two", processes().asStandIn(), local);
    define("nginx", "");

    assertThat(startOn(two, "")).endsWith(two);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, true", "10.0.0.4, false"})
  void aNodeThatNamesNoRuntimeKeepsRunningProcesses(String address, boolean isTrial)
      throws InterruptedException {
    ready(
        AgentOptions.parse(List.of("--cpu=1024", "--memory=1024"))
            .agent(calls, "default", folder.resolve("node"), Map.of(Attribute.ADDRESS, address)));
    String node = store.current().instanceStates("default").getFirst().id();

    define("any", COMMAND);
    assertThat(startOn(node, "")).endsWith(node);
    define("any", "");
    assertThat(startOn(node, "").endsWith(node)).isEqualTo(isTrial);
  }

  @Test
  void aNodeThatHasNamedItsRuntimeMustGoOnNamingIt() throws InterruptedException {
    Path data = folder.resolve("node");
    AgentOptions.parse(List.of("--processes")).agent(calls, "default", data, Map.of()).close();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> AgentOptions.parse(List.of()).agent(calls, "default", data, Map.of()))
        .withMessageContaining("add '--docker'");
  }
}
