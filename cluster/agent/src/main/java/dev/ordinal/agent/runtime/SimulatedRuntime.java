package dev.ordinal.agent.runtime;

import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.agent.output.SimulatedOutput;
import dev.ordinal.agent.output.TaskOutput;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * Simulates containers, so that thousands fit into one process. An instance of this class is a
 * machine, which can have several agents one after the other. Containers end with their agent.
 *
 * <p>A container with a health check has its result at once.
 */
public final class SimulatedRuntime implements ContainerRuntime {

  private static final int KILLED = 137;

  private final ContainerLifetime life;
  private final SimulatedOutput output = new SimulatedOutput();
  private final SimulatedStarts starts = new SimulatedStarts();

  /** The names of all containers that were started and not deleted, by their task's ARN. */
  private final Map<String, Set<String>> begun = new ConcurrentHashMap<>();

  public SimulatedRuntime(ContainerLifetime life) {
    this.life = life;
  }

  @Override
  public List<Attribute> capabilities() {
    return Platform.ofThisMachine(Capabilities.ofDocker());
  }

  @Override
  public TaskSandbox sandbox(PayloadMessage.OfTask task) {
    return new Sandbox(task);
  }

  @Override
  public TaskOutput output() {
    return output;
  }

  @Override
  public void forget(String task) {
    begun.remove(task);
  }

  @Override
  public void close() {}

  private final class Sandbox implements TaskSandbox {
    private final PayloadMessage.OfTask task;

    Sandbox(PayloadMessage.OfTask task) {
      this.task = task;
    }

    @Override
    public Optional<RunningContainer> find(PayloadMessage.OfContainer container) {
      return begun.getOrDefault(task.arn(), Set.of()).contains(container.name())
          ? Optional.of(new VanishedContainer())
          : Optional.empty();
    }

    @Override
    public RunningContainer start(PayloadMessage.OfContainer container) {
      begun.computeIfAbsent(task.arn(), _ -> ConcurrentHashMap.newKeySet()).add(container.name());
      CompletableFuture<Integer> exit = life.of(task);
      output.started(ContainerSettings.id(task.arn()), container.name(), container.image(), exit);
      return new Simulated(
          starts.start(task, container, System.currentTimeMillis()),
          SimulatedStarts.health(task, container),
          exit);
    }
  }

  /**
   * @param checked empty: it has no health check
   */
  private record Simulated(
      ContainerStart start, Optional<HealthStatus> checked, CompletableFuture<Integer> exit)
      implements RunningContainer {
    @Override
    public boolean hasExited() {
      return exit.isDone();
    }

    @Override
    public ContainerExit awaitExit(Consumer<HealthStatus> health) throws InterruptedException {
      checked.ifPresent(health);
      try {
        return new ContainerExit(exit.get(), null, System.currentTimeMillis() - start.atMillis());
      } catch (ExecutionException e) {
        throw new IllegalStateException("a simulated container has no exit code", e);
      }
    }

    @Override
    public void stop() {
      exit.complete(KILLED);
    }

    @Override
    public void stop(Duration patience) {
      stop();
    }
  }
}
