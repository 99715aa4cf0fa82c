package dev.ordinal.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.diagnosis.ServiceStanding.State;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service of three tasks on one instance is blocked only while it cannot go on by itself. */
class ServiceWaitsTest {
  private static final Moment NOW = new Moment(1_000_000);
  private static final Need NEED = new Need(1, 1, List.of(), List.of());
  private static final ServiceDemand DEMAND =
      new ServiceDemand(NEED, new Rules("service:site", List.of(), false, List.of()));
  private static final String OLD = "ecs-svc/old";
  private static final List<Deployment> PRIMARY =
      Service.firstDeployment("site:2", 3, new Moment(0));

  private final List<Task> tasks = new ArrayList<>();

  /** Old tasks are running or stopping. New ones are pending, young or healthy. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a new service without room      | 0 | 200 | ''                       | DEGRADED
          a new service with room         | 1 | 200 | ''                       | DEPLOYING
          an update without room          | 0 | 200 | old old old              | BLOCKED
          an update at its limits         | 9 | 100 | old old old              | BLOCKED
          a start will let a task stop    | 0 | 200 | old old old pending      | DEPLOYING
          that task is not healthy yet    | 0 | 200 | old old old young        | DEPLOYING
          now an old one is to stop       | 0 | 200 | old old old healthy      | DEPLOYING
          it is stopping                  | 0 | 200 | old old stopping healthy | DEPLOYING
          its room did not help           | 0 | 200 | old old healthy          | BLOCKED
          a start has only filled a gap   | 0 | 200 | old old young            | BLOCKED
          the same at its limits          | 9 | 100 | old old healthy          | BLOCKED
          all new tasks have found a place| 0 | 200 | old young young young    | DEPLOYING
          its tasks keep ending           | 9 | 200 | ended ended young        | CRASHING
          """)
  void theStateFollowsTheReason(String name, int room, int maximum, String kinds, State expected) {
    Splitter.on(' ').omitEmptyStrings().split(kinds).forEach(this::add);
    ManagedService managed = ManagedService.of(service(maximum));
    Instance only =
        new Instance(
            "a",
            true,
            new Instance.Agent(true, "", "", 0),
            new Free(room, room, new TreeSet<>()),
            new TreeMap<>(),
            new TreeMap<>());
    Situation situation =
        new Situation(
            new TreeMap<>(Map.of("a", only)),
            new TreeSet<>(),
            new Health(NOW, Health.HEALTHY_AFTER));
    ServicePlan plan = ServicePlanner.plan(managed, DEMAND, tasks, _ -> NEED, situation);
    ServiceWaits waits =
        new ServiceWaits(managed.service(), DEMAND, plan, tasks, situation, List.of(only));

    WaitReason reason = waits.reason(waits.unplaced(_ -> NEED), 3).orElse(null);

    int live = (int) tasks.stream().filter(task -> !task.progress().isToStop()).count();
    assertThat(new ServiceStanding(managed, reason, 3, live, 0).state())
        .as(name)
        .isEqualTo(expected);
  }

  private static Service service(int maximum) {
    return new Service(
        "arn:service",
        "site",
        "arn:aws:ecs:us-east-1:1:cluster/default",
        Service.Status.ACTIVE,
        3,
        "site:2",
        new Service.DeploymentConfiguration(maximum, 100),
        PRIMARY,
        List.of(),
        List.of(),
        null,
        new Moment(0),
        List.of(),
        List.of(),
        Service.REPLICA);
  }

  private void add(String kind) {
    Task.Progress pending = Task.Progress.begun(List.of());
    TaskReport runs = new TaskReport(TaskStatus.RUNNING, null, List.of());
    Task.Progress healthy = pending.after(runs, new Moment(0));
    Task.Progress progress =
        switch (kind) {
          case "pending" -> pending;
          case "young" -> pending.after(runs, NOW);
          case "stopping" -> healthy.toStop("replaced");
          case "ended" -> pending.after(new TaskReport(TaskStatus.STOPPED, null, List.of()), NOW);
          default -> healthy;
        };
    tasks.add(
        new Task(
            "arn:task/" + tasks.size(),
            "arn:cluster/default",
            "site:2",
            "arn:aws:ecs:us-east-1:1:container-instance/a",
            new Task.Overrides(List.of(), null),
            kind.equals("old") || kind.equals("stopping") ? OLD : PRIMARY.getFirst().id(),
            "service:site",
            NOW,
            null,
            null,
            progress,
            TaskSetup.DEFAULT));
  }
}
