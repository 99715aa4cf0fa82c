package dev.ordinal.chaos.fault;

import java.io.IOException;

/**
 * A fault for a store of at least three replicas.
 *
 * @param name its name in scenarios
 * @param description one line of text
 * @param leavesMajority whether commits must continue during the fault
 */
public record Fault(
    String name, String description, boolean leavesMajority, Kind kind, Strike strike) {
  /** What a run checks during the fault, beside commits. */
  public enum Kind {
    BRIEF,
    /** The fault stays until all clients' views have advanced too. */
    LASTING,
    /** It is the lawful work of other clients, so a probe must suffer no harm. */
    GREEDY
  }

  /** A fault that does not last. */
  public Fault(String name, String description, boolean leavesMajority, Strike strike) {
    this(name, description, leavesMajority, Kind.BRIEF, strike);
  }

  /** A fault that leaves a healthy majority, and lasts. */
  public static Fault lasting(String name, String description, Strike strike) {
    return new Fault(name, description, true, Kind.LASTING, strike);
  }

  static Fault greedy(String name, String description, Strike strike) {
    return new Fault(name, description, true, Kind.GREEDY, strike);
  }

  public boolean lasts() {
    return kind == Kind.LASTING;
  }

  /** Injects the fault. */
  @FunctionalInterface
  public interface Strike {
    Harm on(FaultScene scene) throws IOException, InterruptedException;
  }

  @Override
  public String toString() {
    return name;
  }
}
