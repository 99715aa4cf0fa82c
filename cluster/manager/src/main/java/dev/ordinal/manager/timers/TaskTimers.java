package dev.ordinal.manager.timers;

import dev.ordinal.manager.attempt.Absences;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the tasks that have run for too long, and gives up those whose agent stays away. */
final class TaskTimers {
  private static final Logger LOG = LoggerFactory.getLogger(TaskTimers.class);

  /** A transaction with more tasks would too often conflict with their reports. */
  private static final int BATCH_MAX = 100;

  /** An agent that returns gets this long to report the tasks that have ended meanwhile. */
  private static final long REPORT_MILLIS = 10_000;

  private final ClusterStore store;
  private final Runnable follow;

  /** Holds the tasks that have a limit, and have not stopped. */
  private final Map<Name, Limited> limited = new LinkedHashMap<>();

  /** By cluster. They use the monotonic clock, as agents do. */
  private final Map<String, Absences> absences = new HashMap<>();

  /** Holds when the agent of each task was last known to be away. */
  private final Map<Name, Long> awayMillis = new HashMap<>();

  private record Limited(String instance, long runsUntilMillis, long patienceMillis) {}

  /**
   * @param follow passes on the changes that have arrived
   */
  TaskTimers(ClusterStore store, Runnable follow) {
    this.store = store;
    this.follow = follow;
  }

  void readAll(Catalog seen) {
    limited.clear();
    absences.clear();
    seen.clusters().stream()
        .flatMap(cluster -> TaskIndex.live(seen, cluster.clusterName()))
        .forEach(this::note);
    limited.keySet().forEach(task -> awayMillis.put(task, elapsedMillis()));
  }

  void read(Catalog seen, List<Touched> changes) {
    Set<Name> tasks = new LinkedHashSet<>();
    for (Touched change : changes) {
      change.tasks().stream().filter(limited::containsKey).forEach(tasks::add);
      change.assignments().stream()
          .filter(each -> TaskIndex.isPlaced(seen, each))
          .forEach(each -> tasks.add(new Name(each.cluster(), each.task())));
      change.instances().forEach(each -> absences(each.cluster()).restart(each.name()));
    }
    for (Name task : tasks) {
      limited.remove(task);
      find(seen, task).ifPresent(this::note);
    }
  }

  private void note(Task task) {
    if (task.setup().limits() != null && !task.progress().isStopped()) {
      limited.put(
          new Name(task.clusterName(), task.id()),
          new Limited(
              task.instanceId(), Overruns.runsUntilMillis(task), Overruns.patienceMillis(task)));
    }
  }

  void endOverruns() {
    if (limited.isEmpty() || due().isEmpty()) {
      return;
    }
    // An old copy of the store may have missed the return of an agent.
    Catalog _ = store.current();
    long _ = store.awaitWatchers();
    follow.run();
    List<Name> due = due();
    for (int done = 0; done < due.size(); ) {
      List<Name> batch = due.subList(done, Math.min(due.size(), done + BATCH_MAX));
      done +=
          store.change(draft -> {
            follow.run(); // This runs again after a conflict, which may be such a return.
            return draft.changeSome(batch, this::end);
          });
    }
  }

  private List<Name> due() {
    Catalog seen = store.latest();
    limited.keySet().stream()
        .map(Name::cluster)
        .distinct()
        .forEach(cluster -> absences(cluster).observe(absent(seen, cluster), elapsedMillis()));
    awayMillis.values().removeIf(since -> elapsedMillis() - since >= REPORT_MILLIS);
    long now = store.host().clock().millis();
    return limited.entrySet().stream()
        .filter(
            each -> hasOverrun(each.getKey(), each.getValue(), seen, now) || isLost(each.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** A task whose agent is away may have ended in time, and no stop would reach it. */
  private boolean hasOverrun(Name task, Limited limits, Catalog seen, long now) {
    if (limits.runsUntilMillis > now) {
      return false;
    } else if (!seen.isConnected(task.cluster(), limits.instance)) {
      awayMillis.put(task, elapsedMillis());
    }
    return !awayMillis.containsKey(task);
  }

  /** Other agents would not stop their tasks, which could then run twice. */
  private static Set<String> absent(Catalog seen, String cluster) {
    return seen.roster(cluster).unavailable().values().stream()
        .filter(state -> !state.agentConnected() && state.instance().has(Capabilities.FENCING))
        .map(InstanceState::id)
        .collect(Collectors.toSet());
  }

  private boolean isLost(Name task) {
    Limited known = limited.get(task);
    return known != null
        && absences(task.cluster()).isLost(known.instance, known.patienceMillis, elapsedMillis());
  }

  private void end(Draft draft, Name name) {
    Task task = find(draft, name).orElse(null);
    Moment now = new Moment(store.host().clock().millis());
    if (task == null || task.progress().isStopped()) {
      return;
    } else if (isLost(name) && !draft.isConnected(name.cluster(), task.instanceId())) {
      LOG.atWarn()
          .addKeyValue("task", task.taskArn())
          .addKeyValue("instance", task.instanceId())
          .log("giving up a task whose agent stays away");
      draft.update(task, Overruns.cutOff(task, now));
    } else if (Overruns.runsUntilMillis(task) <= now.millis()) {
      draft.update(task, Overruns.timedOut(task, now));
    }
  }

  private static Optional<Task> find(Catalog seen, Name task) {
    return seen.tasks(task.cluster(), Stream.of(task.name())).findFirst();
  }

  private Absences absences(String cluster) {
    return absences.computeIfAbsent(cluster, _ -> new Absences());
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(store.host().nanoTime());
  }
}
