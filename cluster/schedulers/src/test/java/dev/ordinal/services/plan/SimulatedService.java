package dev.ordinal.services.plan;

import dev.ordinal.manager.model.CircuitBreaker;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision.Template;
import dev.ordinal.manager.model.ServiceSettings;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.services.plan.DeploymentMonitor.Decision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** One service with its agents and schedulers, in simulated time. */
final class SimulatedService {
  /** How the tasks of a revision behave. Its name is the task definition. */
  enum Behavior {
    GOOD,
    GOOD_WITH_CHECK,
    NEVER_STARTS,
    CRASHES,
    UNHEALTHY,
    /** It exits before its health check has a result, but after {@link #HEALTHY_AFTER}. */
    CRASHES_UNCHECKED
  }

  private static final ServiceDemand DEMAND =
      new ServiceDemand(
          new Need(1, 1, List.of(), List.of()),
          new Rules("service:site", List.of(), false, List.of()));

  /** It never reports an exit code of 0. */
  private static final Container CONTAINER =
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

  private static final Duration HEALTHY_AFTER = Duration.ofSeconds(20);

  private static final Duration CHECK_TIME = Duration.ofSeconds(60);
  private static final Set<Behavior> CHECKED =
      Set.of(Behavior.GOOD_WITH_CHECK, Behavior.UNHEALTHY, Behavior.CRASHES_UNCHECKED);

  final SortedSet<String> protectedTasks = new TreeSet<>();
  final SortedSet<String> busy = new TreeSet<>();
  final SortedMap<String, Instance> instances = new TreeMap<>();
  final List<String> events = new ArrayList<>();

  /** The IDs of all tasks that have failed, as the agents know it. */
  final SortedSet<String> failed = new TreeSet<>();

  private final Random random;
  private final int count;
  private final SortedMap<String, Task> tasks = new TreeMap<>();
  private final SortedMap<String, Long> versions = new TreeMap<>();
  private final List<View> past = new ArrayList<>();
  private ManagedService service;
  private long order;
  private long millis = 1_000_000;

  /** What a scheduler has read. */
  private record View(ManagedService service, List<Task> tasks, Map<String, Long> versions) {}

  /** A daemon has {@code count} instances. */
  SimulatedService(
      long seed,
      String strategy,
      int count,
      Service.DeploymentConfiguration limits,
      Behavior first) {
    this.random = new Random(seed);
    this.count = count;
    for (int i = 0; i < count; i++) {
      setInstance("i" + i, true);
    }
    Service plain =
        new Service(
            "arn:service",
            "site",
            "default",
            Service.Status.ACTIVE,
            count,
            first.name(),
            limits,
            Service.firstDeployment(first.name(), count, now()),
            List.of(),
            List.of(),
            null,
            now(),
            List.of(),
            List.of(),
            strategy);
    this.service =
        ManagedService.created(plain, ServiceSettings.DEFAULTS, Template.of(first.name()));
  }

  void setInstance(String id, boolean takesTasks) {
    Free free = new Free(100, 100, new TreeSet<>());
    Instance.Agent agent = new Instance.Agent(true, "", "", 0);
    instances.put(id, new Instance(id, takesTasks, agent, free, new TreeMap<>(), new TreeMap<>()));
  }

  ManagedService service() {
    return service;
  }

  private Moment now() {
    return new Moment(millis);
  }

  void deploy(Behavior behavior, CircuitBreaker breaker, int graceSeconds) {
    ServiceSettings settings =
        new ServiceSettings(
            breaker,
            graceSeconds,
            false,
            Tags.Propagation.NONE,
            false,
            ServiceSettings.DEFAULTS.inert(),
            null);
    service = service.deploying(Template.of(behavior.name()), now()).with(settings);
  }

  /** The tasks that are not stopping. */
  List<Task> live() {
    return tasks.values().stream().filter(task -> !task.progress().isToStop()).toList();
  }

  /** The tasks that really serve, whatever a scheduler believes. */
  long serving() {
    return live().stream()
        .filter(task ->
            switch (behavior(task)) {
              case GOOD -> task.isRunning();
              case GOOD_WITH_CHECK -> task.progress().healthStatus() == HealthStatus.HEALTHY;
              case NEVER_STARTS, CRASHES, CRASHES_UNCHECKED, UNHEALTHY -> false;
            })
        .count();
  }

  private static Behavior behavior(Task task) {
    return Behavior.valueOf(task.taskDefinitionArn());
  }

  /** Lets this much time pass, and runs {@code invariant} after each step. */
  void run(Duration time, Runnable invariant) {
    long end = millis + time.toMillis();
    while (millis < end) {
      millis += 1_000 + random.nextInt(8_000);
      List.copyOf(tasks.values()).forEach(this::report);
      schedule();
      invariant.run();
    }
  }

  private void report(Task task) {
    Task.Progress progress = task.progress();
    if (progress.isStopped()) {
      if (millis - task.stoppedMillis() > Duration.ofMinutes(20).toMillis()) {
        tasks.remove(task.id());
      }
    } else if (random.nextBoolean()) {
      put(task.with(next(task)));
    }
  }

  private Task.Progress next(Task task) {
    Task.Progress progress = task.progress();
    Behavior behavior = behavior(task);
    if (progress.isToStop() || behavior == Behavior.NEVER_STARTS) {
      return stopped(task);
    } else if (!task.isRunning()) {
      return progress.after(new TaskReport(TaskStatus.RUNNING, null, List.of()), now());
    }
    return switch (behavior) {
      case GOOD_WITH_CHECK -> progress.with(HealthStatus.HEALTHY);
      case UNHEALTHY -> random.nextInt(4) == 0 ? progress.with(HealthStatus.UNHEALTHY) : progress;
      case GOOD, CRASHES, CRASHES_UNCHECKED, NEVER_STARTS -> progress;
    };
  }

  private Task.Progress stopped(Task task) {
    Task.Progress progress = task.progress();
    if (!progress.isToStop() || Health.FAILED_CONTAINER_CHECKS.equals(progress.stoppedReason())) {
      failed.add(task.id());
    }
    return exited(progress);
  }

  /** As the agent does, it reports HEALTHY only for a container that runs. */
  private Task.Progress exited(Task.Progress progress) {
    boolean isReset = progress.healthStatus() == HealthStatus.HEALTHY;
    return (isReset ? progress.with(HealthStatus.UNKNOWN) : progress)
        .after(new TaskReport(TaskStatus.STOPPED, null, List.of()), now());
  }

  /** Ends all tasks with an error, whatever their behavior. */
  void crash() {
    live().forEach(task -> put(task.with(exited(task.progress()))));
  }

  private boolean isCrashing(Task task) {
    long ran = health().ranMillis(task);
    return (behavior(task) == Behavior.CRASHES && ran > 2_000)
        || (behavior(task) == Behavior.CRASHES_UNCHECKED && ran > HEALTHY_AFTER.toMillis());
  }

  private void put(Task task) {
    if (!task.equals(tasks.put(task.id(), task))) {
      versions.put(task.id(), ++order);
    }
  }

  /** Two schedulers review old states, and one acts on the present. */
  private void schedule() {
    live().stream().filter(this::isCrashing).forEach(task -> put(task.with(stopped(task))));
    View view = new View(service, List.copyOf(tasks.values()), new TreeMap<>(versions));
    past.add(view);
    for (int copy = 0; copy < 2 && service.latest().isInProgress(); copy++) {
      boolean _ = review(past.get(Math.max(0, past.size() - 1 - random.nextInt(6))));
    }
    View present = new View(service, view.tasks(), view.versions());
    if (!review(present)) {
      act(present);
    }
  }

  /** The record of the newest deployment. */
  TrackRecord record() {
    return TrackRecord.of(service.revision().id(), List.copyOf(tasks.values()), health());
  }

  private Health health() {
    return new Health(
        now(),
        HEALTHY_AFTER,
        task -> Optional.of(CHECK_TIME).filter(_ -> CHECKED.contains(behavior(task))));
  }

  private DeploymentMonitor monitor(View view) {
    return new DeploymentMonitor(
        health(), task -> Objects.requireNonNull(view.versions().get(task.id())), _ -> true);
  }

  /** As in the store, a decision counts only if the service is still as it was read. */
  private boolean review(View view) {
    Optional<Decision> decision = monitor(view).review(view.service(), view.tasks(), count);
    decision.filter(_ -> view.service().equals(service)).ifPresent(this::apply);
    return decision.isPresent();
  }

  private void apply(Decision decision) {
    service = decision.service();
    events.addAll(decision.events());
  }

  private void act(View view) {
    Situation situation =
        new Situation(instances, new TreeSet<>(), health())
            .with(busy, task -> protectedTasks.contains(task.id()));
    ServicePlan plan =
        ServicePlanner.plan(service, DEMAND, view.tasks(), _ -> DEMAND.need(), situation);
    plan.starts().forEach(this::start);
    new Traffic(service, List.of(), Duration.ZERO, _ -> false, _ -> false)
        .plan(view.tasks(), plan.stops(), situation)
        .stops()
        .forEach(stop -> put(stop.task().with(stop.task().progress().toStop(stop.reason()))));
    service = service.with(service.service().needing(plan.needed()));
    monitor(view).complete(service, plan).ifPresent(this::apply);
  }

  private void start(Starts starts) {
    for (int i = 0; i < starts.count(); i++) {
      String instance =
          starts instanceof Starts.OneOnEach(_, List<String> places)
              ? places.get(i)
              : "i" + random.nextInt(count);
      put(
          new Task(
              "t" + versions.size(),
              "default",
              service.revision(starts.deployment()).template().taskDefinition(),
              instance,
              new Task.Overrides(List.of(), null),
              starts.deployment(),
              "service:site",
              now(),
              null,
              null,
              Task.Progress.begun(List.of(CONTAINER)),
              TaskSetup.DEFAULT));
    }
  }
}
