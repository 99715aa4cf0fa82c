package dev.ordinal.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.DeploymentConfiguration;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy.SpreadOverInstances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServicePlannerTest {
  private static final Moment NOW = new Moment(1_000_000);
  private static final String OLD = "ecs-svc/old";
  private static final String ARN = "arn:aws:ecs:us-east-1:1:container-instance/";
  private static final ServiceDemand DEMAND =
      new ServiceDemand(
          new Need(1, 1, List.of(), List.of()),
          new Rules("service:site", List.of(), false, List.of(new SpreadOverInstances())));

  private static final Duration HEALTHY_AFTER = Duration.ofSeconds(40);

  private final List<Task> tasks = new ArrayList<>();

  private static Service service(int desired, int maximum, int minimum) {
    return new Service(
        "arn:service",
        "site",
        "arn:aws:ecs:us-east-1:1:cluster/default",
        Service.Status.ACTIVE,
        desired,
        "site:2",
        new DeploymentConfiguration(maximum, minimum),
        Service.firstDeployment("site:2", desired, new Moment(0)),
        List.of(),
        List.of(),
        null,
        new Moment(0),
        List.of(),
        List.of(),
        "REPLICA");
  }

  /** Those that run are healthy; those that have stopped never ran. */
  private void add(int count, String deployment, TaskStatus status) {
    for (int i = 0; i < count; i++) {
      Task.Progress begun = Task.Progress.begun(List.of());
      add(
          deployment,
          switch (status) {
            case PENDING -> begun;
            case RUNNING -> running(HEALTHY_AFTER);
            case STOPPED -> begun.after(new TaskReport(status, null, List.of()), NOW);
          });
    }
  }

  private Task add(String deployment, Task.Progress progress) {
    Task task =
        new Task(
            "arn:task/" + tasks.size(),
            "arn:cluster/default",
            "site:2",
            ARN + tasks.size() % 2,
            new Task.Overrides(List.of(), null),
            deployment,
            "service:site",
            new Moment(NOW.millis() - 100 + tasks.size()),
            null,
            null,
            progress,
            TaskSetup.DEFAULT);
    tasks.add(task);
    return task;
  }

  private static Task.Progress running(Duration time) {
    Container container =
        new Container(
            "arn",
            "arn",
            "site",
            TaskStatus.PENDING,
            null,
            null,
            List.of(),
            new Container.Spec(null, null, null, null, null),
            Container.Observed.NOTHING);
    return Task.Progress.begun(List.of(container))
        .after(
            new TaskReport(TaskStatus.RUNNING, null, List.of()),
            new Moment(NOW.millis() - time.toMillis()));
  }

  /** It has ended by itself now, after this long. */
  private static Task.Progress ended(Duration time, int exitCode) {
    TaskReport.OfContainer end =
        new TaskReport.OfContainer("site", TaskStatus.STOPPED, exitCode, null, List.of());
    return running(time).after(new TaskReport(TaskStatus.STOPPED, null, List.of(end)), NOW);
  }

  private ServicePlan plan(Service service, String... givenUp) {
    return plan(service, situation(0, givenUp));
  }

  private ServicePlan plan(Service service, Situation situation) {
    return !service.isActive()
        ? ServicePlanner.end(tasks, situation)
        : ServicePlanner.plan(
            ManagedService.of(service), DEMAND, tasks, _ -> DEMAND.need(), situation);
  }

  /** This many tasks of the newest deployment; none: no start at all. */
  private static List<Starts> fresh(Service service, int count) {
    return count == 0 ? List.of() : List.of(new Starts.Anywhere(newest(service), count));
  }

  private static Situation situation(long joined, String... givenUp) {
    return situation(new Instance.Agent(true, "", "", joined), givenUp);
  }

  /** Two instances that have such agents. */
  private static Situation situation(Instance.Agent agent, String... givenUp) {
    SortedMap<String, Instance> instances = new TreeMap<>();
    for (String id : List.of("0", "1")) {
      instances.put(
          id,
          new Instance(
              id,
              true,
              agent,
              new Free(10, 10, new TreeSet<>()),
              new TreeMap<>(),
              new TreeMap<>()));
    }
    return new Situation(
        instances, new TreeSet<>(List.of(givenUp)), new Health(NOW, HEALTHY_AFTER));
  }

  /** Its agent has been away for so long that its tasks are replaced. */
  private static Situation lost(String instance) {
    Situation away = situation(new Instance.Agent(false, "", "", 0), instance);
    SortedMap<String, Instance> instances = new TreeMap<>(situation(0).instances());
    instances.put(instance, Objects.requireNonNull(away.instances().get(instance)));
    return new Situation(instances, away.givenUp(), away.health()).losing(away.givenUp());
  }

  private static String newest(Service service) {
    return service.deployments().getFirst().id();
  }

  @ParameterizedTest(name = "{0} %, {1} old and {2} new run: start {3}, stop {4}")
  @CsvSource({
    "4 at 100 to 200, 0, 0, 4, 0",
    "4 at 100 to 200, 4, 0, 4, 0",
    "4 at 100 to 200, 4, 4, 0, 4",
    "4 at 50 to 100, 4, 0, 0, 2",
    "4 at 50 to 100, 2, 0, 2, 0",
    "4 at 50 to 100, 2, 2, 0, 2",
    "4 at 100 to 150, 4, 0, 2, 0",
    "4 at 100 to 150, 4, 2, 0, 2",
    "1 at 100 to 100, 1, 0, 0, 0",
    "2 at 100 to 200, 0, 5, 0, 3",
    "0 at 100 to 200, 0, 3, 0, 3",
  })
  void neverTooFewRunAndNeverTooManyExist(
      String wanted, int old, int current, int starts, int stops) {
    List<Integer> numbers = Stream.of(wanted.split(" at | to ", -1)).map(Integer::valueOf).toList();
    Service service = service(numbers.get(0), numbers.get(2), numbers.get(1));
    add(old, OLD, TaskStatus.RUNNING);
    add(current, newest(service), TaskStatus.RUNNING);
    ServicePlan plan = plan(service);
    assertThat(plan.starts()).isEqualTo(fresh(service, starts));
    assertThat(plan.stops()).hasSize(stops);
  }

  @Test
  void oldTasksThatDoNotRunYetGoAtOnce() {
    Service service = service(2, 200, 100);
    add(2, OLD, TaskStatus.PENDING);
    assertThat(plan(service).stops()).hasSize(2);
  }

  @Test
  void whatIsOnADrainedInstanceIsReplacedBeforeItIsStopped() {
    Service service = service(2, 200, 100);
    add(2, newest(service), TaskStatus.RUNNING);
    ServicePlan first = plan(service, "0");
    assertThat(first.starts()).isEqualTo(fresh(service, 1));
    assertThat(first.stops()).isEmpty();
    add(2, newest(service), TaskStatus.RUNNING);
    tasks.remove(2);
    assertThat(plan(service, "0").stops())
        .extracting(Task::containerInstanceArn)
        .containsExactly(ARN + "0");
  }

  @Test
  void aDeletedServiceStopsAllAndIsOverWhenTheyHaveStopped() {
    Service service = service(2, 200, 100).with(Service.Status.DRAINING);
    add(2, newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).stops()).hasSize(2);
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.CHANGING);
    tasks.clear();
    add(2, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service))
        .isEqualTo(new ServicePlan(List.of(), List.of(), ServicePlan.State.OVER, new TreeSet<>()));
  }

  @Test
  void aServiceSaysHowItIs() {
    Service service = service(1, 100, 100);
    add(1, OLD, TaskStatus.RUNNING);
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.STUCK);
    tasks.clear();
    add(1, newest(service), TaskStatus.PENDING);
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.CHANGING);
    tasks.clear();
    add(1, newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.STEADY);
  }

  @Test
  void tasksThatEndSoonMakeTheNextWaitTwiceAsLongEachTime() {
    Service service = service(1, 200, 100);
    add(1, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).starts()).isEmpty();
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.PAUSING);
    assertThat(pauseMillis(service)).isEqualTo(1_000);
    add(3, newest(service), TaskStatus.STOPPED);
    assertThat(pauseMillis(service)).isEqualTo(8_000);
    add(30, newest(service), TaskStatus.STOPPED);
    assertThat(pauseMillis(service)).isEqualTo(900_000);
  }

  private long pauseMillis(Service service) {
    return TrackRecord.of(newest(service), tasks, new Health(NOW, HEALTHY_AFTER))
        .pauseMillis(service.desiredCount(), NOW);
  }

  @Test
  void anInstanceThatJoinsEndsThePause() {
    Service service = service(1, 200, 100);
    add(9, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).starts()).isEmpty();
    assertThat(plan(service, situation(NOW.millis() + 1)).starts()).isEqualTo(fresh(service, 1));
  }

  @Test
  void scalingInTakesWhatDoesNotRunYetAndLeavesTheRestSpread() {
    Service service = service(2, 200, 100);
    add(3, newest(service), TaskStatus.RUNNING);
    add(1, newest(service), TaskStatus.PENDING);
    add(1, newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).stops())
        .extracting(Task::taskArn)
        .containsExactly("arn:task/3", "arn:task/0", "arn:task/2");
  }

  @Test
  void aServiceIsSteadyOnceNothingOfItIsEnding() {
    Service service = service(1, 200, 100);
    add(2, newest(service), TaskStatus.RUNNING);
    tasks.set(0, tasks.get(0).with(tasks.get(0).progress().toStop("surplus")));
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.CHANGING);
    assertThat(plan(service, "0").state()).as("drained").isEqualTo(ServicePlan.State.CHANGING);
    assertThat(plan(service, lost("0")).state()).isEqualTo(ServicePlan.State.STEADY);
  }

  /** A service of two tasks whose deployment has just been followed by another. */
  private static Service deploying(int maximum, int minimum) {
    return service(2, maximum, minimum).deploying("site:3", new Moment(1));
  }

  private static String before(Service service) {
    return service.deployments().get(1).id();
  }

  private static List<Starts> restored(Service service, int count) {
    return List.of(new Starts.Anywhere(before(service), count));
  }

  @Test
  void newTasksCountOnceTheyHaveRunForAWhile() {
    Service service = deploying(200, 100);
    add(2, before(service), TaskStatus.RUNNING);
    add(newest(service), running(HEALTHY_AFTER.minusMillis(1)));
    add(newest(service), running(HEALTHY_AFTER));
    assertThat(plan(service).stops()).hasSize(1);
    assertThat(plan(service).needed()).containsExactly(before(service));
  }

  @Test
  void aGoodTaskThatEndsIsReplacedByAGoodOneWhileTheDeploymentFails() {
    Service service = deploying(200, 100);
    add(1, before(service), TaskStatus.RUNNING);
    add(2, newest(service), TaskStatus.PENDING);
    assertThat(plan(service).starts()).as("it has not failed so far").isEmpty();
    tasks.removeLast();
    add(newest(service), ended(Duration.ofSeconds(20), 1));
    assertThat(plan(service).starts()).isEqualTo(restored(service, 1));
    add(1, before(service), TaskStatus.PENDING);
    assertThat(plan(service).starts()).isEmpty();
    assertThat(plan(service).stops()).as("it is needed").isEmpty();
  }

  @Test
  void whatALostMachineNeverReportsHoldsUpNoDeploymentAndNoEnd() {
    Service service = deploying(200, 100);
    add(1, before(service), TaskStatus.RUNNING);
    tasks.set(0, tasks.get(0).with(tasks.get(0).progress().toStop("lost")));
    add(3, newest(service), TaskStatus.RUNNING);
    tasks.remove(2); // Also on the lost machine.
    assertThat(plan(service).needed()).containsExactly(before(service));
    assertThat(plan(service, lost("0")).needed()).isEmpty();
    tasks.subList(1, 3).clear();
    Service deleted = service.with(Service.Status.DRAINING);
    assertThat(plan(deleted).state()).isEqualTo(ServicePlan.State.CHANGING);
    assertThat(plan(deleted, "0").state()).as("drained").isEqualTo(ServicePlan.State.CHANGING);
    assertThat(plan(deleted, lost("0")).state()).isEqualTo(ServicePlan.State.OVER);
  }

  @Test
  void aTaskThatNobodyReachesIsTheFirstThatIsTooMany() {
    Service service = service(1, 200, 100);
    add(2, newest(service), TaskStatus.RUNNING);
    Situation lost = lost("1");
    Situation away = new Situation(lost.instances(), new TreeSet<>(), lost.health());
    assertThat(plan(service, away).stops()).containsExactly(tasks.get(1));
    assertThat(plan(service).stops()).containsExactly(tasks.get(0));
  }

  @Test
  void withoutAnyTaskLeftTheGoodDeploymentIsStillKnown() {
    Service service = deploying(200, 100);
    Task good = add(before(service), running(Duration.ofSeconds(2)));
    tasks.set(0, good.with(good.progress().ended("by hand", NOW)));
    add(2, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).starts()).isEqualTo(restored(service, 2));
    assertThat(plan(service).needed()).containsExactly(before(service));
  }

  @Test
  void whereFewerMayBeHealthyTheyAreAllGoodBetweenTwoAttempts() {
    Service service = deploying(100, 0);
    add(2, before(service), TaskStatus.RUNNING);
    assertThat(plan(service).stops()).as("it has not failed so far").hasSize(2);
    tasks.replaceAll(task -> task.with(task.progress().ended("replaced", NOW)));
    add(2, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).starts()).isEqualTo(restored(service, 2));
    add(2, before(service), TaskStatus.RUNNING);
    assertThat(plan(service).stops()).isEmpty();
    Health later = new Health(new Moment(NOW.millis() + 40_000), HEALTHY_AFTER);
    Situation now = situation(0);
    assertThat(plan(service, new Situation(now.instances(), now.givenUp(), later)).stops())
        .as("one makes way for the next attempt")
        .hasSize(1);
  }

  @Test
  void noGoodTaskIsStoppedWhileTheAgentsOfAllAreAway() {
    Service service = deploying(100, 0);
    add(2, before(service), TaskStatus.RUNNING);
    add(1, newest(service), TaskStatus.STOPPED);
    Situation away = situation(new Instance.Agent(false, "", "", 0));
    Health later = new Health(new Moment(NOW.millis() + 40_000), HEALTHY_AFTER);
    assertThat(plan(service, away).stops()).isEmpty();
    assertThat(plan(service, new Situation(away.instances(), away.givenUp(), later)).stops())
        .as("nor for the next attempt")
        .isEmpty();
  }

  @Test
  void scalingOutWhileADeploymentFailsAddsGoodTasks() {
    Service service = deploying(200, 100).scaledTo(4, new Moment(2));
    add(2, before(service), TaskStatus.RUNNING);
    add(4, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).starts()).isEqualTo(restored(service, 2));
  }

  @Test
  void scalingInWhileADeploymentFailsLeavesGoodTasks() {
    Service service = deploying(200, 100).scaledTo(1, new Moment(2));
    add(2, before(service), TaskStatus.RUNNING);
    add(newest(service), running(Duration.ofSeconds(1)));
    add(newest(service), running(Duration.ofSeconds(1)));
    assertThat(plan(service).stops())
        .extracting(Task::startedBy)
        .containsExactly(newest(service), before(service));
    tasks.subList(2, 4).clear();
    add(2, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service).stops()).extracting(Task::startedBy).containsExactly(before(service));
  }

  @Test
  void aDrainedGoodTaskMovesWhileADeploymentFails() {
    Service service = deploying(200, 100);
    add(2, before(service), TaskStatus.RUNNING);
    add(1, newest(service), TaskStatus.STOPPED);
    assertThat(plan(service, "0").starts()).isEqualTo(restored(service, 1));
    assertThat(plan(service, "0").stops()).isEmpty();
    add(before(service), running(Duration.ZERO));
    assertThat(plan(service, "0").stops()).containsExactly(tasks.getFirst());
  }

  @Test
  void aThirdDeploymentReplacesTheBadTasksFirst() {
    Service service = deploying(200, 100).deploying("site:2", new Moment(2));
    String bad = service.deployments().get(1).id();
    add(2, service.deployments().get(2).id(), TaskStatus.RUNNING);
    add(bad, running(Duration.ofSeconds(5)));
    add(bad, running(Duration.ofSeconds(5)));
    assertThat(plan(service).stops()).extracting(Task::startedBy).containsExactly(bad, bad);
  }

  @Test
  void whatHasNoPlaceLetsGoodTasksBeReplacedByTheirLike() {
    Service service = deploying(200, 100);
    add(1, before(service), TaskStatus.RUNNING);
    ServiceDemand large = new ServiceDemand(new Need(100, 1, List.of(), List.of()), DEMAND.rules());
    assertThat(
            ServicePlanner.plan(
                    ManagedService.of(service), large, tasks, _ -> DEMAND.need(), situation(0))
                .starts())
        .startsWith(new Starts.Anywhere(before(service), 1));
  }

  @Test
  void tasksThatDoTheirWorkAndEndTakeOverLikeOthers() {
    Service service = deploying(200, 100);
    add(before(service), ended(Duration.ofSeconds(15), 0));
    add(newest(service), ended(Duration.ofSeconds(15), 0));
    add(newest(service), running(Duration.ofSeconds(5)));
    assertThat(plan(service).starts()).isEqualTo(fresh(service, 1));
    add(newest(service), running(Duration.ofSeconds(5)));
    assertThat(plan(service).needed()).isEmpty();
  }

  @Test
  void whatPeopleStopHasNotFailed() {
    Service service = service(1, 200, 100);
    for (int i = 0; i < 3; i++) {
      add(newest(service), running(Duration.ofSeconds(5)).ended("restart by hand", NOW));
    }
    assertThat(plan(service).starts()).isEqualTo(fresh(service, 1));
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.CHANGING);
  }

  @ParameterizedTest(name = "after {0} s with exit code {1}")
  @CsvSource({"2, 1", "30, 1", "300, 1", "15, 0"})
  void aServiceWhoseTasksKeepEndingIsNotSteady(int seconds, int exitCode) {
    Service service = service(1, 200, 100);
    add(newest(service), ended(Duration.ofSeconds(seconds), exitCode));
    assertThat(plan(service).state()).isNotEqualTo(ServicePlan.State.FAILING);
    add(newest(service), ended(Duration.ofSeconds(seconds), exitCode));
    add(1, newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.FAILING);
    assertThat(plan(service.scaledTo(0, new Moment(NOW.millis() + 1))).state())
        .as("that was before the service was changed")
        .isNotEqualTo(ServicePlan.State.FAILING);
  }

  @Test
  void tasksThatEndTogetherAfterALongTimeHaveNotFailed() {
    Service service = service(2, 200, 100);
    add(newest(service), ended(Duration.ofMinutes(10), 1));
    add(newest(service), ended(Duration.ofMinutes(10), 1));
    assertThat(plan(service).starts()).isEqualTo(fresh(service, 2));
    add(2, newest(service), TaskStatus.RUNNING);
    assertThat(plan(service).state()).isEqualTo(ServicePlan.State.STEADY);
  }

  @ParameterizedTest
  @CsvSource({"PENDING, UNKNOWN, 0", "RUNNING, UNKNOWN, 0", "RUNNING, UNHEALTHY, 1"})
  void scaleInStopsNoHealthyTaskForAProtectedOneThatIsNotHealthy(
      TaskStatus status, HealthStatus health, int stopped) {
    Service service = service(1, 200, 100);
    Task healthy = add(newest(service), running(HEALTHY_AFTER));
    Task other = add(newest(service), running(Duration.ZERO).withLastStatus(status).with(health));
    ServicePlan plan = plan(service, situation(0).with(new TreeSet<>(), other::equals));
    assertThat(plan.stops()).hasSize(stopped).doesNotContain(healthy);
  }

  @Test
  void scaleInCountsAnUnhealthyTaskAsStopped() {
    Service service = service(1, 200, 100);
    add(1, newest(service), TaskStatus.PENDING);
    Task unhealthy = add(newest(service), running(HEALTHY_AFTER).with(HealthStatus.UNHEALTHY));
    assertThat(plan(service).stops()).containsExactly(unhealthy);
  }

  @Test
  void aDeploymentOfAnOlderReleaseThatWasEverSteadyIsTheRollbackTarget() {
    Service first = service(1, 200, 100);
    Service steady =
        first
            .telling("a", new Moment(1), Service.STEADY, EventSubject.of(ServiceAction.STEADY))
            .telling("b", new Moment(2), "other", EventSubject.of(ServiceAction.OTHER));
    Service twice = steady.deploying("site:3", new Moment(3)).deploying("site:4", new Moment(4));
    for (Service service : List.of(steady, twice)) {
      assertThat(ManagedService.of(service).rollbackTarget(_ -> true).map(ServiceRevision::id))
          .contains(newest(first));
    }
    Service never =
        first
            .deploying("site:3", new Moment(3))
            .telling("a", new Moment(4), Service.STEADY, EventSubject.of(ServiceAction.STEADY));
    assertThat(ManagedService.of(never).rollbackTarget(_ -> true)).isEmpty();
  }
}
