package dev.ordinal.replay.play;

import com.google.common.collect.Lists;
import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One run: it lets instances and tasks arrive, and reads from the journal what becomes of them. */
final class Playback implements AutoCloseable {
  private static final int WRITES_IN_TRANSACTION = 200;

  /** A scheduler of the kit asks its policy within this time. */
  private static final Duration POLL = Duration.ofMillis(1_100);

  private final SimulatedCluster cluster;
  private final PlayedStore store;
  private final Trace trace;
  private final Conditions conditions;
  private final Consumer<String> progress;
  private final Submitter submitter;
  private final PlayedInstances instances;
  private final PlayedSchedulers schedulers;
  private final Key placedRows;
  private final Timetable timetable = new Timetable();
  private final TraceClock clock;
  private final PlacedTasks placed;
  private final Ending ending;
  private final @Nullable SeededFaults faults;

  /** The IDs of the tasks that have changed since the last look. */
  private final Set<String> changed = new LinkedHashSet<>();

  /** Only policies, time limits and preemption tell a running task from a pending one. */
  private boolean needsStarts;

  private CompletableFuture<Boolean> hasChanges = new CompletableFuture<>();

  Playback(
      SimulatedCluster cluster, Trace trace, Conditions conditions, Consumer<String> progress) {
    this.cluster = cluster;
    this.store = new PlayedStore(cluster);
    this.trace = trace;
    this.conditions = conditions;
    this.progress = progress;
    this.submitter = new Submitter(cluster, trace);
    this.instances = new PlayedInstances(cluster, store, trace, this::evict);
    this.clock = new TraceClock(cluster.loop());
    this.schedulers = new PlayedSchedulers(cluster, new StateTimes(clock, submitter::ofJob));
    this.placed = new PlacedTasks(cluster, clock, timetable, submitter::expectAttempt);
    this.ending = new Ending(trace, clock, placed);
    this.faults =
        conditions.hasFaults()
            ? new SeededFaults(cluster, clock, timetable, schedulers, instances)
            : null;
    this.placedRows = Keys.PLACED.under(cluster.name()).start();
  }

  RunHistory play(String name, List<Contender> contenders) {
    cluster.managers().forEach(SimulatedManager::crash); // No agent needs them.
    needsStarts =
        contenders.stream()
                .anyMatch(each -> !(each instanceof Contender.Batch batch) || batch.preempts())
            || Sharing.policy(store.catalog(), cluster.name()).preemption()
            || trace.tasks().stream().anyMatch(task -> task.terms().limitSeconds() != null);
    cluster.onCommit(this::committed);
    instances.plan((time, change) -> timetable.at(time).changes().add(change));
    schedulers.startAll(contenders);
    List<PlayedTask> tasks = deal(contenders);
    planArrivals(tasks);
    // The sessions of custom job schedulers follow the mirror of the test kit.
    if (faults == null && !schedulers.hasPlanners()) {
      schedulers.storeOfBatch().ifPresent(store::shareWith);
    }
    clock.start();
    boolean goesOn = true;
    while (goesOn) {
      goesOn = react() || advance();
    }
    SortedMap<String, Long> conflicts = new TreeMap<>();
    contenders.forEach(each -> conflicts.put(each.name(), schedulers.conflicts(each)));
    List<TaskHistory> histories = tasks.stream().map(PlayedTask::history).toList();
    return new RunHistory(name, histories, conflicts, ending.time(), notes(name, tasks));
  }

  private List<String> notes(String name, List<PlayedTask> tasks) {
    List<String> notes = new ArrayList<>(RunNotes.of(name, tasks));
    notes.addAll(schedulers.notes());
    if (ending.isCutShort()) {
      notes.add(name + " was ended: it went on waking up, but ran no task that could finish.");
    }
    if (faults != null) {
      notes.add("Faults in %s: %s.".formatted(name, faults.summary()));
    }
    return notes;
  }

  /** Each class is dealt out in turn, so that all contenders get the same mix. */
  private List<PlayedTask> deal(List<Contender> contenders) {
    Contender pinning = new Contender.OfPolicy(Player.PINNED, instances::pinning);
    if (trace.tasks().stream().anyMatch(TraceTask::isPinned)) {
      schedulers.start(pinning);
    }
    List<PlayedTask> tasks = new ArrayList<>();
    Map<String, Integer> turns = new HashMap<>();
    for (TraceTask task : trace.tasks()) {
      int turn = turns.merge(task.taskClass(), turns.size(), (last, _) -> last + 1);
      tasks.add(
          new PlayedTask(
              tasks.size(),
              task,
              task.isPinned() ? pinning : contenders.get(turn % contenders.size()),
              conditions.restartCost()));
    }
    return tasks;
  }

  /** The tasks that ran before the trace began take their capacity before any other arrives. */
  private void planArrivals(List<PlayedTask> tasks) {
    Predicate<PlayedTask> isThere = each -> each.task().isPinned() && each.task().arrival() == 0;
    tasks.stream()
        .filter(isThere.negate())
        .forEach(each -> timetable.at(each.task().arrival()).arrivals().add(each));
    commit(List.of(), tasks.stream().filter(isThere).toList());
    cluster.settle();
    observeChanges();
  }

  /** Takes the next step at the present time, and returns false if none is left. */
  private boolean react() {
    if (!changed.isEmpty()) {
      observeChanges();
    } else if (timetable.next() <= clock.now()) {
      playEvents();
    } else if (schedulers.hasTimedPolicies() && placed.hasPending()) {
      commit(List.of(), List.of()); // They may count from the start of a task.
    } else if (isInLockstep()) {
      clock.awaitQuiet(hasChanges);
      return !changed.isEmpty() || schedulers.plan() || !changed.isEmpty();
    } else {
      return false;
    }
    return true;
  }

  /** Whether each reaction ends before the next event. Otherwise close events become one. */
  private boolean isInLockstep() {
    return schedulers.hasPlanners() || schedulers.hasTimedPolicies() || faults != null;
  }

  private void playEvents() {
    Timetable.Due due =
        timetable.takeThrough(
            isInLockstep() ? clock.now() : Math.min(clock.elapsed(), trace.end()));
    clock.moveTo(due.time());
    due.changes().forEach(Runnable::run);
    commit(due.ends(), due.arrivals());
    if (faults != null) {
      faults.mayStrike(trace.tasks().size());
    }
  }

  /** Lets time pass until something happens, and returns false at the end of the run. */
  private boolean advance() {
    if (timetable.next() == Trace.NEVER || timetable.next() > trace.end()) {
      clock.awaitQuiet(hasChanges);
      if (!changed.isEmpty()) {
        return true;
      }
    }
    long limit = ending.limit(timetable.next());
    long next = Math.min(timetable.next(), schedulers.nextWakeUp());
    OptionalLong wishes = OptionalLong.empty();
    if (clock.isAwake()) {
      next = Math.min(next, clock.now() + TraceClock.SECOND);
    } else {
      wishes = schedulers.nextWishes(Math.min(next, limit));
    }
    if (wishes.orElse(next) > limit) {
      return false;
    }
    clock.runUntil(wishes.orElse(next), hasChanges);
    wishes.ifPresent(_ -> clock.awaitChange(hasChanges, POLL));
    return true;
  }

  /** Schedulers see the ends and arrivals of one time together, unless those are very many. */
  private void commit(List<String> ends, List<PlayedTask> arrivals) {
    List<Consumer<Draft>> writes = new ArrayList<>(placed.reports(ends, needsStarts));
    arrivals.forEach(each -> writes.add(submitter.submission(each)));
    for (List<Consumer<Draft>> some : Lists.partition(writes, WRITES_IN_TRANSACTION)) {
      store.clusters().update(draft -> some.forEach(write -> write.accept(draft)));
    }
    placed.committed();
    schedulers.tasksChanged();
  }

  private void evict(String instance) {
    observeChanges();
    List<String> tasks =
        store.catalog().tasksOn(cluster.name(), instance).stream()
            .map(task -> task.value().id())
            .toList();
    placed.lose(tasks);
    commit(tasks, List.of());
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
    Catalog seen = store.catalog();
    seen.tasks(cluster.name(), ids.stream())
        .collect(Collectors.groupingBy(submitter::find, LinkedHashMap::new, Collectors.toList()))
        .forEach((played, tasks) -> placed.observe(played, tasks, instances::of));
    progress.accept(placed.started() + " of " + trace.tasks().size() + " tasks started");
  }

  @Override
  public void close() {
    schedulers.close();
  }
}
