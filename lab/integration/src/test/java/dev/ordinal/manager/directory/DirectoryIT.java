package dev.ordinal.manager.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.network.GangVariables;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.MountDetails;
import dev.ordinal.manager.network.PathFault;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.network.Provisions;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.manager.placement.VolumeHome;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.protocol.ReportBatch;
import dev.ordinal.manager.testing.AwsClient;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Http;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What two managers and a scheduler give to the agents of a cluster with a network. */
class DirectoryIT {
  private static final String ONE = "sha256:" + "1".repeat(64);
  private static final String CONNECT =
      """
      'serviceConnectConfiguration': {'enabled': true, 'namespace': 'shop',
        'services': [{'portName': 'http', 'clientAliases': [{'dnsName': 'Web', 'port': 80}]}]}
      """;

  private final Http http = new Http();
  private TestManager manager;
  private Manager second;
  private ServiceScheduler scheduler;
  private ClusterStore store;
  private EcsClient ecs;

  @BeforeEach
  void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    second = manager.another();
    scheduler =
        ServiceScheduler.start(
            manager.storeAddresses(),
            manager.realm(),
            new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO));
    store = ClusterStore.connect(manager.storeAddresses(), "test");
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{'serviceConnectDefaults': {'namespace': 'shop'}}");
    assertThat(verb("network")).contains("network  off");
    verb("network on");
    define("", "");
  }

  @AfterEach
  void stop() {
    http.close();
    scheduler.close();
    store.close();
    second.close();
    manager.close();
  }

  private String verb(String words) {
    StringWriter text = new StringWriter();
    PrintWriter both = new PrintWriter(text);
    ClusterMain.line()
        .setOut(both)
        .setErr(both)
        .execute((words + " --manager http://127.0.0.1:" + manager.port()).split(" ", -1));
    return text.toString();
  }

  private JsonNode define(String ofContainer, String ofTask) {
    return define("awsvpc", ofContainer, ofTask);
  }

  private JsonNode define(String mode, String ofContainer, String ofTask) {
    return ecs.call(
        "RegisterTaskDefinition",
        """
        {%s 'family': 'web', 'networkMode': '%s', 'containerDefinitions': [{%s 'name': 'c',
          'image': 'web', 'memory': 8, 'portMappings': [{'name': 'http', 'containerPort': 8080}]}]}
        """
            .formatted(ofTask, mode, ofContainer));
  }

  private static String service(String name, int count, String more) {
    return "{'serviceName': '%s', 'taskDefinition': 'web', 'desiredCount': %d%s}"
        .formatted(name, count, more.isEmpty() ? "" : ", " + more);
  }

  private Cidr subnet(ScriptedAgent agent) {
    ClusterNetwork network = FeatureRows.network(store.current(), "default").orElseThrow();
    return network.subnet(
        await()
            .until(
                () -> PoolRow.subnets("default", network).read(store.latest()).numberOf(agent.id()),
                Optional::isPresent)
            .orElseThrow());
  }

  private void report(ScriptedAgent agent, Map<String, PathFault> paths, String... mounts) {
    agent.report(
        MachineReport.ofNetwork(subnet(agent), null, new TreeMap<>(paths))
            .with(List.of(mounts), new TreeMap<>(), MountDetails.NONE));
  }

  private ScriptedAgent join(int number) {
    ScriptedAgent agent = new ScriptedAgent(ecs, number);
    agent.connect(http, number % 2 == 0 ? manager.port() : second.port());
    report(agent, Map.of());
    await()
        .until(() ->
            Provided.by(
                store.current().instance("default", agent.id()).orElseThrow(), Provided.NETWORK));
    return agent;
  }

  private static PayloadMessage.OfTask task(ScriptedAgent agent, int index) {
    await().until(() -> agent.tasks.size() > index);
    return agent.tasks.get(index);
  }

  private void set(PayloadMessage.OfTask task, TaskStatus status, String digest) {
    set(task, status, digest, null);
  }

  private void set(
      PayloadMessage.OfTask task, TaskStatus status, String digest, @Nullable String reason) {
    Container.Observed observed =
        new Container.Observed(
            "id",
            digest,
            null,
            List.of(new Container.NetworkInterface(String.valueOf(task.provisions().address()))));
    TaskReport report =
        new TaskReport(
            status,
            null,
            List.of(new TaskReport.OfContainer("c", status, null, reason, List.of(), observed)));
    ecs.call(
        ReportBatch.OPERATION,
        Times.SECONDS
            .mapper()
            .writeValueAsString(
                new ReportBatch(
                    "default", List.of(new ReportBatch.Entry(task.arn(), report, null)))));
  }

  @Test
  void aChangedTargetSendsEachAgentOnlyThatChange() {
    changeOneTarget(10);
  }

  @Test
  @Tag("application")
  @Tag("long")
  void alsoAmongAThousandMachines() {
    changeOneTarget(1_000);
  }

  private void changeOneTarget(int machines) {
    ScriptedAgent host = join(1);
    ecs.call("CreateService", service("web", 5, CONNECT));
    IntStream.range(0, 5).forEach(index -> set(task(host, index), TaskStatus.RUNNING, ONE));
    await()
        .until(() ->
            host.changes.stream()
                    .flatMap(each -> ScriptedAgent.update(each).put().stream())
                    .filter(each -> each instanceof Listed.Endpoint found && found.ready())
                    .count()
                == 5);
    List<ScriptedAgent> others =
        IntStream.rangeClosed(2, machines)
            .mapToObj(number -> new ScriptedAgent(ecs, number))
            .toList();
    assertThat(others.stream().map(this::subnet)).doesNotHaveDuplicates();
    for (ScriptedAgent agent : others) {
      String subnet = subnet(agent).toString();
      await().until(() -> host.changes.stream().anyMatch(each -> each.contains(subnet)));
    }
    for (ScriptedAgent agent : others) {
      agent.connect(http, second.port());
      agent.report(MachineReport.NONE);
    }
    await().until(() -> others.stream().allMatch(agent -> agent.wholeBytes.get() > 0));
    int whole = others.getFirst().wholeBytes.get();

    ecs.call("StopTask", "{'task': '%s'}".formatted(task(host, 0).arn()));

    await().until(() -> others.stream().noneMatch(agent -> agent.changes.isEmpty()));
    String key = Listed.ofService("web") + Realm.name(Realm.Kind.TASK, task(host, 0).arn());
    for (ScriptedAgent agent : others) {
      assertThat(agent.changes)
          .map(ScriptedAgent::update)
          .containsExactly(new Directory.Update(false, List.of(), List.of(key)));
      assertThat(agent.wholeBytes).hasValue(whole);
    }
    System.out.printf(
        "RESULT %d machines: %d bytes at first, %d for the change%n",
        machines, whole, others.getFirst().changes.element().length());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          network               | DISABLED | 'tags': []                                     | false
          network               | DISABLED | 'serviceRegistries': [{'registryArn': 'r'}]    | false
          network               | DISABLED | BALANCER                                       | true
          network               | ENABLED  | 'tags': []                                     | true
          network --publish all | DISABLED | 'tags': []                                     | true
          network off           | DISABLED | 'tags': []                                     | false
          network off           | DISABLED | 'serviceRegistries': [{'registryArn': 'r'}]    | true
          network               | DISABLED | RunTask                                        | false
          network               | ENABLED  | RunTask                                        | true
          """)
  void aPrivatePortIsNotPublished(String setting, String publicIp, String more, boolean published) {
    ScriptedAgent agent = join(1);
    verb(setting);
    String vpc =
        "'networkConfiguration': {'awsvpcConfiguration': {'assignPublicIp': '%s'}}"
            .formatted(publicIp);
    String balancer =
        "'loadBalancers': [{'targetGroupArn': 'g', 'containerName': 'c', 'containerPort': 8080}]";
    if (more.equals("RunTask")) {
      ecs.run("{'taskDefinition': 'web', %s}".formatted(vpc));
    } else {
      ecs.call("CreateService", service("web", 1, vpc + ", " + more.replace("BALANCER", balancer)));
    }

    assertThat(task(agent, 0).provisions().publishes(8080)).isEqualTo(published);
  }

  @Test
  void aTaskKeepsItsAddressAtAnotherManagerAndItsSuccessorGetsANewOne() {
    ScriptedAgent agent = join(1);
    ecs.call(
        "CreateService",
        service(
            "web",
            1,
            "'networkConfiguration': {'awsvpcConfiguration': {'securityGroups': ['sg-1']}}"));
    Provisions first = task(agent, 0).provisions();
    agent.connect(http, manager.port());

    assertThat(task(agent, 1).provisions()).isEqualTo(first);
    assertThat(first.address()).isEqualTo("10.200.8.2");
    assertThat(first.publishes(8080)).isFalse();
    assertThat(store.current().tasks("default", "service:web"))
        .allMatch(each -> NoEffect.includes(each, "securityGroups"));
    set(task(agent, 0), TaskStatus.STOPPED, ONE);
    assertThat(task(agent, 2).provisions().address()).isEqualTo("10.200.8.3");
    assertThat(verb("network --range 10.8.0.0/16")).contains("Tasks use the present range");
  }

  @ParameterizedTest
  @CsvSource({
    "true, '', true",
    "true, disabled, false",
    "false, '', false",
    "false, enabled, true"
  })
  void aDeploymentKeepsItsFirstDigest(boolean isNewCluster, String setting, boolean keeps) {
    ScriptedAgent agent = join(1);
    if (!isNewCluster) {
      store.update(draft -> draft.delete(FeatureRows.CLUSTERS, "default"));
    }
    define(setting.isEmpty() ? "" : "'versionConsistency': '%s',".formatted(setting), "");
    ecs.call("CreateService", service("web", 1, ""));
    set(task(agent, 0), TaskStatus.RUNNING, ONE);

    ecs.call("UpdateService", "{'service': 'web', 'desiredCount': 2}");
    assertThat(task(agent, 1).provisions().digests())
        .isEqualTo(keeps ? Map.of("c", ONE) : Map.of());
    set(task(agent, 1), TaskStatus.RUNNING, ONE);
    ecs.call("UpdateService", "{'service': 'web', 'forceNewDeployment': true}");
    assertThat(task(agent, 2).provisions().digests()).isEmpty();
  }

  @Test
  void aTaskThatResolvedAnotherImageAtTheSameTimeIsReplaced() {
    ScriptedAgent agent = join(1);
    ecs.call("CreateService", service("web", 2, ""));
    PayloadMessage.OfTask stray = task(agent, 1);
    set(task(agent, 0), TaskStatus.RUNNING, ONE);
    set(stray, TaskStatus.RUNNING, "sha256:" + "2".repeat(64));

    assertThat(task(agent, 2).provisions().digests()).containsValue(ONE);
    set(task(agent, 2), TaskStatus.RUNNING, ONE);
    assertThat(task(agent, 3).arn()).isEqualTo(stray.arn());
    assertThat(task(agent, 3).desiredStatus()).isEqualTo(TaskStatus.STOPPED);
  }

  @Test
  void aCachedImageDoesNotBecomeThatOfTheDeployment() {
    ScriptedAgent agent = join(1);
    ecs.call("CreateService", service("web", 2, ""));
    set(task(agent, 0), TaskStatus.RUNNING, "sha256:" + "2".repeat(64), Container.CACHED_IMAGE);
    set(task(agent, 1), TaskStatus.RUNNING, ONE);
    assertThat(task(agent, 2).provisions().digests()).containsValue(ONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"awsvpc", "bridge"})
  void aTaskWithServiceConnectAvoidsAMachineOutsideTheNetwork(String mode) {
    ScriptedAgent inside = join(1);
    ScriptedAgent outside = new ScriptedAgent(ecs, 2);
    outside.connect(http, manager.port());
    outside.report(MachineReport.ofNetwork(null, "no root", new TreeMap<>()));
    await()
        .until(() ->
            Provided.isLacking(
                store.current().instance("default", outside.id()).orElseThrow(), Provided.NETWORK));
    define(mode, "", "");
    ecs.call("CreateService", service("web", 2, CONNECT));
    assertThat(task(inside, 1).provisions().resolver()).isNotNull();
    assertThat(store.current().tasks("default", "service:web"))
        .extracting(Task::instanceId)
        .containsOnly(inside.id());
  }

  @Test
  void aTaskThatWasPlacedEarlyDoesNotStartOutsideTheNetwork() {
    ScriptedAgent outside = new ScriptedAgent(ecs, 2);
    outside.connect(http, manager.port());
    String arn =
        await()
            .until(
                () ->
                    ecs.call("RunTask", "{'taskDefinition': 'web'}")
                        .at("/tasks/0/taskArn")
                        .asString(""),
                found -> !found.isEmpty());
    join(1);
    outside.report(MachineReport.ofNetwork(null, "no root", new TreeMap<>()));
    await()
        .untilAsserted(() ->
            assertThat(ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(arn)).toString())
                .contains("lacks the cluster's network"));
    assertThat(outside.tasks).noneMatch(each -> each.desiredStatus() == TaskStatus.RUNNING);
  }

  @Test
  void aTaskWaitsForTheSourceOfItsFileSystemAndThenForAMachineThatHasIt() {
    String volume =
        "'volumes': [{'name': 'v', 'efsVolumeConfiguration': {'fileSystemId': 'fs-1'}}],";
    ScriptedAgent with = join(1);
    ScriptedAgent without = join(2);
    assertThat(define("", volume).at("/ordinalWarnings/0").asString())
        .contains("fs-1 has no source");
    ecs.call("CreateService", service("web", 2, ""));
    assertThat(ecs.call("RunTask", "{'taskDefinition': 'web'}").at("/failures/0/detail").asString())
        .contains("fs-1 has no source");
    await()
        .untilAsserted(() ->
            assertThat(verb("why web --tail 0"))
                .contains("ecs.ordinal.file-system.fs-1", "fs-1 has no source", "volume efs-fs-1"));
    assertThat(store.current().tasks("default", "service:web")).isEmpty();

    verb("file-system fs-1 --path /mnt/one");
    assertThat(define("", volume).has("ordinalWarnings")).isFalse();
    FileSource source = FileSource.mounted("/mnt/one");
    var hidden = new TreeMap<>(Map.of("efs-fs-1", "/docker/old"));
    with.report(
        MachineReport.ofNetwork(subnet(with), null, new TreeMap<>())
            .with(List.of(source.fingerprint()), hidden, MountDetails.NONE));

    assertThat(List.of(task(with, 0), task(with, 1)))
        .allMatch(each -> each.provisions().fileSystems().containsValue(source));
    assertThat(without.tasks).isEmpty();
    assertThat(List.of(verb("why web --tail 0"), verb("file-system")))
        .allSatisfy(text ->
            assertThat(text)
                .contains("(192.168.0.2) cannot provide the file system fs-1")
                .contains("(192.168.0.1) has files of fs-1 in /docker/old"));
  }

  @Test
  void aStrayFileDoesNotPassForWhatOtherMachinesHaveMounted() {
    verb("file-system fs-1 --path /mnt/one");
    List<String> source = List.of(FileSource.mounted("/mnt/one").fingerprint());
    var plain = new MountDetails(List.of(), source, List.of(), new TreeMap<>());
    join(1).report(MachineReport.NONE.with(source, new TreeMap<>(), plain));
    await().until(() -> verb("file-system").contains("1 of 1"));
    var mounted = new MountDetails(source, List.of(), List.of(), new TreeMap<>());
    join(2).report(MachineReport.NONE.with(source, new TreeMap<>(), mounted));
    await().until(() -> verb("file-system").contains("a mount on other machines"));
  }

  @Test
  void theDataOfAServiceIsListedUntilItIsReleased() {
    var volumes = new TreeSet<>(List.of("/srv/db"));
    var home = new VolumeHome("default", "db", join(1).id(), "m1", volumes, 1, 0, new Moment(0));
    store.update(draft -> VolumeHomes.put(draft, home));
    assertThat(verb("volume")).contains("/srv/db", "db on " + Phrases.shortId(home.instance()));
    assertThat(verb("volume --release db")).contains("no longer waits for the volume /srv/db");
    assertThat(verb("volume")).doesNotContain("/srv/db");
  }

  @Test
  void aBrokenPathIsNamedAndSilentAgentsAreSkippedInASearch() throws Exception {
    ScriptedAgent from = join(1);
    ScriptedAgent to = join(2);
    define("'logConfiguration': {'logDriver': 'awslogs', 'options': {'awslogs-group': 'g'}},", "");
    ecs.call("CreateService", service("web", 2, ""));
    set(task(from, 0), TaskStatus.RUNNING, ONE);
    set(task(to, 0), TaskStatus.RUNNING, ONE);
    report(from, Map.of(to.id(), PathFault.LOSES_LARGE_PACKETS, "a/b", PathFault.SILENT));

    await()
        .untilAsserted(() ->
            assertThat(verb("why web --tail 0"))
                .containsOnlyOnce("is broken")
                .doesNotContain("Nothing is wrong")
                .contains("(192.168.0.2) is broken", "smaller MTU"));
    HttpRequest scrape =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/metrics".formatted(manager.port())))
            .build();
    assertThat(http.send(scrape).body())
        .contains("ordinal_instance_broken_path{cause=\"loses_large_packets\"");
    assertThat(
            new AwsClient(http, manager.port(), "any", "any")
                .call("logs:FilterLogEvents", "{'logGroupName': 'g'}"))
        .contains(from.id() + " does not answer", to.id() + " does not answer");
  }

  @Test
  void whatCannotWorkIsRefusedWithItsReason() {
    ecs.call("CreateService", service("web", 0, CONNECT));
    Map.of(
            CONNECT,
            "web has the alias web:80",
            CONNECT.replace("shop", "none"),
            "no namespace 'none'",
            CONNECT.replace("http", "other"),
            "portName other",
            CONNECT.replace("Web", "a b"),
            "not 'a b'",
            CONNECT.replace("80", "0"),
            "not 0",
            CONNECT.replace("'portName'", "'tls': {}, 'portName'"),
            "no proxy")
        .forEach((fields, why) ->
            assertThat(ecs.error("CreateService", service("other", 0, fields))).contains(why));
    ecs.call("CreateCluster", "{'clusterName': 'other'}");
    Map.of(
            "network off",
            "First disable it in web",
            "network --range 8.8.0.0/16",
            "within one of",
            "network --range 10.0.0.1/16",
            "is no block",
            "network --mtu 9",
            "not 9",
            "network on --cluster other --range 10.201.0.0/16",
            "overlaps",
            "file-system fs-1 --path here",
            "absolute",
            "file-system fs-1 --nfs a,b:/c",
            "SERVER:/PATH",
            "file-system fs-1 --remove",
            "no file system")
        .forEach((words, why) -> assertThat(verb(words)).contains(why));
  }

  @ParameterizedTest
  @CsvSource({
    "A=1, awsvpc, 10.200.8.[2-5]:29500",
    "ORDINAL_NETWORK_MODE=host, host, 192.168.0.1:2960[01]"
  })
  void twoGangsOnOneMachineMeetAtTwoPlaces(String variable, String mode, String place) {
    ScriptedAgent agent = join(1);

    try (BatchScheduler _ = BatchScheduler.on(store, manager.realm())) {
      for (String job : List.of("one", "two")) {
        String submit =
            "submit %s --image any --gang --count 2 --env %s --manager http://127.0.0.1:%d"
                .formatted(job, variable, manager.port());
        assertThat(BatchMain.commandLine().execute(submit.split(" ", -1))).isZero();
      }
      await().until(() -> agent.tasks.size() == 4);
    }

    Map<String, String> places = new HashMap<>();
    for (PayloadMessage.OfTask task : agent.tasks) {
      Map<String, String> told = task.containers().getFirst().environment();
      String at = told.get("ORDINAL_MAIN_ADDRESS") + ":" + told.get(GangVariables.MAIN_PORT);
      assertThat(task.networkMode()).isEqualTo(mode);
      assertThat(at)
          .matches(place)
          .isEqualTo(places.computeIfAbsent(told.get(GangVariables.MAIN_TASK), _ -> at));
    }
    assertThat(places.values()).hasSize(2).doesNotHaveDuplicates();
  }

  private void callAs(String team, String operation, String json) {
    List<String> granted =
        List.of(
            ClusterRight.TEAM.prefix("default/" + team), ClusterRight.READ_FAMILY.prefix("web"));
    String _ =
        new EcsApi(new ApiContext(store, manager.realm(), InstantSource.system(), 1))
            .answer(
                operation,
                json.replace('\'', '"'),
                new ApiRequest(
                    UUID.randomUUID().toString(), "", 0, new Rights(team, granted, granted)));
  }

  @Test
  void aTeamsTasksGetItsResolverAndItsVolumesUntilTheResolverIsUnusedAndNeeded() {
    ScriptedAgent agent = join(1);
    define("", "'volumes': [{'name': 'v', 'dockerVolumeConfiguration': {'scope': 'shared'}}],");
    verb("volume v --team speech");
    callAs("vision", "CreateService", service("web", 1, CONNECT));
    assertThat(task(agent, 0).volumes().getFirst().name()).isEqualTo("team.vision.v");
    PoolRow pool = PoolRow.resolvers("default");
    List<String> full = new ArrayList<>(List.of("shop", "shop@vision"));
    IntStream.range(1, TaskResolvers.OF_TEAMS_MAX).forEach(each -> full.add("@gone" + each));
    await().until(() -> pool.assign(store, store.current(), full));

    callAs("speech", "RunTask", "{'taskDefinition': 'web'}");

    assertThat(task(agent, 1).volumes().getFirst().name()).isEqualTo("v");
    Map<String, Integer> held = pool.read(store.current()).held();
    assertThat(held).containsOnlyKeys("shop", "shop@vision", "@speech");
    assertThat(task(agent, 0).provisions().resolver()).endsWith("." + held.get("shop@vision"));
    assertThat(task(agent, 1).provisions().resolver()).endsWith("." + held.get("@speech"));
  }
}
