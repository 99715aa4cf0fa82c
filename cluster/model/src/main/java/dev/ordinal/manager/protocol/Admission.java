package dev.ordinal.manager.protocol;

import java.util.List;

/**
 * Tells Ordinal's agent whether it may serve its instance. It is the first message of a connection,
 * and comes again when there is news.
 *
 * @param disowned the ARNs of tasks that the agent must stop without a report
 */
public record Admission(Standing standing, List<String> disowned) {
  public static final String TYPE = "OrdinalAdmission";

  public Admission {
    disowned = List.copyOf(disowned);
  }

  /** What the store says about an agent. */
  public enum Standing {
    ADMITTED,
    /** Another agent is connected as this instance. */
    TAKEN,
    DEREGISTERED,
    /** The store has no such instance, as after a restore. */
    UNKNOWN
  }
}
