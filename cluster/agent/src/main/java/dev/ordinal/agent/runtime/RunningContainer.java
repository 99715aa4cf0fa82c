package dev.ordinal.agent.runtime;

import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.agent.life.ServerAnswer;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.protocol.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One run of a container, from a start to the next exit. */
public interface RunningContainer {
  ContainerStart start();

  /** Whether it is known to have exited, so that {@link #awaitExit} does not wait. */
  boolean hasExited();

  /**
   * Waits for the exit. Call it once.
   *
   * @param health gets the results of the health check meanwhile, on the calling thread
   */
  ContainerExit awaitExit(Consumer<HealthStatus> health) throws InterruptedException;

  /**
   * Starts a further command with the container's user, directory and variables.
   *
   * @throws IOException with a message for the user
   */
  default RunningCommand execute(ExecRequest request) throws IOException, InterruptedException {
    throw new IOException(
        "This instance only simulates containers, so it cannot run a command. Use an instance"
            + " that runs processes or Docker.");
  }

  /** What reaches its servers. */
  default ServerProbe probe() {
    return (_, answers) -> answers.accept(ServerAnswer.Plain.NOT_ASKED);
  }

  /** Reads the counters of one run. After {@link #awaitExit} it does not wait. */
  interface Gauge {
    /** Empty if they cannot be read now. */
    Optional<UseCounters> read() throws InterruptedException;
  }

  /** Empty if its use cannot be measured. */
  default Optional<Gauge> gauge() {
    return Optional.empty();
  }

  /** Returns those of these processes of the machine that belong to it. */
  default Set<Long> ownOf(Set<Long> processes) {
    return Set.of();
  }

  /** Completes if it has long outlived its kill, although the machine works. */
  default CompletableFuture<Boolean> stuck() {
    return new CompletableFuture<>();
  }

  /** Asks it to end, and kills it after its stop timeout. May block for that long. */
  void stop() throws InterruptedException;

  /** Asks it to end, and kills it after {@code patience}, also during another stop. */
  void stop(Duration patience) throws InterruptedException;
}
