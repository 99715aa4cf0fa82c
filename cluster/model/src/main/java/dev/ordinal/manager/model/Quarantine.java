package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance or a GPU on which tasks have failed, or a GPU that its agent has found broken. {@code
 * Quarantines} has the rules.
 *
 * @param gpu its ID; null: the whole instance
 * @param until when this phase ends
 * @param rounds how often it was taken out of use since a task last started there
 * @param failedWork names the different work that has failed there while it is suspected
 * @param reason that of the last failure, or the agent's finding
 */
@Internal
public record Quarantine(
    @Nullable String gpu,
    Phase phase,
    Moment until,
    int rounds,
    List<String> failedWork,
    String reason) {
  /** The last second of the year 9999. Older releases keep tasks away until then too. */
  private static final Moment RECOVERY = new Moment(253_402_300_799_000L);

  public Quarantine {
    failedWork = Lists.copyOrEmpty(failedWork);
  }

  /** The phases follow each other in this order, until a task starts there. */
  public enum Phase {
    /** It takes tasks as usual. */
    SUSPECTED,
    /** It takes no task. */
    OUT_OF_USE,
    /** Its instance starts one task at a time. */
    ON_TRIAL
  }

  /** Returns one that lasts while the agent finds the GPU broken. */
  public static Quarantine untilRecovery(String gpu, String reason) {
    return new Quarantine(gpu, Phase.OUT_OF_USE, RECOVERY, 1, List.of(), reason);
  }

  /** Whether the agent ends it, and not the time. */
  public boolean awaitsRecovery() {
    return until.equals(RECOVERY);
  }

  /** Whether it keeps all tasks away from a GPU. */
  public boolean excludesGpu() {
    return phase == Phase.OUT_OF_USE && gpu != null;
  }

  /** Whether it keeps all tasks away from its instance. */
  public boolean excludesInstance() {
    return phase == Phase.OUT_OF_USE && gpu == null;
  }

  /** Whether it keeps any task away. */
  public boolean isInForce() {
    return phase != Phase.SUSPECTED;
  }
}
