package dev.ordinal.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.DeploymentConfiguration;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.services.plan.TargetPlan.Candidate;
import dev.ordinal.services.plan.TargetPlan.Stop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficTest {
  private static final Moment NOW = new Moment(100_000);
  private static final Duration DRAINING = Duration.ofSeconds(30);

  private static final List<Target> NONE = List.of();

  private static final Service BALANCED = service(new LoadBalancer("arn:group", null, "web", 8080));

  private static Service service(LoadBalancer... balancers) {
    return new Service(
        "arn:service",
        "site",
        "arn:aws:ecs:us-east-1:1:cluster/default",
        Service.Status.ACTIVE,
        2,
        "site:1",
        new DeploymentConfiguration(null, null),
        Service.firstDeployment("site:1", 2, new Moment(0)),
        List.of(),
        List.of(balancers),
        null,
        new Moment(0),
        List.of(),
        List.of(),
        Service.REPLICA);
  }

  /** A task whose port 8080 is bound to port 32768 of {@code address}. */
  private static Task task(String id, TaskStatus status, String address) {
    String arn = "arn:aws:ecs:us-east-1:1:task/" + id;
    Container container =
        new Container(
            "arn:container",
            arn,
            "web",
            status,
            null,
            null,
            List.of(new NetworkBinding(address, 8080, 32_768, "tcp")),
            new Container.Spec(null, null, null, null, null),
            Container.Observed.NOTHING);
    Task.Progress begun = Task.Progress.begun(List.of(container));
    return new Task(
        arn,
        "arn:cluster/default",
        "site:1",
        "arn:aws:ecs:us-east-1:1:container-instance/i",
        new Task.Overrides(List.of(), null),
        "ecs-svc/1",
        "service:site",
        new Moment(0),
        null,
        null,
        status == TaskStatus.PENDING
            ? begun
            : begun.after(new TaskReport(status, null, List.of()), NOW),
        TaskSetup.DEFAULT);
  }

  private static Traffic traffic(Service service, List<Target> targets) {
    return new Traffic(ManagedService.of(service), targets, DRAINING, _ -> false, _ -> false);
  }

  private static Target target(String task, String address) {
    return new Target(
        task, address, 32_768, null, new TreeMap<>(Map.of("8080", 32_768, "arn:group", 32_768)));
  }

  private static Health health(Moment now) {
    return new Health(now, Health.HEALTHY_AFTER);
  }

  private static Situation situation(Map<String, String> attributes) {
    Instance instance =
        new Instance(
            "i",
            true,
            new Instance.Agent(true, "", "", 0),
            new Free(10, 10, new TreeSet<>()),
            new TreeMap<>(attributes),
            new TreeMap<>());
    return new Situation(new TreeMap<>(Map.of("i", instance)), new TreeSet<>(), health(NOW));
  }

  private static TargetPlan plan(List<Target> targets, List<Task> tasks, List<Task> unwanted) {
    return traffic(BALANCED, targets).plan(tasks, unwanted, situation(Map.of()));
  }

  @Test
  void aTaskIsReadyForRequestsWhenItRunsAndCountsOnceItGetsThem() {
    List<Task> tasks =
        List.of(
            task("a", TaskStatus.PENDING, "10.0.0.1"), task("b", TaskStatus.RUNNING, "10.0.0.1"));
    assertThat(plan(List.of(), tasks, List.of()).ready())
        .extracting(Candidate::target)
        .containsExactly(target("b", "10.0.0.1"));
    assertThat(traffic(BALANCED, List.of()).asServed(tasks)).noneMatch(Task::isRunning);
    Target target = target("b", "10.0.0.1");
    assertThat(traffic(BALANCED, List.of(target)).asServed(tasks).get(1)).isEqualTo(tasks.get(1));
  }

  @Test
  void aTaskThatListensOnEveryAddressIsReachedByThatOfItsInstance() {
    List<Task> tasks = List.of(task("a", TaskStatus.RUNNING, "0.0.0.0"));
    assertThat(plan(List.of(), tasks, List.of()).unknown()).isEqualTo(tasks);
    Situation told = situation(Map.of(Traffic.ADDRESS, "10.0.0.7"));
    assertThat(traffic(BALANCED, List.of()).plan(tasks, List.of(), told).ready())
        .extracting(Candidate::target)
        .containsExactly(target("a", "10.0.0.7"));
  }

  @Test
  void aTaskGetsNoRequestsForAWhileBeforeItStops() {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    Target target = target("a", "10.0.0.1");
    TargetPlan first = plan(List.of(target), List.of(task), List.of(task));
    assertThat(first.drained()).containsExactly(target.draining(NOW));
    assertThat(first.stops()).isEmpty();

    Target draining = target.draining(new Moment(NOW.millis() - 29_999));
    assertThat(plan(List.of(draining), List.of(task), List.of()).stops()).isEmpty();
    Target drained = target.draining(new Moment(NOW.millis() - 30_000));
    assertThat(plan(List.of(drained), List.of(task), List.of()).stops())
        .extracting(Stop::task)
        .containsExactly(task);
    assertThat(traffic(BALANCED, List.of(drained)).asServed(List.of(task)))
        .as("it is not wanted back")
        .allMatch(each -> each.progress().isToStop());
  }

  @Test
  void aTaskThatDoesNotAnswerForAMinuteIsOverdue() {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    assertThat(plan(List.of(), List.of(task), List.of()).ready()).noneMatch(Candidate::isOverdue);
    Situation now = situation(Map.of());
    Situation later =
        new Situation(now.instances(), now.givenUp(), health(new Moment(NOW.millis() + 60_001)));
    Traffic traffic = traffic(BALANCED, List.of());
    assertThat(traffic.plan(List.of(task), List.of(), later).ready())
        .filteredOn(Candidate::isOverdue)
        .extracting(Candidate::target)
        .containsExactly(target("a", "10.0.0.1"));
  }

  @Test
  void anUnwantedTaskThatIsNoTargetYetStopsAtOnce() {
    List<Task> tasks = List.of(task("a", TaskStatus.RUNNING, "10.0.0.1"));
    List<Task> unwanted = traffic(BALANCED, List.of()).asServed(tasks);
    assertThat(plan(List.of(), tasks, unwanted).stops()).extracting(Stop::task).isEqualTo(tasks);
  }

  @Test
  void aTaskThatHasEndedIsNoTargetAnyMore() {
    Target target = target("a", "10.0.0.1");
    Task ended = task("a", TaskStatus.STOPPED, "10.0.0.1");
    assertThat(plan(List.of(target), List.of(ended), List.of()).gone()).containsExactly(target);
    assertThat(plan(List.of(target), List.of(), List.of()).gone()).containsExactly(target);
  }

  @Test
  void withoutALoadBalancerTasksStopAtOnce() {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    Traffic traffic = traffic(service(), List.of());
    assertThat(traffic.plan(List.of(task), List.of(task), situation(Map.of())))
        .isEqualTo(
            new TargetPlan(
                List.of(),
                List.of(),
                NONE,
                NONE,
                List.of(new Stop(task, "Scaling activity initiated by (deployment ecs-svc/1)"))));
  }

  private static Task bound(NetworkBinding... bindings) {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    Container container =
        new Container(
            "arn",
            "arn",
            "web",
            TaskStatus.RUNNING,
            null,
            null,
            List.of(bindings),
            new Container.Spec(null, null, null, null, null),
            Container.Observed.NOTHING);
    TaskReport running = new TaskReport(TaskStatus.RUNNING, null, List.of());
    return task.with(Task.Progress.begun(List.of(container)).after(running, NOW));
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.1, 40000", "10.0.0.2, 32768"})
  void aTargetFollowsItsTaskToAnotherAddressOrPort(String address, int port) {
    List<Task> moved = List.of(bound(new NetworkBinding(address, 8080, port, "tcp")));
    List<Task> same = List.of(task("a", TaskStatus.RUNNING, "10.0.0.1"));
    Target withoutNames = new Target("a", "10.0.0.1", 32_768, null);
    for (Target old : List.of(target("a", "10.0.0.1"), withoutNames)) {
      assertThat(plan(List.of(old), same, List.of()).gone()).isEmpty();
      assertThat(plan(List.of(old), moved, List.of()).gone()).containsExactly(old);
    }
    Target next = plan(NONE, moved, List.of()).ready().getFirst().target();
    assertThat(next).extracting(Target::address, Target::port).containsExactly(address, port);
  }

  @ParameterizedTest
  @CsvSource({"HEALTHY, 0", "UNHEALTHY, 1", "UNKNOWN, 1"})
  void besideAHealthyTargetACheckedTaskIsOneOnlyWhileItIsHealthy(HealthStatus status, int removed) {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    Task peer = task("b", TaskStatus.RUNNING, "10.0.0.2");
    Target healthy = target("b", "10.0.0.2");
    List<Task> tasks =
        List.of(
            task.with(task.progress().with(status)),
            peer.with(peer.progress().with(HealthStatus.HEALTHY)));
    Health checked = new Health(NOW, Health.HEALTHY_AFTER, _ -> Optional.of(DRAINING));
    Situation situation = new Situation(situation(Map.of()).instances(), new TreeSet<>(), checked);
    Traffic registered = traffic(BALANCED, List.of(target("a", "10.0.0.1"), healthy));
    assertThat(registered.plan(tasks, List.of(), situation).gone()).hasSize(removed);
    assertThat(traffic(BALANCED, List.of(healthy)).plan(tasks, List.of(), situation).ready())
        .hasSize(1 - removed);
  }

  @Test
  void aTaskThatIsProtectedWhileItDrainsBecomesATargetAgainUnlessItIsUnhealthy() {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    List<Target> drained = List.of(target("a", "10.0.0.1").draining(new Moment(0)));
    Situation kept = situation(Map.of()).with(new TreeSet<>(), _ -> true);
    TargetPlan plan = traffic(BALANCED, drained).plan(List.of(task), List.of(), kept);
    assertThat(plan.gone()).isEqualTo(drained);
    assertThat(plan.stops()).isEmpty();
    assertThat(traffic(BALANCED, NONE).plan(List.of(task), List.of(), kept).ready()).hasSize(1);
    List<Task> unhealthy = List.of(task.with(task.progress().with(HealthStatus.UNHEALTHY)));
    assertThat(traffic(BALANCED, drained).plan(unhealthy, List.of(), kept).stops()).hasSize(1);
  }

  @Test
  void aTaskNeedsThePortsOfAllLoadBalancersAndEachIsPublishedByName() {
    Service two =
        service(
            new LoadBalancer(null, "Web", "web", 8080),
            new LoadBalancer("arn:aws:elb:r:1:targetgroup/admin/7", null, "web", 9090));
    NetworkBinding web = new NetworkBinding("10.0.0.1", 8080, 1, "tcp");
    NetworkBinding udp = new NetworkBinding("10.0.0.1", 9090, 2, "udp");
    NetworkBinding admin = new NetworkBinding("10.0.0.1", 9090, 3, "tcp");
    Situation situation = situation(Map.of());
    assertThat(traffic(two, NONE).plan(List.of(bound(web, udp)), List.of(), situation).ready())
        .isEmpty();
    List<Task> tasks = List.of(bound(udp, admin, web));
    Candidate ready = traffic(two, NONE).plan(tasks, List.of(), situation).ready().getFirst();
    assertThat(ready.checked()).containsExactly(1, 3);
    assertThat(ready.target().port()).isEqualTo(1);
    assertThat(ready.target().ports())
        .isEqualTo(Map.of("web", 1, "8080", 1, "admin", 3, "9090", 3));
  }

  @Test
  void inHostModeATargetHasTheContainerPortAlthoughNoBindingIsReported() {
    Traffic onHost =
        new Traffic(ManagedService.of(BALANCED), NONE, DRAINING, _ -> true, _ -> false);
    Situation situation = situation(Map.of(Traffic.ADDRESS, "10.0.0.7"));
    Target target = onHost.plan(List.of(bound()), List.of(), situation).ready().getFirst().target();
    assertThat(target).extracting(Target::address, Target::port).containsExactly("10.0.0.7", 8080);
  }
}
