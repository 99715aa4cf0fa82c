package dev.ordinal.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.DeploymentConfiguration;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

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
            List.of(new NetworkBinding(address, 8080, 32_768, "tcp")));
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
            : begun.after(new TaskReport(status, null, List.of()), NOW));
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
    return new Traffic(BALANCED, targets, DRAINING).plan(tasks, unwanted, situation(Map.of()));
  }

  @Test
  void aTaskIsReadyForRequestsWhenItRunsAndCountsOnceItGetsThem() {
    List<Task> tasks =
        List.of(
            task("a", TaskStatus.PENDING, "10.0.0.1"), task("b", TaskStatus.RUNNING, "10.0.0.1"));
    assertThat(plan(List.of(), tasks, List.of()).ready())
        .containsExactly(new Target("b", "10.0.0.1", 32_768, null));
    assertThat(new Traffic(BALANCED, List.of(), DRAINING).asServed(tasks))
        .noneMatch(Task::isRunning);
    Target target = new Target("b", "10.0.0.1", 32_768, null);
    assertThat(new Traffic(BALANCED, List.of(target), DRAINING).asServed(tasks).get(1))
        .isEqualTo(tasks.get(1));
  }

  @Test
  void whatListensOnEveryAddressIsReachedByThatOfItsInstance() {
    List<Task> tasks = List.of(task("a", TaskStatus.RUNNING, "0.0.0.0"));
    assertThat(plan(List.of(), tasks, List.of()).unknown()).isEqualTo(tasks);
    Situation told = situation(Map.of(Traffic.ADDRESS, "10.0.0.7"));
    assertThat(new Traffic(BALANCED, List.of(), DRAINING).plan(tasks, List.of(), told).ready())
        .containsExactly(new Target("a", "10.0.0.7", 32_768, null));
  }

  @Test
  void aTaskGetsNoRequestsForAWhileBeforeItStops() {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    Target target = new Target("a", "10.0.0.1", 32_768, null);
    TargetPlan first = plan(List.of(target), List.of(task), List.of(task));
    assertThat(first.drained()).containsExactly(target.draining(NOW));
    assertThat(first.stops()).isEmpty();

    Target draining = target.draining(new Moment(NOW.millis() - 29_999));
    assertThat(plan(List.of(draining), List.of(task), List.of()).stops()).isEmpty();
    Target drained = target.draining(new Moment(NOW.millis() - 30_000));
    assertThat(plan(List.of(drained), List.of(task), List.of()).stops()).containsExactly(task);
    assertThat(new Traffic(BALANCED, List.of(drained), DRAINING).asServed(List.of(task)))
        .as("it is not wanted back")
        .allMatch(each -> each.progress().isToStop());
  }

  @Test
  void whoDoesNotAnswerForAMinuteIsSilent() {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    assertThat(plan(List.of(), List.of(task), List.of()).silent()).isEmpty();
    Situation now = situation(Map.of());
    Situation later =
        new Situation(now.instances(), now.givenUp(), health(new Moment(NOW.millis() + 60_001)));
    Traffic traffic = new Traffic(BALANCED, List.of(), DRAINING);
    assertThat(traffic.plan(List.of(task), List.of(), later).silent())
        .containsExactly(new Target("a", "10.0.0.1", 32_768, null));
  }

  @Test
  void whoIsNotWantedBeforeItGetsRequestsStopsAtOnce() {
    List<Task> tasks = List.of(task("a", TaskStatus.RUNNING, "10.0.0.1"));
    List<Task> unwanted = new Traffic(BALANCED, List.of(), DRAINING).asServed(tasks);
    assertThat(plan(List.of(), tasks, unwanted).stops()).isEqualTo(tasks);
  }

  @Test
  void whoHasEndedIsNoTargetAnyMore() {
    Target target = new Target("a", "10.0.0.1", 32_768, null);
    Task ended = task("a", TaskStatus.STOPPED, "10.0.0.1");
    assertThat(plan(List.of(target), List.of(ended), List.of()).gone()).containsExactly(target);
    assertThat(plan(List.of(target), List.of(), List.of()).gone()).containsExactly(target);
  }

  @Test
  void withoutALoadBalancerTasksStopAtOnce() {
    Task task = task("a", TaskStatus.RUNNING, "10.0.0.1");
    Traffic traffic = new Traffic(service(), List.of(), DRAINING);
    assertThat(traffic.plan(List.of(task), List.of(task), situation(Map.of())))
        .isEqualTo(new TargetPlan(NONE, NONE, List.of(), NONE, NONE, List.of(task)));
  }
}
