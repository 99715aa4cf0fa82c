package dev.ordinal.demo.run;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.launch.Engine;
import dev.ordinal.manager.launch.ItemResult;
import dev.ordinal.manager.launch.NewTask;
import dev.ordinal.manager.launch.NoPlace;
import dev.ordinal.manager.launch.Round;
import dev.ordinal.manager.launch.RoundListener;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.launch.WorkItem;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/** Gives tasks to the engine, and counts what becomes of them. It runs once, on one thread. */
final class DemoScheduler implements RoundListener {
  /** So many rounds in a row may fail without placing a task. */
  private static final int OUTAGES_MAX = 10;

  private final ClusterStore store;
  private final EcsRecords records;
  private final SchedulerSettings settings;
  private final Tally tally;
  private final Map<ResourceRequest, TaskTemplate> templates = new HashMap<>();

  /** The tasks that are neither placed nor given up. */
  private final Set<PendingTask> open = new LinkedHashSet<>();

  /** The state in which each task first found no place. */
  private final Map<PendingTask, NoPlace> blocked = new HashMap<>();

  private boolean hasSent;
  private int outages;

  DemoScheduler(
      ClusterStore store,
      EcsRecords records,
      SchedulerSettings settings,
      SchedulerListener listener) {
    this.store = store;
    this.records = records;
    this.settings = settings;
    this.tally = new Tally(listener);
  }

  /**
   * Returns when every task is placed or given up.
   *
   * @throws EcsException if the store stays unavailable
   */
  SchedulerReport run(List<PendingTask> tasks) {
    Engine engine =
        new Engine(
            store, EcsRecords.REALM, InstantSource.system(), new SplittableRandom(settings.seed()));
    open.addAll(tasks);
    // A launch in flight may hold room that it does not get. So the last round must send nothing.
    do {
      hasSent = false;
      Catalog _ = store.currentAtStart();
      try {
        offerAll(engine.round(EcsRecords.CLUSTER, settings.forEngine(), this));
      } catch (EcsException failure) {
        tally.abandoned();
        if (!hasSent || ++outages > OUTAGES_MAX || Thread.currentThread().isInterrupted()) {
          throw failure;
        }
      }
    } while (hasSent && !open.isEmpty());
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
      TaskTemplate template = templates.computeIfAbsent(task.request(), this::template);
      var _ = round.offer(WorkItem.of(new NewTask(template, EcsRecords.id(task))));
    }
    var _ = round.finish();
  }

  private TaskTemplate template(ResourceRequest request) {
    TaskDefinition definition = records.definition(request);
    Strategy strategy = settings.policy().strategy(records.workload().cluster());
    Rules rules = new Rules("family:" + definition.family(), List.of(), false, List.of(strategy));
    return TaskTemplate.of(EcsRecords.CLUSTER, definition, rules, settings.name());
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
