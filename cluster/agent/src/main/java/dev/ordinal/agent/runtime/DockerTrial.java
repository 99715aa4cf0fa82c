package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import dev.ordinal.manager.network.FileSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Starts the {@link PauseImage} as a task would be started, and removes it again. */
record DockerTrial(DockerRuntime runtime) {
  private static final String LABEL = "ordinal.trial";

  /** No agent on this engine still waits for a trial of this age. */
  private static final Duration AGE_MAX = Duration.ofMinutes(10);

  /** See {@link ContainerRuntime#tryStart}. */
  Optional<String> run(Optional<String> gpu) throws InterruptedException {
    return start(request -> ContainerShape.giveGpus(gpu.stream().toList(), request));
  }

  /** Returns why a container cannot mount this file system; empty: it can. */
  Optional<String> mount(FileSource source) throws InterruptedException {
    return start(request ->
        DockerVolumes.mountInTrial(
            source, request.withObjectProperty("HostConfig").put("NetworkMode", "none")));
  }

  /** Returns whether the engine starts, describes, kills and removes a container. */
  boolean livesAndEnds() throws InterruptedException {
    Engine engine = runtime.engine();
    return start(
            _ -> {},
            path -> {
              var _ = engine.find(path + "/json");
              JsonNode _ = engine.call(Method.POST, path + "/kill");
              JsonNode _ = engine.call(Method.DELETE, path + "?force=true&v=true");
            })
        .isEmpty();
  }

  /** Examines the running container of a trial, which is at this path of the engine's API. */
  interface Visit {
    void to(String path) throws Engine.Refused, InterruptedException;
  }

  /** Returns why a container with this addition to its request does not start; empty: it does. */
  Optional<String> start(Consumer<ObjectNode> addition) throws InterruptedException {
    return start(addition, _ -> {});
  }

  Optional<String> start(Consumer<ObjectNode> addition, Visit visit) throws InterruptedException {
    Optional<PauseImage> image = PauseImage.of(runtime.architecture());
    if (image.isEmpty() || !runtime.info().path("OSType").asString("linux").equals("linux")) {
      return Optional.empty();
    }
    Engine engine = runtime.engine();
    String name = "ordinal-trial-" + UUID.randomUUID();
    try {
      runtime.images().provide(image.get());
      runtime.trials().add(name);
      create(name, addition);
      JsonNode _ = engine.call(Method.POST, "/containers/" + name + "/start");
      visit.to("/containers/" + name);
      return Optional.empty();
    } catch (Engine.Refused refused) {
      return Optional.of(String.valueOf(refused.getMessage())).filter(_ -> !refused.isOfPolicy());
    } catch (Engine.Unanswered hung) {
      return Optional.of(String.valueOf(hung.getMessage()));
    } finally {
      remove(name);
    }
  }

  /** If this is interrupted, the trial stays listed for {@link #removeUnfinished}. */
  private void remove(String name) throws InterruptedException {
    runtime.engine().deleteBriefly("/containers/" + name + "?force=true&v=true");
    runtime.trials().remove(name);
  }

  /** Removes the containers of the trials that the agent's end has interrupted. */
  void removeUnfinished() {
    try {
      for (String name : runtime.trials()) {
        remove(name);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void create(String name, Consumer<ObjectNode> addition)
      throws Engine.Refused, InterruptedException {
    ObjectNode request = JsonMapper.shared().createObjectNode().put("Image", PauseImage.NAME);
    request.putArray("Entrypoint").add(PauseImage.PROGRAM);
    request.putObject("Labels").put(LABEL, "");
    ObjectNode host = request.putObject("HostConfig");
    host.putObject("LogConfig").put("Type", "none");
    runtime.networks().chosen().ifPresent(network -> host.put("NetworkMode", network));
    addition.accept(request);
    try {
      JsonNode _ = runtime.engine().post("/containers/create?name=" + name, request);
    } catch (Engine.Refused refused) {
      if (!refused.is(Engine.CONFLICT)) { // Else the answer to an earlier attempt was lost.
        throw refused;
      }
    }
  }

  /** Removes the containers of trials that were cut short. */
  void sweep(Instant now) throws InterruptedException {
    for (JsonNode container : runtime.containers(LABEL)) {
      if (container.path("Created").asLong(0) < now.minus(AGE_MAX).getEpochSecond()) {
        runtime
            .engine()
            .delete("/containers/" + container.path("Id").asString() + "?force=true&v=true");
      }
    }
  }
}
