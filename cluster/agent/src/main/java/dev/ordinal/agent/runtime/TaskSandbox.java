package dev.ordinal.agent.runtime;

import dev.ordinal.agent.gpu.GpuInventory;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;

/**
 * The containers of one task, and what they share: ports, namespaces, volumes and limits. Calls for
 * different containers may be concurrent.
 */
public interface TaskSandbox {
  /** Finds the container if an earlier agent has started it, even if it has exited since. */
  Optional<RunningContainer> find(PayloadMessage.OfContainer container) throws InterruptedException;

  /** Fetches the container's image, if this runtime uses images. Returns a warning for the user. */
  default Optional<String> pull(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    return Optional.empty();
  }

  /** Takes what is known about the machine's GPUs, for the starts that follow. */
  default void describeGpus(GpuInventory found) {}

  /** Starts the container, or restarts it after an exit, and returns when it runs. */
  RunningContainer start(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException;

  /**
   * Returns an experiment that starts something trivial with what this container needs of the
   * machine. Its result says why that has failed. Empty: {@link ContainerRuntime#tryStart} covers
   * all needs.
   */
  default Optional<Callable<Optional<String>>> trial(PayloadMessage.OfContainer container) {
    return Optional.empty();
  }

  /** Tries to undo a start that was interrupted, as the engine may still carry it out. */
  default void cancelStart(PayloadMessage.OfContainer container) throws InterruptedException {}

  /** The address of this machine at which the containers reach it; empty: they cannot. */
  default Optional<InetAddress> hostAddress() throws StartFailed, InterruptedException {
    return Optional.empty();
  }

  /** The container as it is now; empty: it has not been created. */
  default Optional<ContainerFacts> describe(PayloadMessage.OfContainer container)
      throws InterruptedException {
    return Optional.empty();
  }

  /** What the container uses, in the form of Docker's statistics; empty: it does not run. */
  default Optional<JsonNode> stats(PayloadMessage.OfContainer container)
      throws InterruptedException {
    return Optional.empty();
  }

  /** The counters of all containers together, with the ended ones; empty: the kernel has none. */
  default Optional<UseCounters> counters() {
    return Optional.empty();
  }

  /** Frees the task's ports, namespaces and limits, once all containers have ended. */
  default void release() throws InterruptedException {}
}
