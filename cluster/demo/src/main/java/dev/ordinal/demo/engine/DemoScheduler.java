package dev.ordinal.demo.engine;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.run.Tally;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.RoundListener;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/** Gives tasks to the engine, and counts what becomes of them. For one thread at a time. */
final class DemoScheduler implements RoundListener {
  /** This many rounds in a row may fail without placing a task. */
  private static final int OUTAGES_MAX = 10;

  /** With two transactions, a scheduler plans one while the store commits the other. */
  private static final int IN_FLIGHT_MIN = 2;

  private static final int ATTEMPTS_MAX = 1_000;

  private final ClusterStore store;
  private final EcsRecords records;
  private final SchedulerSettings settings;
  private final Engine engine;
  private final Tally tally;
  private final Map<Kind, TaskTemplate> templates = new HashMap<>();

  /** The tasks that are neither placed nor given up. */
  private final Set<PendingTask> open = new LinkedHashSet<>();

  /** The state in which each task first found no place. */
  private final Map<PendingTask, NoPlace> blocked = new HashMap<>();

  private boolean hasSent;
  private int outages;

  /** What equal tasks have in common. */
  private record Kind(ResourceRequest request, int precedence) {
    static Kind of(PendingTask task) {
      return new Kind(
          task.request(), task.qos() == null ? Precedence.TASK : task.qos().precedence());
    }
  }

  DemoScheduler(
      ClusterStore store,
      EcsRecords records,
      SchedulerSettings settings,
      SchedulerListener listener,
      List<PendingTask> tasks) {
    this.store = store;
    this.records = records;
    this.settings = settings;
    this.tally = new Tally(listener);
    this.engine =
        new Engine(
            store, EcsRecords.REALM, InstantSource.system(), new SplittableRandom(settings.seed()));
    open.addAll(tasks);
  }

  /**
   * Places all tasks that fit, and returns whether fewer wait now.
   *
   * @throws EcsException if the store stays unavailable
   */
  boolean place() {
    int before = open.size();
    // A launch in flight may hold capacity that it does not get. So the last round must send
    // nothing.
    do {
      hasSent = false;
      Catalog _ = store.currentAtStart();
      try {
        offerAll(engine.round(EcsRecords.CLUSTER, forEngine(settings.shape()), this));
      } catch (EcsException failure) {
        tally.abandoned();
        if (!hasSent || ++outages > OUTAGES_MAX || Thread.currentThread().isInterrupted()) {
          throw failure;
        }
      }
    } while (hasSent && !open.isEmpty());
    return open.size() < before;
  }

  private static EngineSettings forEngine(PlanShape shape) {
    EngineSettings.Detection detection =
        switch (shape.detection()) {
          case RESOURCE -> EngineSettings.Detection.RESOURCE;
          case NODE -> EngineSettings.Detection.INSTANCE;
          case JOURNAL -> EngineSettings.Detection.JOURNAL;
        };
    return new EngineSettings(
        shape.batch(),
        shape.alternatives(),
        Math.max(IN_FLIGHT_MIN, SchedulerSettings.TASKS_IN_FLIGHT / shape.batch()),
        ATTEMPTS_MAX,
        detection,
        shape.commit() == CommitMode.GANG);
  }

  /** Preempts for the waiting tasks, the highest first. Returns whether that changed anything. */
  boolean preempt() {
    Catalog _ = store.currentAtStart();
    Preemption preemption = engine.preemption(EcsRecords.CLUSTER);
    Multiset<Kind> waiting =
        LinkedHashMultiset.create(
            open.stream()
                .map(Kind::of)
                .sorted(Comparator.comparingInt(Kind::precedence).reversed())
                .toList());
    // A task may have found other capacity than that which was reserved for it.
    Set<String> served =
        new LinkedHashSet<>(preemption.reservations().owners(settings.name() + "/"));
    waiting.elementSet().forEach(kind -> served.remove(owner(kind)));
    served.forEach(preemption::release);
    boolean hasChanged = !served.isEmpty();
    for (Kind kind : waiting.elementSet()) {
      PreemptionRequest request =
          new PreemptionRequest(
              owner(kind), template(kind), waiting.count(kind), false, Where.BEST, _ -> true);
      hasChanged |=
          preemption.reserve(request, new PreemptionOptions(PreemptionOptions.Scope.ALL, false));
    }
    return hasChanged;
  }

  private String owner(Kind kind) {
    return settings.name()
        + "/"
        + records.definition(kind.request()).family()
        + "/"
        + kind.precedence();
  }

  /** Gives up the waiting tasks. */
  SchedulerReport finish() {
    for (PendingTask task : open) {
      tally.unplaced(
          task, () -> WaitWords.line(Objects.requireNonNull(blocked.get(task)).reason()));
    }
    return tally.report(settings.name());
  }

  private Map<Need, Integer> needs(List<PendingTask> tasks) {
    Map<Need, Integer> needs = new LinkedHashMap<>();
    LinkedHashMultiset.create(Lists.transform(tasks, PendingTask::request))
        .forEachEntry((request, count) ->
            needs.merge(Needs.of(records.definition(request)), count, Integer::sum));
    return needs;
  }

  private void offerAll(Round round) {
    List<PendingTask> tasks = List.copyOf(open);
    round.expect(needs(tasks));
    for (PendingTask task : tasks) {
      Kind kind = Kind.of(task);
      WorkItem item =
          WorkItem.of(
              new NewTask(templates.computeIfAbsent(kind, this::template), EcsRecords.id(task)));
      var _ = round.offer(task.qos() == null ? item : item.usingReservation(owner(kind)));
    }
    var _ = round.finish();
  }

  private TaskTemplate template(Kind kind) {
    TaskDefinition definition = records.definition(kind.request());
    Strategy strategy = Strategies.of(settings.policy(), records.workload().cluster());
    Rules rules = new Rules("family:" + definition.family(), List.of(), false, List.of(strategy));
    return TaskTemplate.of(EcsRecords.CLUSTER, definition, rules, settings.name())
        .with(
            new Entitlement(kind.precedence(), 0, Entitlement.DEFAULT_SHARE, Entitlement.RUN_TASK));
  }

  @Override
  public void sent(int tasks, long planningNanos) {
    hasSent = true;
    tally.proposed(tasks, planningNanos);
  }

  @Override
  public void answered(Outcome outcome, long latencyNanos) {
    tally.answered(outcome, latencyNanos);
  }

  @Override
  public void ended(ItemResult result) {
    PendingTask task = records.task(result.item().name());
    switch (result) {
      case ItemResult.Committed committed ->
          placed(committed.tasks().getFirst(), committed.order());
      case ItemResult.Blocked waiting -> blocked.putIfAbsent(task, waiting.why());
      case ItemResult.Contended _ -> {
        open.remove(task);
        tally.unplaced(task, () -> "The store refused it %,d times.".formatted(result.attempts()));
      }
      case ItemResult.Obsolete _ -> {
        // An earlier round has placed it, and lost the answer.
        Versioned<Task> stored =
            store.latest().task(EcsRecords.CLUSTER, result.item().name()).orElseThrow();
        placed(stored.value(), stored.version());
      }
    }
  }

  private void placed(Task task, long order) {
    Placement placement = records.placement(task.id(), task.instanceId(), task.gpuIds());
    outages = 0;
    open.remove(placement.task());
    tally.placed(placement, OrderId.of(order));
  }
}
