package dev.ordinal.chaos.fault;

import java.io.IOException;

/**
 * A fault for a store of at least three replicas.
 *
 * @param name its name in scenarios
 * @param description one line of text
 * @param leavesMajority whether commits must continue during the fault
 * @param lasts whether the fault stays until all clients' views have advanced too
 */
public record Fault(
    String name, String description, boolean leavesMajority, boolean lasts, Strike strike) {
  /** A fault that does not last. */
  public Fault(String name, String description, boolean leavesMajority, Strike strike) {
    this(name, description, leavesMajority, false, strike);
  }

  /** A fault that leaves a healthy majority, and lasts. */
  public static Fault lasting(String name, String description, Strike strike) {
    return new Fault(name, description, true, true, strike);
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
