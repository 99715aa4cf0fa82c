package dev.ordinal.agent;

import com.google.common.collect.Lists;
import dev.ordinal.agent.output.TaskOutput;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Deletes the output of the tasks that managers no longer describe. The oldest ends expire first,
 * so it asks about a stopped task once, and again only when its turn has come. For one thread.
 */
final class OutputRetention {
  private static final int TASKS_A_CALL = 100;

  private final Describer manager;
  private final TaskOutput output;

  /** Holds the known ends of the tasks that have output, in seconds since 1970. */
  private final Map<String, Double> ends = new HashMap<>();

  /** Calls {@code DescribeTasks}. */
  interface Describer {
    JsonNode describe(List<String> tasks) throws InterruptedException;

    static Describer of(ManagerClient manager, String cluster) {
      return tasks -> manager.call("DescribeTasks", Map.of("cluster", cluster, "tasks", tasks));
    }
  }

  OutputRetention(Describer manager, TaskOutput output) {
    this.manager = manager;
    this.output = output;
  }

  void sweep() throws InterruptedException {
    Set<String> stored = output.tasks();
    ends.keySet().retainAll(stored);
    List<String> stopped =
        ends.entrySet().stream()
            .sorted(Map.Entry.<String, Double>comparingByValue().thenComparing(Map.Entry::getKey))
            .map(Map.Entry::getKey)
            .toList();
    List<String> others = stored.stream().filter(task -> !ends.containsKey(task)).sorted().toList();
    try {
      for (List<String> tasks : Lists.partition(stopped, TASKS_A_CALL)) {
        if (!deleteForgotten(tasks)) {
          break;
        }
      }
      for (List<String> tasks : Lists.partition(others, TASKS_A_CALL)) {
        boolean _ = deleteForgotten(tasks);
      }
    } catch (EcsException refused) {
      // Nothing is known about them, and the limit of the agent still holds.
    }
  }

  /** Returns whether the manager has forgotten any of the tasks. */
  private boolean deleteForgotten(List<String> tasks) throws InterruptedException {
    JsonNode found = manager.describe(tasks);
    for (JsonNode task : found.path("tasks")) {
      if (task.hasNonNull("stoppedAt")) {
        ends.put(id(task.path("taskArn")), task.path("stoppedAt").asDouble());
      }
    }
    List<String> forgotten =
        found
            .path("failures")
            .valueStream()
            .filter(failure -> failure.path("reason").asString("").equals("MISSING"))
            .map(failure -> id(failure.path("arn")))
            .toList();
    forgotten.forEach(output::delete);
    return !forgotten.isEmpty();
  }

  private static String id(JsonNode arn) {
    return Realm.name(Realm.Kind.TASK, arn.asString(""));
  }
}
