package dev.ordinal.agent;

import dev.ordinal.agent.link.ManagerCalls;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Deletes the tasks that an earlier agent left in the runtime, and that no manager will send. */
final class Leftovers {
  private final ManagerCalls manager;
  private final String cluster;
  private final ContainerRuntime runtime;

  /** The exited tasks that the manager did not know at the last call. */
  private Set<String> unknown = Set.of();

  Leftovers(ManagerCalls manager, String cluster, ContainerRuntime runtime) {
    this.manager = manager;
    this.cluster = cluster;
    this.runtime = runtime;
  }

  /**
   * Deletes the tasks that the manager describes as stopped. A task that it does not know may
   * belong to another installation, so that goes only if two calls in a row find it exited.
   *
   * @param isRun whether this agent takes care of the task with an ARN
   */
  void delete(Predicate<String> isRun) throws InterruptedException {
    Set<String> stillUnknown = new HashSet<>();
    for (Map.Entry<String, Boolean> kept : runtime.keptTasks().entrySet()) {
      String task = kept.getKey();
      String status = isRun.test(task) ? "" : status(task);
      boolean isAbandoned = status.equals("MISSING") && !kept.getValue();
      if (status.equals(TaskStatus.STOPPED.name()) || (isAbandoned && unknown.contains(task))) {
        runtime.evict(task);
      } else if (isAbandoned) {
        stillUnknown.add(task);
      }
    }
    unknown = stillUnknown;
  }

  /** The task's last status, or the reason why it has none; empty: the manager does not say. */
  private String status(String task) throws InterruptedException {
    try {
      JsonNode found =
          manager.call("DescribeTasks", Map.of("cluster", cluster, "tasks", List.of(task)));
      return found.at("/tasks/0/lastStatus").asString(found.at("/failures/0/reason").asString(""));
    } catch (EcsException ofAnotherCluster) {
      return "";
    }
  }
}
