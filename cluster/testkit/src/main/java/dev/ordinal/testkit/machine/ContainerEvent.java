package dev.ordinal.testkit.machine;

/** Something that has happened to a container. */
public record ContainerEvent(Kind kind, SimulatedContainer container) {

  public enum Kind {
    STARTED,
    /** Its agent has told it to stop, or is about to kill it. */
    SIGNALED,
    EXITED
  }

  @Override
  public String toString() {
    return container
        + switch (kind) {
          case STARTED -> " starts";
          case SIGNALED -> " is told to stop";
          case EXITED -> " exits with " + container.exitCode().orElseThrow();
        };
  }
}
