package dev.ordinal.replay.play;

import com.google.common.math.LongMath;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  private final SimulatedCluster cluster;
  private final TraceClock clock;
  private final Timetable timetable;
  private final Map<String, Placement> live = new HashMap<>();

  /** They are stored as running with the next event, which saves a transaction for each. */
  private final Set<String> pending = new LinkedHashSet<>();

  /** Whether each task was preempted, in the last attempt of the transaction that ends it. */
  private final Map<String, Boolean> ending = new LinkedHashMap<>();

  private int running;
  private int finished;
  private long lastChange;

  /** One attempt of a task or gang. Its tasks end together. */
  private record Placement(PlayedTask played, List<String> tasks, long end) {}

  PlacedTasks(SimulatedCluster cluster, TraceClock clock, Timetable timetable) {
    this.cluster = cluster;
    this.clock = clock;
    this.timetable = timetable;
  }

  /** The number of tasks that run or have finished. */
  int started() {
    return running + finished;
  }

  long lastChange() {
    return lastChange;
  }

  /** Takes the changed tasks of one task or gang of the trace. They may be new, or told to stop. */
  void observe(PlayedTask played, List<Task> tasks, Function<Task, String> instanceOf) {
    List<Task> fresh =
        tasks.stream()
            .filter(task -> !live.containsKey(task.id()) && !task.progress().isStopped())
            .toList();
    if (!fresh.isEmpty()) {
      lastChange = clock.now();
      long end = LongMath.saturatedAdd(lastChange, played.task().duration());
      played.started(fresh.stream().map(instanceOf).toList(), lastChange);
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
            .toList();
    all.forEach(pending::remove);
    if (withStarts) {
      pending.forEach(id -> writes.add(draft -> run(draft, id)));
    }
    pending.clear();
    all.forEach(id -> writes.add(draft -> end(draft, id)));
    return writes;
  }

  /** A preempted task of a policy arrives again. The batch scheduler sees to its own. */
  void committed() {
    for (Placement placement : ending.keySet().stream().map(live::get).distinct().toList()) {
      PlayedTask played = placement.played();
      boolean preempted =
          placement.tasks().stream().anyMatch(id -> ending.getOrDefault(id, false))
              && !played.task().isPinned();
      placement.tasks().forEach(live::remove);
      running--;
      lastChange = clock.now();
      played.ended(lastChange, preempted);
      if (!preempted) {
        finished++;
      } else if (played.owner() instanceof Contender.OfPolicy) {
        timetable.at(lastChange).arrivals().add(played);
      }
    }
    ending.clear();
  }

  private void end(Draft draft, String id) {
    Task task = draft.task(cluster.name(), id).orElseThrow().value();
    Placement placement = Objects.requireNonNull(live.get(id));
    boolean isCutShort = task.progress().isToStop() || clock.now() < placement.end();
    ending.put(id, isCutShort);
    if (placement.played().owner() instanceof Contender.OfPolicy(String scheduler, _)) {
      // The trace decides what arrives again: also what its own policy stops, but no pinned task.
      new TaskQueue(cluster.name(), scheduler).withdraw(draft, placement.played().lastName());
    }
    draft.update(
        task,
        running(task)
            .after(
                report(task, TaskStatus.STOPPED, isCutShort ? TERMINATED : 0),
                new Moment(cluster.now().toEpochMilli())));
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
