package dev.ordinal.replay.play;

import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.plan.JobReview;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores the progress of the tasks that schedulers have placed. It takes the place of the agents
 * and their manager, whose messages would take most of a replay's time.
 */
final class PlacedTasks {
  private static final int TERMINATED = 143;

  /** A scheduler notices the end of a pause within this time. */
  private static final Duration NOTICED_AFTER = Duration.ofSeconds(3);

  private final SimulatedCluster cluster;
  private final TraceClock clock;
  private final Timetable timetable;
  private final Consumer<PlayedTask> onRetry;
  private final Map<String, Placement> live = new HashMap<>();

  /** They are stored as running with the next event, which saves a transaction for each. */
  private final Set<String> pending = new LinkedHashSet<>();

  /** How each task has ended, in the last attempt of the transaction that ends it. */
  private final Map<String, AttemptEnd> ending = new LinkedHashMap<>();

  /** These tasks end with their machine. */
  private final Set<String> lost = new HashSet<>();

  private int running;
  private int finished;
  private long interruptions;
  private long lastChange;

  /** One attempt of a task or gang. Its tasks end together. */
  private record Placement(PlayedTask played, List<String> tasks, long end) {}

  PlacedTasks(
      SimulatedCluster cluster,
      TraceClock clock,
      Timetable timetable,
      Consumer<PlayedTask> onRetry) {
    this.onRetry = onRetry;
    this.cluster = cluster;
    this.clock = clock;
    this.timetable = timetable;
  }

  /** The number of tasks that run or have finished. */
  int started() {
    return running + finished;
  }

  long interruptions() {
    return interruptions;
  }

  boolean hasPending() {
    return !pending.isEmpty();
  }

  /** Lets the next {@link #reports} end these tasks by a fault of their machine. */
  void lose(List<String> tasks) {
    lost.addAll(tasks);
  }

  long lastChange() {
    return lastChange;
  }

  /** Takes the changed tasks of one task or gang of the trace. They may be new, or told to stop. */
  void observe(PlayedTask played, List<Task> tasks, Function<Task, TraceInstance> instanceOf) {
    List<Task> fresh =
        tasks.stream()
            .filter(task -> !live.containsKey(task.id()) && !task.progress().isStopped())
            .toList();
    if (!fresh.isEmpty()) {
      lastChange = clock.now();
      long end = played.start(fresh.stream().map(instanceOf).toList(), lastChange);
      Placement placement = new Placement(played, fresh.stream().map(Task::id).toList(), end);
      placement.tasks().forEach(id -> live.put(id, placement));
      pending.addAll(placement.tasks());
      running++;
      timetable.at(end).ends().add(placement.tasks().getFirst());
    }
    tasks.stream()
        .filter(task -> task.progress().isToStop())
        .forEach(task -> timetable.at(clock.now()).ends().add(task.id()));
  }

  /**
   * The writes that end these tasks, and the others of their gangs. Call {@link #committed} after
   * them.
   *
   * @param withStarts whether to store also that the others run
   */
  List<Consumer<Draft>> reports(List<String> ends, boolean withStarts) {
    List<Consumer<Draft>> writes = new ArrayList<>();
    List<String> all =
        ends.stream()
            .map(live::get)
            .filter(Objects::nonNull)
            .flatMap(each -> each.tasks().stream())
            .distinct()
            .sorted(Comparator.comparing(id -> !lost.contains(id)))
            .toList();
    all.forEach(pending::remove);
    if (withStarts) {
      pending.forEach(id -> writes.add(draft -> run(draft, id)));
    }
    pending.clear();
    all.forEach(id -> writes.add(draft -> end(draft, id)));
    return writes;
  }

  /** Records the ends. It is up to the schedulers to start another attempt. */
  void committed() {
    for (Placement placement : ending.keySet().stream().map(live::get).distinct().toList()) {
      AttemptEnd how = AttemptEnd.ofGang(placement.tasks().stream().map(ending::get).toList());
      placement.tasks().forEach(live::remove);
      timetable.cancelEnd(placement.end(), placement.tasks().getFirst());
      running--;
      lastChange = clock.now();
      if (placement.played().end(how, lastChange) instanceof Attempts.Retry(_, Duration pause)) {
        interruptions++;
        onRetry.accept(placement.played());
        clock.stayAwake(pause.isZero() ? pause : pause.plus(NOTICED_AFTER));
      } else {
        finished++;
      }
    }
    ending.clear();
    lost.clear();
  }

  private void end(Draft draft, String id) {
    Task task = draft.task(cluster.name(), id).orElseThrow().value();
    Placement placement = Objects.requireNonNull(live.get(id));
    boolean isEarly = clock.now() < placement.end();
    boolean timesOut = !isEarly && !task.progress().isToStop() && placement.played().overruns();
    boolean isCutShort = task.progress().isToStop() || isEarly || timesOut;
    Moment now = new Moment(cluster.now().toEpochMilli());
    Task.Progress last =
        timesOut ? Overruns.timedOut(task.with(running(task)), now) : running(task);
    Task.Progress stopped =
        isCutShort && lost.contains(id)
            ? Overruns.lost(task.with(last), Task.DEREGISTERED, now)
            : last.after(report(task, TaskStatus.STOPPED, isCutShort ? TERMINATED : 0), now);
    Task ended = task.with(stopped);
    ending.put(id, AttemptEnd.of(ended));
    draft.update(task, stopped);
    // A pinned task only stands for capacity that was taken, so it gets no further attempt.
    if (placement.played().task().isPinned() || (!isCutShort && placement.tasks().size() == 1)) {
      finish(draft, placement.played(), ended, now);
    }
  }

  /**
   * Writes what the scheduler would write after this end, and saves it a transaction and a pass.
   */
  private void finish(Draft draft, PlayedTask played, Task ended, Moment now) {
    switch (played.owner()) {
      case Contender.OfPolicy(String scheduler, _) ->
          new TaskQueue(cluster.name(), scheduler).withdraw(draft, played.name());
      case Contender.Batch _ -> {
        JobState state = JobRows.find(draft, played.name()).orElseThrow();
        JobReview review =
            new JobReview(
                state, Charges.definition(draft, ended).orElseThrow(), _ -> Optional.of(ended));
        draft.putCached(Job.SHELF, played.name(), review.of(state.slice(0), now).job());
      }
      case Contender.OfPlanner _ -> {} // The job scheduler would take the write for a rival's.
    }
  }

  private void run(Draft draft, String id) {
    Task task = draft.task(cluster.name(), id).orElseThrow().value();
    draft.update(task, running(task));
  }

  private static Task.Progress running(Task task) {
    return task.progress().after(report(task, TaskStatus.RUNNING, null), task.createdAt());
  }

  private static TaskReport report(Task task, TaskStatus status, @Nullable Integer exitCode) {
    return new TaskReport(
        status,
        null,
        task.progress().containers().stream()
            .map(each -> new TaskReport.OfContainer(each.name(), status, exitCode, null, List.of()))
            .toList());
  }
}
