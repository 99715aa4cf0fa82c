package dev.ordinal.replay.play;

import com.google.common.collect.Lists;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.UnexplainedPolicy;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedManager;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.loop.IdleSkipping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One run: it lets instances and tasks arrive, and reads from the journal what becomes of them. */
final class Playback {
  private static final int WRITES_IN_TRANSACTION = 200;

  /** Longer than a scheduler pauses before it looks at a waiting task again. */
  private static final Duration QUIET = Duration.ofSeconds(11);

  private final SimulatedCluster cluster;
  private final Trace trace;
  private final Consumer<String> progress;
  private final Submitter submitter;
  private final PlayedInstances instances;
  private final Key placedRows;
  private final Timetable timetable = new Timetable();
  private final TraceClock clock;
  private final PlacedTasks placed;

  /** The IDs of the tasks that have changed since the last look. */
  private final Set<String> changed = new LinkedHashSet<>();

  /** Only policies, time limits and preemption tell a running task from a pending one. */
  private boolean needsStarts;

  private CompletableFuture<Boolean> hasChanges = new CompletableFuture<>();

  Playback(SimulatedCluster cluster, Trace trace, Consumer<String> progress) {
    this.cluster = cluster;
    this.trace = trace;
    this.progress = progress;
    this.submitter = new Submitter(cluster, trace);
    this.instances = new PlayedInstances(cluster, trace);
    this.clock = new TraceClock(cluster::now);
    this.placed = new PlacedTasks(cluster, clock, timetable);
    this.placedRows = Keys.PLACED.under(cluster.name()).start();
  }

  RunHistory play(String name, List<Contender> contenders) {
    cluster.managers().forEach(SimulatedManager::crash); // No agent needs them.
    needsStarts =
        contenders.stream()
                .anyMatch(each -> !(each instanceof Contender.Batch batch) || batch.preempts())
            || Sharing.policy(cluster.catalog(), cluster.name()).preemption()
            || trace.tasks().stream().anyMatch(task -> task.terms().limitSeconds() != null);
    cluster.onCommit(this::committed);
    instances.plan((time, change) -> timetable.at(time).instanceChanges().add(change), this::evict);
    Map<String, SimulatedScheduler> schedulers = new TreeMap<>();
    contenders.forEach(each -> schedulers.put(each.name(), start(each)));
    List<PlayedTask> tasks = deal(contenders);
    planArrivals(tasks);
    long end = runToEnd();
    SortedMap<String, Long> conflicts = new TreeMap<>();
    schedulers.forEach((scheduler, running) ->
        conflicts.put(
            scheduler,
            running.figures().conflicts().values().stream().mapToLong(count -> count).sum()));
    List<TaskHistory> histories = tasks.stream().map(PlayedTask::history).toList();
    boolean isIdle =
        histories.stream().allMatch(each -> each.task().isPinned() || each.attempts().isEmpty());
    return new RunHistory(
        name,
        histories,
        conflicts,
        end,
        isIdle
            ? List.of(
                name
                    + " started no task. A policy gets its tasks through Policy.ofWaiting,"
                    + " under numbered names such as 000002-NAME.")
            : List.of());
  }

  private SimulatedScheduler start(Contender contender) {
    return switch (contender) {
      case Contender.OfPolicy(String name, Supplier<Policy> policy) ->
          cluster.schedule(name, new UnexplainedPolicy(policy.get()));
      case Contender.Batch(_, boolean preempts) -> {
        var _ =
            new Jobs(cluster.store(), cluster::now)
                .change(
                    cluster.name(),
                    usual ->
                        new Queue(
                            usual.backfill(), usual.patienceSeconds(), preempts, usual.weights()));
        yield cluster.batchScheduler();
      }
    };
  }

  /** Each class is dealt out in turn, so that all contenders get the same mix. */
  private List<PlayedTask> deal(List<Contender> contenders) {
    Contender pinning = new Contender.OfPolicy(Player.PINNED, instances::pinning);
    if (trace.tasks().stream().anyMatch(TraceTask::isPinned)) {
      var _ = start(pinning);
    }
    List<PlayedTask> tasks = new ArrayList<>();
    Map<String, Integer> turns = new HashMap<>();
    for (TraceTask task : trace.tasks()) {
      int turn = turns.merge(task.taskClass(), turns.size(), (last, _) -> last + 1);
      tasks.add(
          new PlayedTask(
              tasks.size(),
              task,
              task.isPinned() ? pinning : contenders.get(turn % contenders.size())));
    }
    return tasks;
  }

  /** The tasks that ran before the trace began take their room before any other arrives. */
  private void planArrivals(List<PlayedTask> tasks) {
    Predicate<PlayedTask> isThere = each -> each.task().isPinned() && each.task().arrival() == 0;
    tasks.stream()
        .filter(isThere.negate())
        .forEach(each -> timetable.at(each.task().arrival()).arrivals().add(each));
    commit(List.of(), tasks.stream().filter(isThere).toList());
    cluster.settle();
    observeChanges();
  }

  private long runToEnd() {
    clock.start();
    boolean isOpenEnded = trace.end() == Trace.NEVER;
    while (true) {
      long next = timetable.next();
      if (!changed.isEmpty()) {
        observeChanges();
      } else if (next == Trace.NEVER || next > trace.end()) {
        cluster
            .loop()
            .runUntil(
                hasChanges,
                cluster.now().plus(isOpenEnded ? QUIET : TraceClock.REACTION),
                IdleSkipping.NEVER);
        if (changed.isEmpty()) {
          return Math.max(placed.lastChange(), isOpenEnded ? trace.lastArrival() : trace.end());
        }
      } else if (next > clock.elapsed()) {
        cluster.loop().runUntil(hasChanges, clock.instantOf(next), IdleSkipping.AT_ONCE);
      } else {
        Timetable.Due due = timetable.takeThrough(Math.min(clock.elapsed(), trace.end()));
        clock.eventAt(due.time());
        due.instanceChanges().forEach(Runnable::run);
        commit(due.ends(), due.arrivals());
      }
    }
  }

  /** Schedulers see the ends and arrivals of one time together, unless those are very many. */
  private void commit(List<String> ends, List<PlayedTask> arrivals) {
    List<Consumer<Draft>> writes = new ArrayList<>(placed.reports(ends, needsStarts));
    arrivals.forEach(each -> writes.add(submitter.submission(each)));
    for (List<Consumer<Draft>> some : Lists.partition(writes, WRITES_IN_TRANSACTION)) {
      cluster.store().update(draft -> some.forEach(write -> write.accept(draft)));
    }
    placed.committed();
  }

  private void evict(String instance) {
    observeChanges();
    commit(
        cluster.catalog().tasksOn(cluster.name(), instance).stream()
            .map(task -> task.value().id())
            .toList(),
        List.of());
  }

  /** A task's row under {@link Keys#PLACED} is written when it is placed or told to stop. */
  private void committed(JournalRecord record) {
    for (Change change : record.changes()) {
      if (change.key().startsWith(placedRows) && !change.isDeletion()) {
        changed.add(Keys.last(change.key()));
        hasChanges.complete(true);
      }
    }
  }

  private void observeChanges() {
    List<String> ids = List.copyOf(changed);
    changed.clear();
    hasChanges = new CompletableFuture<>();
    Catalog seen = cluster.catalog();
    seen.tasks(cluster.name(), ids.stream())
        .collect(Collectors.groupingBy(submitter::find, LinkedHashMap::new, Collectors.toList()))
        .forEach((played, tasks) -> placed.observe(played, tasks, instances::nameOf));
    progress.accept(placed.started() + " of " + trace.tasks().size() + " tasks started");
  }
}
