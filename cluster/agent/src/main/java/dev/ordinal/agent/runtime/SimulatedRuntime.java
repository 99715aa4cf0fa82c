package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulates containers, so that thousands fit into one process. An instance of this class is a
 * machine, which can have several agents one after the other. Containers end with their agent.
 */
public final class SimulatedRuntime implements ContainerRuntime {
  private static final int PORT_MIN = 32_768;
  private static final int PORTS = 28_000;
  private static final int KILLED = 137;

  private final ContainerLifetime life;
  private final AtomicInteger ports = new AtomicInteger();

  /** All containers that were started and not deleted. */
  private final Set<String> begun = ConcurrentHashMap.newKeySet();

  public SimulatedRuntime(ContainerLifetime life) {
    this.life = life;
  }

  @Override
  public RunningContainer start(PayloadMessage.OfTask task, PayloadMessage.OfContainer container)
      throws StartFailed {
    if (!begun.add(name(task, container))) {
      throw new StartFailed("ContainerVanishedError: it ended with an earlier agent");
    }
    List<NetworkBinding> bindings =
        container.portMappings().stream()
            .map(mapping ->
                new NetworkBinding(
                    "127.0.0.1",
                    mapping.containerPort(),
                    mapping.hostPort() == 0
                        ? PORT_MIN + ports.getAndIncrement() % PORTS
                        : mapping.hostPort(),
                    mapping.protocol()))
            .toList();
    CompletableFuture<Integer> exit = life.of(task);
    return new RunningContainer(bindings, exit, () -> exit.complete(KILLED));
  }

  private static String name(PayloadMessage.OfTask task, PayloadMessage.OfContainer container) {
    return task.arn() + "/" + container.name();
  }

  @Override
  public void forget(PayloadMessage.OfTask task) {
    task.containers().forEach(container -> begun.remove(name(task, container)));
  }

  @Override
  public void close() {}
}
