package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Kills tasks from outside their agent. It leaves their records, so the agent can still report
 * them.
 */
@Internal
public interface TaskKiller {
  /** Kills the containers of a task, and returns false if some may still run. */
  boolean kill(PayloadMessage.OfTask task) throws InterruptedException;

  /** Returns the killer for a {@link ProcessRuntime} with this folder. */
  static TaskKiller ofProcesses(Path folder) {
    return task -> {
      boolean isDead = true;
      for (PayloadMessage.OfContainer container : task.containers()) {
        try {
          ProcessFamily.killNoted(
              folder.resolve(ContainerSettings.id(task.arn()), container.name()));
        } catch (IOException unreadable) {
          isDead = false;
        }
      }
      return isDead;
    };
  }

  /** Returns the killer for a {@link DockerRuntime}. It waits until the engine answers. */
  static TaskKiller ofDocker() {
    return task -> {
      String running =
          "/containers/json?"
              + Engine.filters(Map.of("label", List.of(EcsLabels.TASK + "=" + task.arn())));
      try (Engine engine = new Engine()) {
        for (JsonNode container : engine.list(running)) {
          var _ =
              engine.attempt(
                  Method.POST, "/containers/" + container.path("Id").asString() + "/kill");
        }
        return engine.list(running).isEmpty();
      }
    };
  }
}
