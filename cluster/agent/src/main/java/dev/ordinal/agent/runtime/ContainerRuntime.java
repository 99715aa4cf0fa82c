package dev.ordinal.agent.runtime;

import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.Optional;

/** Runs containers. */
public interface ContainerRuntime extends AutoCloseable {
  /**
   * Starts {@code container} of {@code task} and returns when it runs.
   *
   * @throws StartFailed if it cannot be started
   */
  RunningContainer start(PayloadMessage.OfTask task, PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException;

  /** Finds the container if an earlier agent has started it. Does not start it. */
  default Optional<RunningContainer> known(
      PayloadMessage.OfTask task, PayloadMessage.OfContainer container)
      throws InterruptedException {
    return Optional.empty();
  }

  /** Deletes everything kept for {@code task}, which is no longer needed. */
  default void forget(PayloadMessage.OfTask task) {}

  /** Stops all running containers, unless they can outlive the agent. */
  @Override
  void close();

  /** A container could not be started. The message begins with the kind of failure. */
  final class StartFailed extends Exception {
    private static final long serialVersionUID = 1L;

    public StartFailed(String message) {
      super(message);
    }
  }
}
