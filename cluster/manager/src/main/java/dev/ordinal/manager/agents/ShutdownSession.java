package dev.ordinal.manager.agents;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.TaskUpdates;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.protocol.AgentStatus;
import dev.ordinal.manager.usage.TaskTotals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of an agent's session that follows its shutdown. All tasks of the instance are told to
 * stop, so they leave the names and the load balancers, and services replace them. The agent lets
 * them serve meanwhile.
 */
final class ShutdownSession {
  private static final Logger LOG = LoggerFactory.getLogger(ShutdownSession.class);

  /** The time for schedulers to place replacements. */
  private static final Duration PLACING = Duration.ofSeconds(5);

  private final ClusterStore store;
  private final AgentSession.Name name;
  private boolean hasBegun;

  /** When tasks were last told to stop, or else when the session began. */
  private long stoppedNanos;

  ShutdownSession(ClusterStore store, AgentSession.Name name) {
    this.store = store;
    this.name = name;
    this.stoppedNanos = store.host().nanoTime();
  }

  /** Takes a new status, if there is one. It also stops the tasks that were placed too late. */
  void advance(@Nullable AgentStatus newest) {
    hasBegun |= newest != null && AgentStatus.SHUTTING_DOWN.equals(newest.impairment());
    if (!hasBegun) {
      return;
    }
    Moment now = new Moment(store.host().clock().millis());
    TaskUpdates.Change stop =
        new TaskUpdates.Change(
            (task, _) ->
                task.instanceId().equals(name.instance())
                    ? task.progress().toStop(ReportReading.SHUT_DOWN, now)
                    : task.progress(),
            TaskTotals.UNKNOWN);
    Map<String, TaskUpdates.Change> stops = new TreeMap<>();
    store.latest().tasksOn(name.cluster(), name.instance()).stream()
        .map(Versioned::value)
        .filter(task -> !task.progress().isToStop())
        .forEach(task -> stops.put(task.id(), stop));
    try {
      store.taskUpdates().applyAll(name.cluster(), stops).values().forEach(store.host()::join);
    } catch (CompletionException refused) {
      warn(refused);
    }
    if (!stops.isEmpty()) {
      stoppedNanos = store.host().nanoTime();
    }
  }

  /** Returns the ARNs of the tasks whose group has got no task on another instance in time. */
  List<String> unreplaced(Catalog seen) {
    if (!hasBegun || store.host().nanoTime() - stoppedNanos < PLACING.toNanos()) {
      return List.of();
    }
    return seen.tasksOn(name.cluster(), name.instance()).stream()
        .map(Versioned::value)
        .filter(task ->
            seen.liveTasksFrom(name.cluster(), task.group(), "")
                .allMatch(each -> each.progress().isToStop()))
        .map(Task::taskArn)
        .toList();
  }

  /** A machine that is off is disconnected, and not impaired. */
  void end() {
    if (!hasBegun) {
      return;
    }
    try {
      store.update(draft ->
          draft
              .registered(name.cluster(), name.instance())
              .filter(each -> AgentStatus.SHUTTING_DOWN.equals(each.impairment()))
              .map(each -> each.withCondition(each.condition().unimpaired()))
              .ifPresent(next -> draft.put(name.cluster(), name.instance(), next)));
    } catch (EcsException refused) {
      warn(refused);
    }
  }

  private void warn(RuntimeException cause) {
    LOG.atWarn()
        .addKeyValue("instance", name.instance())
        .addKeyValue("cause", cause.getMessage())
        .log("a step of an instance's shutdown was not stored");
  }
}
