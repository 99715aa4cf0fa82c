package dev.ordinal.agent;

import com.google.common.collect.Iterables;
import dev.ordinal.agent.output.TaskOutput;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Deletes the output of the tasks that managers no longer describe. */
record OutputRetention(ManagerClient manager, String cluster, TaskOutput output) {
  private static final int TASKS_A_CALL = 100;

  void sweep() throws InterruptedException {
    for (List<String> tasks : Iterables.partition(output.tasks(), TASKS_A_CALL)) {
      JsonNode found;
      try {
        found = manager.call("DescribeTasks", Map.of("cluster", cluster, "tasks", tasks));
      } catch (EcsException refused) {
        return; // Nothing is known about them, and the limit of the agent still holds.
      }
      for (JsonNode failure : found.path("failures")) {
        if (failure.path("reason").asString("").equals("MISSING")) {
          output.delete(Realm.name(Realm.Kind.TASK, failure.path("arn").asString("")));
        }
      }
    }
  }
}
