package dev.ordinal.manager.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.TaskRequests;
import dev.ordinal.engine.planning.PlacementExplanation;
import dev.ordinal.engine.quota.AllocatedResources;
import dev.ordinal.engine.quota.ChargeCheck;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ClientToken;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskRequest;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.network.Provisions;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.secrets.SecretReader;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FullDefinition;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.ImageNeed;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Strategy;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Where the tasks of a definition are placed, and what their agent is sent. */
class DefinitionPlacementIT {
  private static final String ONE_GPU = "'resourceRequirements': [{'type': 'GPU', 'value': '1'}]";
  private static final List<Attribute> OLD_DOCKER =
      List.of(Attribute.of(Capabilities.PRIVILEGED, null));
  private static final String LASTING =
      """
      'volumes': [{'name': 'a', 'dockerVolumeConfiguration': {'scope': 'shared', 'driver': '%s'}},
                  {'name': 'b', 'efsVolumeConfiguration': {'fileSystemId': 'fs-1'}}]
      """;

  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static OrdinalClient client;
  private static ClusterStore store;
  private static Presence presence;

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    client = OrdinalClient.connect(manager.storeAddresses());
    store = new ClusterStore(client);
    presence = new Presence(client);
  }

  @AfterAll
  static void stop() {
    presence.close();
    store.close();
    client.close();
    manager.close();
  }

  /** Creates a cluster whose one instance has three GPUs, and returns the instance's ID. */
  private static String cluster(String name, List<Attribute> capabilities, Attribute... more) {
    List<Attribute> attributes = new ArrayList<>(capabilities);
    attributes.addAll(List.of(more));
    ecs.call("CreateCluster", "{'clusterName': '%s'}".formatted(name));
    String arn =
        ecs.call(
                "RegisterContainerInstance",
                """
                {'cluster': '%s', 'attributes': %s, 'totalResources':
                  [{'name': 'CPU', 'integerValue': 1024}, {'name': 'MEMORY', 'integerValue': 1024}],
                 'platformDevices': [{'id': 'a', 'type': 'GPU'}, {'id': 'b/1', 'type': 'GPU'},
                                     {'id': 'c', 'type': 'GPU'}]}
                """
                    .formatted(name, JsonMapper.shared().writeValueAsString(attributes)))
            .at("/containerInstance/containerInstanceArn")
            .asString();
    String id = arn.substring(arn.lastIndexOf('/') + 1);
    presence.connected(name, id, "connection");
    return id;
  }

  /** Registers the family that has the cluster's name. */
  private static void register(String cluster, String ofTask, String ofContainer) {
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': '%s', %s, 'containerDefinitions': [{'name': 'main', 'image': 'i', %s}]}"
            .formatted(cluster, ofTask, ofContainer));
  }

  private static JsonNode run(String cluster, int count) {
    return ecs.call(
        "RunTask",
        "{'cluster': '%1$s', 'taskDefinition': '%1$s', 'count': %2$d}".formatted(cluster, count));
  }

  private static String failure(JsonNode started) {
    return started.at("/failures/0/reason").asString("")
        + ": "
        + started.at("/failures/0/detail").asString("");
  }

  @Test
  void tasksWithOnePortShareAnInstanceWithAwsvpcButNotWithHost() {
    cluster("ports", Capabilities.ofDocker());
    String port = "'memory': 8, 'portMappings': [{'containerPort': 80, 'hostPort': 80}]";
    register("ports", "'networkMode': 'awsvpc'", port);
    assertThat(run("ports", 3).path("tasks")).hasSize(3);
    register("ports", "'networkMode': 'host'", port);
    JsonNode onHost = run("ports", 2);
    assertThat(onHost.path("tasks")).hasSize(1);
    assertThat(failure(onHost)).isEqualTo("RESOURCE:PORTS: a host port is in use: 80/tcp");
  }

  @Test
  void anOldAgentGetsNoTaskThatItWouldRunWronglyAndTheMissingAttributesAreNamed() {
    String id = cluster("old", OLD_DOCKER);
    register("old", "'networkMode': 'awsvpc', " + LASTING.formatted("local"), "'memory': 8");
    String missing =
        "an attribute is missing: ecs.capability.ordinal.task-network,"
            + " ecs.capability.docker-plugin.local, ecs.capability.efs";
    assertThat(failure(run("old", 1))).isEqualTo("ATTRIBUTE: " + missing);
    Catalog seen = store.current();
    assertThat(
            PlacementExplanation.of(seen, "old", seen.usableDefinition("old"), List.of()).details())
        .containsEntry(id, missing);
  }

  @Test
  void aTaskNamesTheFieldsThatHaveNoEffectOnItsInstance() {
    cluster("processes", Capabilities.ofProcesses());
    register(
        "processes",
        "'memory': '8'",
        "'command': ['true'], 'user': 'a', 'hostname': 'h',"
            + " 'logConfiguration': {'logDriver': 'awslogs'}");
    assertThat(run("processes", 1).at("/tasks/0/attributes"))
        .hasToString(
            "[{\"name\":\"ordinal.no-effect\","
                + "\"value\":\"hostname, logConfiguration, memory\"}]");
  }

  private static String noEffect(String cluster) {
    JsonNode started = run(cluster, 1);
    assertThat(started.path("failures")).isEmpty();
    return started
        .at("/tasks/0/attributes")
        .valueStream()
        .filter(each -> each.path("name").asString().equals("ordinal.no-effect"))
        .map(each -> each.path("value").asString())
        .findFirst()
        .orElse("");
  }

  @Test
  void whatAnOldAgentRanIsStillPlacedThereWhenItIsRegisteredAnew() {
    String ofTask =
        "'pidMode': 'task', 'volumes': [{'name': 'a', 'dockerVolumeConfiguration': {}}]";
    String ofContainer =
        """
        'memory': 8, 'healthCheck': {'command': ['CMD', 'true']}, 'stopTimeout': 5,
        'restartPolicy': {'enabled': true}, 'repositoryCredentials': {'credentialsParameter': 'x'}
        """;
    cluster("before", OLD_DOCKER);
    register("before", ofTask, ofContainer);
    assertThat(noEffect("before"))
        .isEqualTo(
            "dockerVolumeConfiguration, healthCheck, pidMode, repositoryCredentials,"
                + " restartPolicy, stopTimeout");
    cluster("today", Capabilities.ofDocker());
    register("today", ofTask, ofContainer);
    assertThat(noEffect("today")).isEmpty();
  }

  @Test
  void standInsNeedNeitherVolumeDriversNorAnArchitecture() {
    cluster(
        "laptop",
        Capabilities.ofProcesses(),
        Capabilities.architecture("aarch64"),
        Attribute.of(ImageNeed.STAND_IN, null));
    register(
        "laptop",
        "'cpu': '256', 'runtimePlatform': {'cpuArchitecture': 'X86_64'}, "
            + LASTING.formatted("rexray/ebs"),
        "'memory': 8");
    assertThat(noEffect("laptop"))
        .isEqualTo(
            "cpu, dockerVolumeConfiguration, efsVolumeConfiguration, memory, runtimePlatform");
  }

  @Test
  void dockerNamesSwapWithoutAMemoryLimit() {
    cluster("swap", Capabilities.ofDocker());
    register(
        "swap",
        "'networkMode': 'bridge'",
        "'memoryReservation': 8, 'linuxParameters': {'maxSwap': 8, 'swappiness': 1}");
    assertThat(noEffect("swap")).isEqualTo("linuxParameters.maxSwap, linuxParameters.swappiness");
  }

  @Test
  void aReturningInstanceHasOnlyTheCapabilitiesAndGpusThatItRegistersNow() {
    String id = cluster("back", Capabilities.ofDocker(), Attribute.of("rack", "1"));
    register("back", "'memory': '8'", ONE_GPU);
    assertThat(run("back", 1).findValues("gpuIds")).hasToString("[[\"a\"]]");
    JsonNode back =
        ecs.call(
                "RegisterContainerInstance",
                """
                {'cluster': 'back', 'containerInstanceArn': '%s', 'totalResources':
                  [{'name': 'CPU', 'integerValue': 1024}, {'name': 'MEMORY', 'integerValue': 1024}],
                 'attributes': [{'name': 'ecs.capability.efs'}],
                 'platformDevices': [{'id': 'a', 'type': 'GPU'}, {'id': 'd', 'type': 'GPU'}]}
                """
                    .formatted(id))
            .path("containerInstance");
    assertThat(back.path("attributes").findValuesAsString("name"))
        .containsExactly("ecs.capability.efs", "rack");
    assertThat(back.at("/remainingResources/4/name").asString()).isEqualTo("GPU");
    assertJson(back.at("/remainingResources/4/stringSetValue"), "['d']");
    assertThat(run("back", 2).findValues("gpuIds")).hasToString("[[\"d\"]]");
  }

  private static TaskTemplate template(String cluster) {
    TaskDefinition definition = store.current().usableDefinition(cluster);
    return TaskTemplate.of(cluster, definition, PlacementRules.of("g", definition), null);
  }

  @Test
  void aTaskThatAnOldSchedulerPlacedWithoutItsGpusIsStopped() {
    String id = cluster("blind", List.of());
    register("blind", "'memory': '8'", ONE_GPU);
    Launch launch = new Engine(store, manager.realm()).launch(template("blind"), "t", List.of(id));
    Launch old = new Launch(launch.places(), new Need(0, 8, List.of(), List.of()), false, false);
    assertThat(store.launch(store.current(), List.of(old), true)).isTrue();
    TaskMessages messages =
        new TaskMessages(
            store,
            store.current(),
            new SecretReader(client, Optional.empty()),
            new ChargeCheck(store, store.latest(), new AllocatedResources()));
    assertThat(messages.of(launch.places().getFirst())).isEmpty();
    JsonNode task =
        ecs.call("DescribeTasks", "{'cluster': 'blind', 'tasks': ['t']}").at("/tasks/0");
    assertThat(task.path("desiredStatus").asString()).isEqualTo("STOPPED");
    assertThat(task.path("stoppedReason").asString()).contains("needs GPUs");
  }

  @Test
  void aRequestThatLosesItsTokenWhileItPlansStartsNoTask() {
    String id = cluster("token", List.of());
    register("token", "'memory': '8'", "'cpu': 1");
    Function<String, TaskTemplate> request =
        digest ->
            template("token")
                .with(
                    new TaskOptions(
                        null,
                        null,
                        null,
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        new TaskRequest(new ClientToken("t", digest), null, null)));
    TaskRequests rival = new TaskRequests(new Engine(store, manager.realm()));
    // An engine reads its clock after it has looked for existing tasks, and before it commits.
    InstantSource overtaking =
        () -> {
          var _ = rival.start(request.apply("one"), List.of("0"), false);
          return Instant.EPOCH;
        };
    TaskRequests slow =
        new TaskRequests(new Engine(store, manager.realm(), overtaking, new Random(1)));
    assertThatThrownBy(() -> slow.start(request.apply("three"), List.of("0", "1", "2"), false))
        .hasMessageContaining("was used by a different request");
    assertThat(store.current().tasksOn("token", id)).hasSize(1);
  }

  @Test
  void aTaskNeedsItsPlatform() {
    cluster("arm", Capabilities.ofDocker(), Capabilities.architecture("aarch64"));
    register("arm", "'runtimePlatform': {'cpuArchitecture': 'X86_64'}", "'memory': 8");
    assertThat(failure(run("arm", 1))).endsWith("is missing: ecs.cpu-architecture=x86_64");
    register("arm", "'runtimePlatform': {'cpuArchitecture': 'ARM64'}", "'memory': 8");
    assertThat(run("arm", 1).path("tasks")).hasSize(1);
  }

  @Test
  void aTaskThatIsTooLargeForALocalCloudIsToldTheOption() {
    cluster("small", List.of(), Attribute.of(Capabilities.CLOUD_UP, null));
    register("small", "'memory': '2 GB'", "'cpu': 1");
    assertThat(failure(run("small", 1)))
        .startsWith("RESOURCE:MEMORY")
        .containsPattern("the instance has \\d+ CPU units and \\d+ MiB in all")
        .endsWith("start 'ordinal cloud up' with --instance-memory 2048");
  }

  @Test
  void eachGpuHasOneTaskUntilThatHasStopped() {
    cluster("gpus", List.of());
    register("gpus", "'memory': '8'", ONE_GPU);
    JsonNode started = run("gpus", 4);
    assertThat(started.findValues("gpuIds"))
        .map(ids -> ids.get(0).asString())
        .containsExactly("a", "b/1", "c");
    assertThat(failure(started)).startsWith("RESOURCE:GPU");
    ecs.call(
        "SubmitTaskStateChange",
        "{'cluster': 'gpus', 'task': '%s', 'status': 'STOPPED'}"
            .formatted(started.at("/tasks/1/taskArn").asString()));
    assertThat(run("gpus", 2).findValues("gpuIds")).hasToString("[[\"b/1\"]]");
  }

  @Test
  void ofTwoSchedulersThatChooseTheSameGpuOneIsRefused() {
    String id = cluster("race", List.of());
    register("race", "'memory': '8'", ONE_GPU);
    Catalog seen = store.current();
    TaskTemplate tasks = template("race");
    Engine engine = new Engine(store, manager.realm());
    List<Launch> launches =
        List.of("a", "b", "c", "d").stream()
            .map(task -> engine.launch(tasks, task, List.of(id)))
            .toList();
    assertThat(store.launch(seen, launches, true)).as("four tasks on three GPUs").isFalse();
    assertThat(store.launch(seen, launches.subList(0, 1), true)).isTrue();
    assertThat(store.launch(seen, launches.subList(1, 2), true)).isFalse();
    assertThat(store.launch(store.current(), launches.subList(1, 3), true)).isTrue();
  }

  private static String gpus(String amount) {
    return ONE_GPU.replace("'1'", "'" + amount + "'");
  }

  private static void stopAll(String cluster, JsonNode started) {
    for (JsonNode task : started.path("tasks")) {
      ecs.call(
          "SubmitTaskStateChange",
          "{'cluster': '%s', 'task': '%s', 'status': 'STOPPED'}"
              .formatted(cluster, task.path("taskArn").asString()));
    }
  }

  @Test
  void aGpuIsSharedUntilItIsFullAndIsWholeAgainAfterItsLastShare() {
    String id = cluster("shares", List.of());
    register("shares", "'memory': '8'", gpus("0.4"));
    JsonNode shares = run("shares", 7);
    assertThat(shares.findValues("gpuIds"))
        .map(ids -> ids.get(0).asString())
        .containsExactly("a", "a", "b/1", "b/1", "c", "c");
    assertThat(failure(shares)).startsWith("RESOURCE:GPU");
    assertThat(store.current().fleet("shares").instance(id).orElseThrow().gpuTasks()).hasSize(6);
    register("shares", "'memory': '8'", ONE_GPU);
    assertThat(failure(run("shares", 1))).startsWith("RESOURCE:GPU");
    stopAll("shares", shares);
    assertThat(run("shares", 1).findValues("gpuIds")).hasToString("[[\"a\"]]");
    register("shares", "'memory': '8'", gpus("0.4"));
    assertThat(run("shares", 1).findValues("gpuIds")).hasToString("[[\"b/1\"]]");
    int _ = store.forget(new Moment(0));
    assertThat(
            client
                .<List<Content>>transact(view ->
                    view.scan(KeyRange.prefix("ecs/gpus/shares/")).map(Row::content).toList())
                .value())
        .as("the idle counter is gone")
        .hasSize(2)
        .contains(new Counter(600, 0, 1_000));
  }

  @Test
  void theContainersOfATaskShareOneGpuOfTheirModel() {
    String id = cluster("models", List.of(), Attribute.of(Gpu.MODEL, "T4"));
    String two =
        gpus("0.25")
            + "}, {'name': 'b', 'image': 'i', 'resourceRequirements':"
            + " [{'type': 'GPU', 'value': '%s'}, {'type': 'GPU_MODEL', 'value': '%s'}]";
    assertThatThrownBy(() -> register("models", "'memory': '8'", two.formatted("1", "T4")))
        .hasMessageContaining("0.25 + 1");
    register("models", "'memory': '8'", two.formatted("0.5", "A10"));
    assertThat(failure(run("models", 1))).startsWith("ATTRIBUTE").contains("A10");
    register("models", "'memory': '8'", two.formatted("0.5", "A10|T4"));
    JsonNode started =
        ecs.call(
            "RunTask",
            """
            {'cluster': 'models', 'taskDefinition': 'models',
             'placementStrategy': [{'type': 'least-fragmented'}]}
            """);
    assertThat(started.findValues("gpuIds")).hasToString("[[\"a\"], [\"a\"]]");
    Catalog now = store.current();
    assertThat(now.instanceState("models", id).orElseThrow().free().gpuMilli()).isEqualTo(2_250);
    TaskMessages messages =
        new TaskMessages(
            store,
            now,
            new SecretReader(client, Optional.empty()),
            new ChargeCheck(store, now, new AllocatedResources()));
    assertThat(
            Payloads.frame(
                "", messages.of(now.tasksOn("models", id).getFirst().value()).orElseThrow()))
        .contains("\"ORDINAL_GPU_SHARE\":\"0.25\"", "\"ORDINAL_GPU_SHARE\":\"0.5\"");
  }

  @Test
  void rivalsThatPackDoNotTakeTheSameSpareCpuBesideFreeGpus() {
    cluster("spare", List.of());
    register("spare", "'memory': '8'", "'cpu': 100");
    Where packed = new Where.Chosen(Choice.by(new Strategy.LeastFragmented()));
    TaskTemplate tasks = template("spare");
    Round round = new Engine(store, manager.realm()).round("spare");
    var _ = round.offer(WorkItem.of(new NewTask(tasks, "late", packed)));
    run("spare", 1);
    assertThat(round.finish())
        .singleElement()
        .isInstanceOfSatisfying(
            ItemResult.Committed.class, result -> assertThat(result.attempts()).isEqualTo(2));
  }

  @Test
  void anOverrideAsksForGpus() {
    cluster("override", List.of());
    register("override", "'memory': '8'", "'cpu': 1");
    JsonNode started =
        ecs.call(
            "RunTask",
            """
            {'cluster': 'override', 'taskDefinition': 'override',
             'overrides': {'containerOverrides': [{'name': 'main', %s}]}}
            """
                .formatted(ONE_GPU));
    assertThat(started.findValues("gpuIds")).hasToString("[[\"a\"]]");
  }

  @Test
  void thePayloadHasTheFormThatAmazonsAgentReads() {
    String id = cluster("full", Capabilities.ofDocker());
    ecs.call(
        "PutAttributes",
        "{'cluster': 'full', 'attributes': [{'name': '%s', 'value': 'ready', 'targetId': '%s'}]}"
            .formatted(Provided.fileSystem("fs-1"), id));
    ecs.call("RegisterTaskDefinition", FullDefinition.text());
    run("full", 1);
    Task task = store.current().tasksOn("full", id).getFirst().value();
    Task.Overrides.OfContainer none = new Task.Overrides.OfContainer("", null, null);
    TaskDefinition definition = store.latest().usableDefinition("full");
    JsonNode sent =
        EcsClient.json(
                Payloads.frame(
                    "",
                    Payloads.of(
                        task,
                        definition,
                        each -> ContainerValues.plain(each, none),
                        Provisions.NONE,
                        new Payloads.Role(false, false))))
            .path("message");
    assertThat(sent.path("cpu").asDouble()).isEqualTo(0.5);
    assertThat(sent.path("memory").asInt()).isEqualTo(256);
    assertThat(sent.path("volumes").findValuesAsString("type"))
        .containsExactly("host", "docker", "efs");
    assertJson(sent.at("/volumes/0/host"), "{}");
    assertJson(sent.at("/associations/1"), "{'name': 'b/1', 'type': 'gpu', 'containers': ['app']}");
    JsonNode app = sent.at("/containers/0");
    assertThat(app.path("healthCheckType").asString()).isEqualTo("docker");
    assertJson(
        app.at("/portMappings/0"), "{'containerPort': 80, 'hostPort': 0, 'protocol': 'tcp'}");
    assertJson(
        EcsClient.json(app.at("/dockerConfig/config").asString()),
        """
        {'User': 'nobody', 'WorkingDir': '/srv', 'OpenStdin': true, 'Tty': true, 'Healthcheck':
          {'Test': ['CMD', 'true'], 'Interval': 5000000000, 'Timeout': 2000000000,
           'StartPeriod': 9000000000, 'Retries': 1}}
        """);
    assertJson(
        EcsClient.json(app.at("/dockerConfig/hostConfig").asString()),
        """
        {'MemoryReservation': 67108864, 'Ulimits': [{'Name': 'nofile', 'Soft': 1024, 'Hard': -1}],
         'Sysctls': {'net.core.somaxconn': '1024'}, 'CapAdd': ['SYS_PTRACE'], 'CapDrop': ['ALL'],
         'LogConfig': {'Type': 'awsfirelens', 'Config': {'Name': 'null'}}, 'Init': true,
         'Devices': [{'PathOnHost': '/dev/fuse', 'PathInContainer': '/dev/fuse',
                      'CgroupPermissions': 'rw'}], 'ShmSize': 16777216,
         'Tmpfs': {'/run': 'noexec,size=8m'}, 'MemorySwap': 100663296, 'MemorySwappiness': 10}
        """);
  }

  private static void assertJson(JsonNode actual, String expected) {
    assertThat(actual).isEqualTo(EcsClient.json(expected.replace('\'', '"')));
  }
}
