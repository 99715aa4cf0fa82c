package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.testing.Fleet;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.launch.Engine;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.services.ServiceTasks;
import dev.ordinal.services.dns.DnsServer;
import dev.ordinal.services.plan.Starts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import tools.jackson.databind.JsonNode;

/** Services as people use them, with two schedulers that both keep them running. */
class ServiceLifeIT {
  private static final ServiceScheduler.Pace AT_ONCE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);

  @TempDir private Path folder;

  private TestManager manager;
  private EcsClient ecs;
  private Fleet fleet;
  private ServiceScheduler one;
  private ServiceScheduler other;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    fleet = new Fleet("default", List.of(manager.port()));
    fleet.add("t2.micro", "us-east-1a");
    fleet.add("t2.micro", "us-east-1b");
    fleet.awaitConnected(ecs);
    one = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), AT_ONCE);
    other = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), AT_ONCE);
    register("cpu");
  }

  @AfterEach
  void stop() {
    one.close();
    other.close();
    fleet.close();
    manager.close();
  }

  private void register(String name) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'site', 'containerDefinitions': [
          {'name': '%s', 'image': 'any', 'cpu': 100, 'memory': 10}]}
        """
            .formatted(name));
  }

  private JsonNode service() {
    return ecs.call("DescribeServices", "{'services': ['site']}").path("services").path(0);
  }

  private void awaitStable(int count) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            service().path("runningCount").asInt() == count
                && service().path("pendingCount").asInt() == 0
                && service().path("deployments").size() == 1);
  }

  private int stopped() {
    return ecs.call("ListTasks", "{'desiredStatus': 'STOPPED'}").path("taskArns").size();
  }

  @Test
  void aServiceRunsScalesIsDeployedAnewAndEnds() {
    ecs.call(
        "CreateService", "{'serviceName': 'site', 'taskDefinition': 'site', 'desiredCount': 4}");
    awaitStable(4);
    assertThat(stopped()).as("two schedulers have started each task once").isZero();
    await().until(() -> service().path("events").toString().contains("(service site) has started"));

    String task = ecs.call("ListTasks", "{}").path("taskArns").path(0).asString();
    ecs.call("StopTask", "{'task': '%s'}".formatted(task));
    await().until(() -> stopped() == 1);
    awaitStable(4);

    register("other");
    ecs.call("UpdateService", "{'service': 'site', 'taskDefinition': 'site', 'desiredCount': 2}");
    awaitStable(2);
    assertThat(ecs.call("ListTasks", "{'family': 'site'}").path("taskArns").valueStream())
        .hasSize(2)
        .allMatch(each -> definition(each.asString()).endsWith("site:2"));

    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 0}");
    ecs.call("DeleteService", "{'service': 'site'}");
    await().until(() -> service().path("status").asString().equals("INACTIVE"));
    assertThat(ecs.call("ListTasks", "{}").path("taskArns")).isEmpty();
  }

  @Test
  void aDaemonHasOneTaskOnEachInstance() {
    assertThat(
            ecs.error(
                "CreateService",
                """
                {'serviceName': 'site', 'taskDefinition': 'site', 'schedulingStrategy': 'DAEMON',
                 'desiredCount': 3}
                """))
        .contains("no desiredCount");
    ecs.call(
        "CreateService",
        "{'serviceName': 'site', 'taskDefinition': 'site', 'schedulingStrategy': 'DAEMON'}");
    assertThat(service().path("desiredCount").asInt()).isEqualTo(2);
    awaitStable(2);
    fleet.add("t2.micro", "us-east-1c");
    awaitStable(3);

    String drained =
        ecs.call("ListContainerInstances", "{}").path("containerInstanceArns").path(0).asString();
    ecs.call(
        "UpdateContainerInstancesState",
        "{'containerInstances': ['%s'], 'status': 'DRAINING'}".formatted(drained));
    awaitStable(2);

    register("other");
    ecs.call("UpdateService", "{'service': 'site', 'taskDefinition': 'site'}");
    await().until(() -> stopped() == 3);
    awaitStable(2);
    assertThat(stopped()).as("none was started beside another").isEqualTo(3);
  }

  @Test
  void noSchedulerStartsASecondTaskOfADaemonWhateverItHasSeen() {
    try (OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).build();
        ClusterStore store = new ClusterStore(client)) {
      ServiceTasks tasks = tasks(store, InstantSource.system(), 1);
      Catalog before = store.current();
      List<String> instance = List.of(before.instanceStates("default").getFirst().id());
      Service seen = unwatched(Service.DAEMON);
      Service newer = seen.deploying("site:1", new Moment(2));
      String first = seen.deployments().getFirst().id();
      String second = newer.deployments().getFirst().id();
      assertThat(start(tasks, before, seen, new Starts.OneOnEach(first, instance))).hasSize(1);
      assertThat(start(tasks, before, newer, new Starts.OneOnEach(second, instance))).isEmpty();
    }
  }

  @Test
  void twoSchedulersThatSawTheSameStartTheSameTasksOfTwoDeployments() {
    try (OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).build();
        ClusterStore store = new ClusterStore(client)) {
      Catalog before = store.current();
      Service seen = unwatched(Service.REPLICA).deploying("site:1", new Moment(2));
      InstantSource clock = InstantSource.fixed(Instant.now());
      for (int copy = 0; copy < 2; copy++) {
        ServiceTasks tasks = tasks(store, clock, copy);
        String older = seen.deployments().getLast().id();
        String newest = seen.deployments().getFirst().id();
        var _ =
            tasks.start(
                before, ManagedService.of(seen), new Starts.Anywhere(older, 1), 0, Shares.ALL);
        var _ =
            tasks.start(
                before, ManagedService.of(seen), new Starts.Anywhere(newest, 2), 1, Shares.ALL);
      }
      assertThat(store.current().tasks("default")).hasSize(3);
    }
  }

  private ServiceTasks tasks(ClusterStore store, InstantSource clock, int seed) {
    return new ServiceTasks(new Engine(store, manager.realm(), clock, new Random(seed)), clock);
  }

  private static List<String> start(
      ServiceTasks tasks, Catalog seen, Service service, Starts starts) {
    return tasks.start(seen, ManagedService.of(service), starts, 0, Shares.ALL);
  }

  /** One that is not in the store, so that no scheduler looks after it. */
  private Service unwatched(String strategy) {
    return new Service(
        manager.realm().arn(Realm.Kind.SERVICE, "log"),
        "log",
        manager.realm().arn(Realm.Kind.CLUSTER, "default"),
        Service.Status.ACTIVE,
        0,
        "site:1",
        new Service.DeploymentConfiguration(100, 0),
        Service.firstDeployment("site:1", 0, new Moment(1)),
        List.of(),
        List.of(),
        null,
        new Moment(1),
        List.of(),
        List.of(),
        strategy);
  }

  @Test
  void aTaskBehindALoadBalancerIsDrainedBeforeItStops() throws IOException {
    try (ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      drain(listening.getLocalPort());
    }
  }

  private void drain(int port) throws IOException {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'web', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'memory': 10,
           'portMappings': [{'containerPort': 80, 'hostPort': %d}]}]}
        """
            .formatted(port));
    String create =
        """
        {'serviceName': 'site', 'taskDefinition': 'web', 'desiredCount': 2, 'loadBalancers': [
          {'targetGroupArn': 'web', 'containerName': 'web', 'containerPort': %d}]}
        """;
    assertThat(ecs.error("CreateService", create.formatted(81)))
        .contains("The container web did not have a container port 81 defined.");
    ecs.call("CreateService", create.formatted(80));
    awaitStable(2);
    await().atMost(Duration.ofMinutes(2)).until(() -> targets() == 2);
    assertNamesAreAnswered(port);
    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 1}");
    awaitEvent("has stopped 1 running tasks");
    assertThat(messages())
        .containsSubsequence(
            "(service site) has begun draining connections on 1 tasks.",
            "(service site) deregistered 1 targets in (target-group web)");
  }

  private int targets() {
    return one.latest().service("default", "site").map(one.latest()::targets).orElseThrow().size();
  }

  private void assertNamesAreAnswered(int port) throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (DnsServer server = DnsServer.start(any, "test.internal", one::latest)) {
      SimpleResolver resolver = new SimpleResolver("127.0.0.1");
      resolver.setPort(server.port());
      for (boolean tcp : new boolean[] {false, true}) {
        resolver.setTCP(tcp);
        assertThat(answer(resolver, "Site.default.test.internal.", Type.A))
            .as("one address, though two tasks are there")
            .containsExactly("127.0.0.1");
        List<String> services =
            answer(resolver, "_http._tcp.site.default.test.internal.", Type.SRV);
        assertThat(services)
            .hasSize(2)
            .allMatch(each -> each.startsWith("0 1 %d ".formatted(port)));
        String first = services.getFirst().substring(services.getFirst().lastIndexOf(' ') + 1);
        assertThat(answer(resolver, first, Type.A)).containsExactly("127.0.0.1");
        assertThat(answer(resolver, "site.default.test.internal.", Type.AAAA)).isEmpty();
        assertThat(answer(resolver, "none.default.test.internal.", Type.A))
            .containsExactly("NXDOMAIN");
        assertThat(answer(resolver, "site.default.example.org.", Type.A))
            .containsExactly("REFUSED");
      }
    }
  }

  @Test
  void aNameThatTwoServicesShareToDnsIsToldOfNeither() throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (DnsServer server = DnsServer.start(any, "test.internal", one::latest)) {
      SimpleResolver resolver = new SimpleResolver("127.0.0.1");
      resolver.setPort(server.port());
      create("twin");
      await().until(() -> answer(resolver, "Twin.default.test.internal.", Type.A).isEmpty());
      create("Twin");
      await()
          .until(() ->
              answer(resolver, "Twin.default.test.internal.", Type.A).equals(List.of("NXDOMAIN")));
      ecs.call("DeleteService", "{'service': 'twin'}");
      await().until(() -> answer(resolver, "Twin.default.test.internal.", Type.A).isEmpty());
    }
  }

  private void create(String name) {
    ecs.call(
        "CreateService",
        "{'serviceName': '%s', 'taskDefinition': 'site', 'desiredCount': 0}".formatted(name));
  }

  private static List<String> answer(SimpleResolver resolver, String name, int type)
      throws IOException {
    Message answer =
        resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
    return answer.getRcode() == Rcode.NOERROR
        ? answer.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList()
        : List.of(Rcode.string(answer.getRcode()));
  }

  private void awaitEvent(String what) {
    await().atMost(Duration.ofMinutes(2)).until(() -> messages().toString().contains(what));
  }

  /** The newest first. */
  private List<String> messages() {
    return service()
        .path("events")
        .valueStream()
        .map(event -> event.path("message").asString())
        .toList();
  }

  private String definition(String task) {
    return ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(task))
        .path("tasks")
        .path(0)
        .path("taskDefinitionArn")
        .asString();
  }

  @Test
  void aServiceThatDoesNotFitSaysWhy() {
    ecs.call(
        "CreateService", "{'serviceName': 'site', 'taskDefinition': 'site', 'desiredCount': 21}");
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> service().path("events").toString().contains("was unable to place a task"));
    assertThat(service().path("events").toString())
        .contains("has insufficient CPU units available");
    fleet.add("t2.micro", "us-east-1c");
    awaitStable(21);
    assertThat(service().path("events").valueStream())
        .as("two schedulers have looked many times, and told it once")
        .filteredOn(event -> event.path("message").asString().contains("was unable"))
        .hasSize(1);
  }
}
