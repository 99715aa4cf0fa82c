package dev.ordinal.agent.life;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a runtime knows about the exit of a container. The exit code does not tell who has ended a
 * program, because it may answer a signal with 0.
 */
public record ExitFacts(Signal signal, Machine machine) {
  /** Who has signalled the program while it still lived. */
  public enum Signal {
    NOBODY,
    AGENT,
    /** Somebody else has, through the engine. */
    OUTSIDER,
    /** An earlier agent may have. */
    UNKNOWN
  }

  /** What has become of the machine since the start of the container. */
  public enum Machine {
    UP,
    SHUTTING_DOWN,
    /** It has booted, or its engine has restarted without its containers. */
    RESTARTED
  }

  /**
   * Judges the exit.
   *
   * @param failure the reason if the program has ended by itself; null: the code says all
   */
  public ContainerExit judge(int code, @Nullable String failure, long ranMillis) {
    return switch (signal) {
      case AGENT -> new ContainerExit(code, null, ranMillis);
      case OUTSIDER ->
          ContainerExit.interrupted(
              code, "it was stopped through Docker, and not by its agent", ranMillis);
      case NOBODY, UNKNOWN ->
          interruption()
              .map(how -> ContainerExit.interrupted(code, how, ranMillis))
              .orElseGet(
                  () -> new ContainerExit(code, failure, ranMillis, null, signal == Signal.NOBODY));
    };
  }

  /** A machine that goes down signals programs past the engine. */
  private Optional<String> interruption() {
    return switch (machine) {
      case UP -> Optional.empty();
      case SHUTTING_DOWN -> Optional.of("the machine was shutting down");
      case RESTARTED -> Optional.of("Docker or the machine has restarted");
    };
  }
}
