package dev.ordinal.manager;

import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A step of the training run for the AOT caches. No verb of Ordinal only creates a cluster. */
public final class TrainingCluster {
  private TrainingCluster() {}

  /** Creates these clusters at the manager that the environment names. */
  public static void execute(String... names) throws InterruptedException {
    try (RemoteCluster manager = new ManagerOptions().connect()) {
      for (String name : names) {
        JsonNode _ = manager.call("CreateCluster", Map.of("clusterName", name), JsonNode.class);
      }
    }
  }
}
