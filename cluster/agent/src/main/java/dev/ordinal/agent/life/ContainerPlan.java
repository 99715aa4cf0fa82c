package dev.ordinal.agent.life;

import java.util.List;
import java.util.Optional;

/**
 * The settings of a container that decide when it starts and stops.
 *
 * @param needs containers that start before it and stop after it
 * @param startTimeoutMillis how long after its start others wait for its health or exit; 0: no
 *     limit
 * @param restart empty: it is never restarted
 */
public record ContainerPlan(
    String name,
    boolean essential,
    List<Need> needs,
    long startTimeoutMillis,
    Optional<Restart> restart) {
  public ContainerPlan {
    needs = List.copyOf(needs);
  }

  /** A dependency on another container of the task. */
  public record Need(String container, Until until) {}

  /** The conditions of {@code dependsOn}. */
  public enum Until {
    START,
    HEALTHY,
    COMPLETE,
    SUCCESS
  }

  /**
   * A restart policy.
   *
   * @param ranMillisMin a container that exits sooner is not restarted
   */
  public record Restart(List<Integer> ignoredExitCodes, long ranMillisMin) {
    public Restart {
      ignoredExitCodes = List.copyOf(ignoredExitCodes);
    }

    boolean appliesTo(ContainerExit exit) {
      return exit.code() != null
          && !ignoredExitCodes.contains(exit.code())
          && exit.ranMillis() >= ranMillisMin;
    }
  }
}
