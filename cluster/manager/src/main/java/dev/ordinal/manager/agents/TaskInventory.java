package dev.ordinal.manager.agents;

import com.google.common.collect.Iterables;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.protocol.AgentStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tasks that are on a machine, although the store does not have them there.
 *
 * @param disowned the ARNs of those that must stop
 * @param unknown the ARNs of those that the store lacks; they run until an operator stops them
 */
record TaskInventory(List<String> disowned, List<String> unknown) {
  private static final Pattern TASK_ARN =
      Pattern.compile("arn:[^/]{0,200}:task(/[^/]{1,255}){1,2}");

  /** Twice the time after which an agent removes its own stopped task. */
  private static final Duration REMOVAL_MAX = Duration.ofMinutes(2);

  static TaskInventory of(AgentStatus status, AgentSession.Name name, Catalog live, Moment now) {
    Catalog seen = Archive.including(live);
    List<String> toStop =
        seen.instance(name.cluster(), name.instance())
            .map(each -> each.condition().toStop())
            .orElse(List.of());
    Set<String> running = new HashSet<>(status.running());
    List<String> disowned = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (String arn : Iterables.concat(status.running(), status.leftovers())) {
      if (!isIn(name.cluster(), arn, seen)) {
        continue;
      }
      String id = Realm.name(Realm.Kind.TASK, arn);
      Optional<Task> task = seen.tasks(name.cluster(), Stream.of(id)).findFirst();
      if (task.isEmpty() && seen.hasTask(name.cluster(), id)) {
        continue; // Its row is unreadable, and may be corrected.
      } else if (task.isEmpty()) {
        unknown.add(arn);
      }
      if (task.isEmpty()
          ? toStop.contains(arn)
          : mustStop(task.get(), running.contains(arn), name, seen, now)) {
        disowned.add(arn);
      }
    }
    return new TaskInventory(disowned, unknown);
  }

  /** The ARN of a leftover is a label in the engine, so it can be any text. */
  private static boolean isIn(String cluster, String arn, Catalog seen) {
    return TASK_ARN.matcher(arn).matches()
        && Realm.cluster(Realm.Kind.TASK, arn)
            .map(cluster::equals)
            .orElseGet(() -> !isElsewhere(cluster, Realm.name(Realm.Kind.TASK, arn), seen));
  }

  /** A short ARN names no cluster, and the agents of several clusters can share an engine. */
  private static boolean isElsewhere(String cluster, String id, Catalog seen) {
    return !seen.hasTask(cluster, id)
        && seen.clusters().stream().anyMatch(each -> seen.hasTask(each.clusterName(), id));
  }

  private static boolean mustStop(
      Task task, boolean isRun, AgentSession.Name name, Catalog seen, Moment now) {
    if (task.instanceId().equals(name.instance())) {
      return task.progress().isStopped();
    }
    // Another agent on the same engine removes its own tasks. A clone has another engine.
    Moment stopped = task.progress().stoppedAt();
    return isRun
        || (stopped != null && now.millis() - stopped.millis() > REMOVAL_MAX.toMillis())
        || (task.progress().isStopped() && !seen.isConnected(name.cluster(), task.instanceId()));
  }

  boolean isEmpty() {
    return disowned.isEmpty() && unknown.isEmpty();
  }
}
