package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.Engine;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.services.plan.Starts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Services as people use them, with two schedulers that both keep them running. */
@OrdinalTest(shippedSchedulers = false)
class ServiceLifeIT {
  private SimulatedCluster cluster;
  private SimulatedEcs ecs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    ecs = new SimulatedEcs(cluster);
    cluster.addInstance(InstanceSpec.of(1_024, 1_000).withZone("us-east-1a"));
    cluster.addInstance(InstanceSpec.of(1_024, 1_000).withZone("us-east-1b"));
    cluster.serviceScheduler();
    cluster.serviceScheduler();
    register("cpu");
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
    cluster.advanceUntil(() ->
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
    cluster.advanceUntil(
        () -> service().path("events").toString().contains("(service site) has started"));

    String task = ecs.call("ListTasks", "{}").path("taskArns").path(0).asString();
    ecs.call("StopTask", "{'task': '%s'}".formatted(task));
    cluster.advanceUntil(() -> stopped() == 1);
    awaitStable(4);

    register("other");
    ecs.call("UpdateService", "{'service': 'site', 'taskDefinition': 'site', 'desiredCount': 2}");
    awaitStable(2);
    assertThat(ecs.call("ListTasks", "{'family': 'site'}").path("taskArns").valueStream())
        .hasSize(2)
        .allMatch(each -> definition(each.asString()).endsWith("site:2"));

    ecs.call("UpdateService", "{'service': 'site', 'desiredCount': 0}");
    ecs.call("DeleteService", "{'service': 'site'}");
    cluster.advanceUntil(() -> service().path("status").asString().equals("INACTIVE"));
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
    cluster.addInstance(InstanceSpec.of(1_024, 1_000).withZone("us-east-1c"));
    awaitStable(3);

    String drained =
        ecs.call("ListContainerInstances", "{}").path("containerInstanceArns").path(0).asString();
    ecs.call(
        "UpdateContainerInstancesState",
        "{'containerInstances': ['%s'], 'status': 'DRAINING'}".formatted(drained));
    awaitStable(2);

    register("other");
    ecs.call("UpdateService", "{'service': 'site', 'taskDefinition': 'site'}");
    cluster.advanceUntil(() -> stopped() == 3);
    awaitStable(2);
    assertThat(stopped()).as("none was started beside another").isEqualTo(3);
  }

  @Test
  void noSchedulerStartsASecondTaskOfADaemonWhateverItHasSeen() {
    ClusterStore store = cluster.store();
    ServiceTasks tasks = tasks(store, cluster::now, 1);
    Catalog before = store.current();
    List<String> instance = List.of(before.instanceStates("default").getFirst().id());
    Service seen = unwatched(Service.DAEMON);
    Service newer = seen.deploying("site:1", new Moment(2));
    String first = seen.deployments().getFirst().id();
    String second = newer.deployments().getFirst().id();
    assertThat(start(tasks, before, seen, new Starts.OneOnEach(first, instance))).hasSize(1);
    assertThat(start(tasks, before, newer, new Starts.OneOnEach(second, instance))).isEmpty();
  }

  @Test
  void twoSchedulersThatSawTheSameStartTheSameTasksOfTwoDeployments() {
    ClusterStore store = cluster.store();
    Catalog before = store.current();
    Service seen = unwatched(Service.REPLICA).deploying("site:1", new Moment(2));
    InstantSource clock = InstantSource.fixed(cluster.now());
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

  private ServiceTasks tasks(ClusterStore store, InstantSource clock, int seed) {
    Engine engine = new Engine(store, cluster.realm(), clock, new Random(seed));
    return new ServiceTasks(engine, clock, new ServicePreemption(engine));
  }

  private static List<String> start(
      ServiceTasks tasks, Catalog seen, Service service, Starts starts) {
    return tasks.start(seen, ManagedService.of(service), starts, 0, Shares.ALL);
  }

  /** One that is not in the store, so that no scheduler looks after it. */
  private Service unwatched(String strategy) {
    return new Service(
        cluster.realm().arn(Realm.Kind.SERVICE, "log"),
        "log",
        cluster.realm().arn(Realm.Kind.CLUSTER, "default"),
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
    cluster.advanceUntil(
        () -> service().path("events").toString().contains("was unable to place a task"));
    assertThat(service().path("events").toString())
        .contains("has insufficient CPU units available");
    cluster.addInstance(InstanceSpec.of(1_024, 1_000).withZone("us-east-1c"));
    awaitStable(21);
    assertThat(service().path("events").valueStream())
        .as("two schedulers have looked many times, and told it once")
        .filteredOn(event -> event.path("message").asString().contains("was unable"))
        .hasSize(1);
  }
}
