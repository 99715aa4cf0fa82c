package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Deletes the tasks that an earlier agent left in the runtime, and that no manager will send. */
final class Leftovers {
  private final ManagerClient manager;
  private final String cluster;
  private final ContainerRuntime runtime;

  Leftovers(ManagerClient manager, String cluster, ContainerRuntime runtime) {
    this.manager = manager;
    this.cluster = cluster;
    this.runtime = runtime;
  }

  /**
   * Deletes the tasks that the manager describes as stopped. A task that it does not know stays,
   * because it may belong to another installation on the same engine.
   *
   * @param isRun whether this agent takes care of the task with an ARN
   */
  void delete(Predicate<String> isRun) throws InterruptedException {
    for (String task : runtime.keptTasks()) {
      if (!isRun.test(task) && status(task).equals(TaskStatus.STOPPED.name())) {
        runtime.evict(task);
      }
    }
  }

  /** The task's last status; empty if the manager does not know it. */
  private String status(String task) throws InterruptedException {
    try {
      JsonNode found =
          manager.call("DescribeTasks", Map.of("cluster", cluster, "tasks", List.of(task)));
      return found.at("/tasks/0/lastStatus").asString("");
    } catch (EcsException ofAnotherCluster) {
      return "";
    }
  }
}
