package dev.ordinal.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.DeploymentConfiguration;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaemonPlannerTest {
  private static final Moment NOW = new Moment(1_000_000);
  private static final String OLD = "ecs-svc/old";
  private static final ServiceDemand DEMAND =
      new ServiceDemand(
          new Need(1, 1, List.of(), List.of()),
          new Rules(
              "service:log",
              List.of(InstanceQuery.parse("attribute:stack == prod")),
              true,
              List.of()));

  private final SortedMap<String, Instance> instances = new TreeMap<>();
  private final List<Task> tasks = new ArrayList<>();

  private static Service service(int minimum) {
    return new Service(
        "arn:service",
        "log",
        "arn:aws:ecs:us-east-1:1:cluster/default",
        Service.Status.ACTIVE,
        0,
        "log:2",
        new DeploymentConfiguration(100, minimum),
        Service.firstDeployment("log:2", 0, new Moment(0)),
        List.of(),
        List.of(),
        null,
        new Moment(0),
        List.of(),
        List.of(),
        Service.DAEMON);
  }

  private void instance(String id, boolean takesTasks, String stack) {
    instances.put(
        id,
        new Instance(
            id,
            takesTasks,
            new Instance.Agent(true, "", "", 0),
            new Free(10, 10, new TreeSet<>()),
            new TreeMap<>(Map.of("stack", stack)),
            new TreeMap<>()));
  }

  /** One that runs is healthy; one that has stopped never ran. */
  private void task(String instance, String deployment, TaskStatus status) {
    Moment then = new Moment(NOW.millis() - (status == TaskStatus.RUNNING ? 40_000 : 0));
    Task.Progress begun = Task.Progress.begun(List.of());
    tasks.add(
        new Task(
            "arn:task/" + tasks.size(),
            "arn:cluster/default",
            "log:2",
            "arn:aws:ecs:us-east-1:1:container-instance/" + instance,
            new Task.Overrides(List.of(), null),
            deployment,
            "service:log",
            new Moment(tasks.size()),
            null,
            null,
            status == TaskStatus.PENDING
                ? begun
                : begun.after(new TaskReport(status, null, List.of()), then),
            TaskSetup.DEFAULT));
  }

  private ServicePlan plan(Service service) {
    return plan(service, NOW);
  }

  private ServicePlan plan(Service service, Moment now, String... givenUp) {
    Health health = new Health(now, Duration.ofSeconds(40));
    return ServicePlanner.plan(
        ManagedService.of(service),
        DEMAND,
        tasks,
        _ -> DEMAND.need(),
        new Situation(instances, new TreeSet<>(List.of(givenUp)), health));
  }

  @ParameterizedTest
  @CsvSource({"half, 1", "full, 0"})
  void aDaemonGivesWayToALargerShareIfItsOwnGpuHasRoom(String gpu, int stops) {
    Free free =
        new Free(10, 10, new TreeSet<>(), List.of(new Gpu("full", 0), new Gpu("half", 500)));
    Instance.Agent agent = new Instance.Agent(true, "", "", 0);
    instances.put(
        "a",
        new Instance(
            "a", true, agent, free, new TreeMap<>(Map.of("stack", "prod")), new TreeMap<>()));
    task("a", OLD, TaskStatus.RUNNING);
    Container container =
        new Container(
            "arn",
            "arn",
            "log",
            TaskStatus.PENDING,
            null,
            null,
            List.of(),
            new Container.Spec(null, null, null, null, null),
            Container.Observed.NOTHING);
    Task.Progress running =
        Task.Progress.begun(List.of(container.withGpus(List.of(gpu))))
            .after(new TaskReport(TaskStatus.RUNNING, null, List.of()), new Moment(0));

    ServicePlan plan =
        ServicePlanner.plan(
            ManagedService.of(service(0)),
            new ServiceDemand(share(750), DEMAND.rules()),
            List.of(tasks.getFirst().with(running)),
            _ -> share(500),
            new Situation(instances, new TreeSet<>(), new Health(NOW, Health.HEALTHY_AFTER)));

    assertThat(plan.stops()).hasSize(stops);
  }

  private static Need share(int milli) {
    return new Need(1, 1, List.of(), List.of(), GpuNeed.share(milli), List.of());
  }

  @Test
  void aLostInstanceHoldsUpNoDeploymentAndKeepsItsDaemonForItsReturn() {
    Service before = service(0);
    instance("a", true, "prod");
    instance("lost", true, "prod");
    Instance lost = Objects.requireNonNull(instances.get("lost"));
    instances.put(
        "lost",
        new Instance(
            lost.id(),
            true,
            new Instance.Agent(false, "", "", 0),
            lost.free(),
            lost.attributes(),
            new TreeMap<>(Map.of("service:log", 1))));
    task("a", newest(before), TaskStatus.RUNNING);
    task("lost", newest(before), TaskStatus.RUNNING);
    assertThat(plan(before, NOW, "lost").stops()).isEmpty();
    assertThat(plan(before, NOW, "lost").state()).isEqualTo(ServicePlan.State.STEADY);
    Service deploying = before.deploying("log:3", new Moment(1));
    assertThat(plan(deploying, NOW, "lost").stops())
        .extracting(Task::taskArn)
        .containsExactly("arn:task/0");
  }

  private static List<Starts> starts(String deployment, String... instances) {
    return List.of(new Starts.OneOnEach(deployment, List.of(instances)));
  }

  private static String newest(Service service) {
    return service.deployments().getFirst().id();
  }

  @Test
  void eachInstanceThatTheConstraintsAllowGetsOneTask() {
    Service service = service(0);
    instance("a", true, "prod");
    instance("b", true, "test");
    instance("c", true, "prod");
    instance("drained", false, "prod");
    task("c", newest(service), TaskStatus.RUNNING);
    assertThat(plan(service))
        .isEqualTo(
            new ServicePlan(
                starts(newest(service), "a"),
                List.of(),
                ServicePlan.State.CHANGING,
                new TreeSet<>()));
  }

  @Test
  void whatIsWhereItShouldNotBeIsStopped() {
    Service service = service(100);
    instance("a", true, "prod");
    instance("b", true, "test");
    instance("drained", false, "prod");
    task("a", newest(service), TaskStatus.RUNNING);
    task("b", newest(service), TaskStatus.RUNNING);
    task("drained", newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).stops()).isEqualTo(tasks.subList(1, 3));
    tasks.subList(1, 3).clear();
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.STEADY);
  }

  @Test
  void anOldTaskEndsBeforeTheNewOneBegins() {
    Service service = service(50);
    for (String id : List.of("a", "b", "c", "d")) {
      instance(id, true, "prod");
      task(id, OLD, TaskStatus.RUNNING);
    }
    assertThat(plan(service).stops()).as("one tries it first").isEqualTo(tasks.subList(0, 1));
    assertThat(plan(service).starts()).isEmpty();
    tasks.set(0, tasks.get(0).with(tasks.get(0).progress().toStop("replaced")));
    assertThat(plan(service).starts()).as("it still ends").isEmpty();
    tasks.set(0, tasks.get(0).with(tasks.get(0).progress().ended("replaced", NOW)));
    assertThat(plan(service).starts()).isEqualTo(starts(newest(service), "a"));
    task("a", newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).stops()).as("half of them have to run").isEqualTo(tasks.subList(1, 3));
  }

  @Test
  void whereNoneMayBeMissingNothingCanBeReplaced() {
    instance("a", true, "prod");
    task("a", OLD, TaskStatus.RUNNING);
    assertThat(plan(service(100)).state()).isEqualTo(ServicePlan.State.STUCK);
  }

  @Test
  void whatFailsOnOneInstancePausesThereAlone() {
    Service service = service(0);
    instance("a", true, "prod");
    instance("b", true, "prod");
    task("a", newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).starts()).isEqualTo(starts(newest(service), "b"));
    task("b", newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.PAUSING);
  }

  @Test
  void aBadDeploymentCostsNoInstanceButOneItsTaskAndThatGetsAGoodOneBack() {
    Service service = service(0).deploying("log:3", new Moment(1));
    String good = service.deployments().getLast().id();
    for (String id : List.of("a", "b", "c")) {
      instance(id, true, "prod");
      task(id, good, TaskStatus.RUNNING);
    }
    assertThat(plan(service).stops()).isEqualTo(tasks.subList(0, 1));
    tasks.set(0, tasks.get(0).with(tasks.get(0).progress().ended("replaced", NOW)));
    assertThat(plan(service).starts()).isEqualTo(starts(newest(service), "a"));
    assertThat(plan(service).stops()).as("one is missing already").isEmpty();
    task("a", newest(service), TaskStatus.PENDING);
    assertThat(plan(service).stops()).as("it has yet to prove itself").isEmpty();
    tasks.removeLast();
    task("a", newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).starts()).isEqualTo(starts(good, "a"));
    assertThat(plan(service).stops()).isEmpty();
    task("a", good, TaskStatus.RUNNING);
    assertThat(plan(service).stops()).isEmpty();
    assertThat(plan(service, new Moment(NOW.millis() + 40_000)).stops())
        .as("the same instance tries it again")
        .containsExactly(tasks.getLast());
  }

  @Test
  void noTaskMakesWayForOneThatHasNoRoomThere() {
    instance("a", true, "prod");
    task("a", OLD, TaskStatus.RUNNING);
    assertThat(planLarge(service(0)).stops()).isEmpty();
    assertThat(planLarge(service(0)).state()).isEqualTo(ServicePlan.State.CROWDED);
  }

  @Test
  void whereTheNewestHasNoRoomAGoodTaskThatEndsIsReplacedByItsLike() {
    Service service = service(0).deploying("log:3", new Moment(1));
    String good = service.deployments().getLast().id();
    instance("a", true, "prod");
    instance("b", true, "prod");
    task("a", good, TaskStatus.RUNNING);
    assertThat(planLarge(service).starts()).isEqualTo(starts(good, "b"));
  }

  @ParameterizedTest
  @CsvSource({"missing, 0", "stack=test, 0", "stack, 1"})
  void aGoodTaskStaysAndReturnsWhereTheNewestLacksAnAttributeOrAGpu(String attribute, int gpus) {
    Service service = service(0).deploying("log:3", new Moment(1));
    Need need = new Need(1, 1, List.of(), List.of(), gpus, List.of(attribute));
    String good = service.deployments().getLast().id();
    instance("a", true, "prod");
    task("a", good, TaskStatus.RUNNING);
    assertThat(planNeeding(service, need).stops()).isEmpty();
    assertThat(planNeeding(service, need).state()).isEqualTo(ServicePlan.State.CROWDED);
    instance("b", true, "prod");
    assertThat(planNeeding(service, need).starts()).isEqualTo(starts(good, "b"));
  }

  @Test
  void anAttributeWithAValueIsMetAsInPlacement() {
    Service service = service(0);
    Need need = new Need(1, 1, List.of(), List.of(), 0, List.of("stack=prod", "ecs.os-type=linux"));
    instance("a", true, "prod");
    assertThat(new ServiceDemand(need, DEMAND.rules()).daemonPlaces(instances.values()))
        .containsExactly("a");
    task("a", OLD, TaskStatus.RUNNING);
    assertThat(planNeeding(service, need).stops()).isEqualTo(tasks);
  }

  /** Its newest deployment needs more than any instance has. */
  private ServicePlan planLarge(Service service) {
    return planNeeding(service, new Need(12, 1, List.of(), List.of()));
  }

  private ServicePlan planNeeding(Service service, Need need) {
    ServiceDemand demand = new ServiceDemand(need, DEMAND.rules(), List.of(DEMAND.need()));
    Health health = new Health(NOW, Duration.ofSeconds(40));
    Situation situation = new Situation(instances, new TreeSet<>(), health);
    return ServicePlanner.plan(
        ManagedService.of(service), demand, tasks, _ -> DEMAND.need(), situation);
  }
}
