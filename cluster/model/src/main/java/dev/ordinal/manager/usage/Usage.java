package dev.ordinal.manager.usage;

import dev.ordinal.manager.share.Resources;
import java.util.Objects;

/**
 * Holds the sums of one share on one day. They are whole numbers, so they add up exactly in any
 * order.
 *
 * @param attempts the tasks that got an instance on that day
 * @param waitMillis how long they had waited for it
 * @param allocated resources times milliseconds
 * @param lost the part of it in attempts that a preemption or a machine has ended
 * @param measured rows of release 0.5.0 lack it
 */
public record Usage(
    long attempts,
    long waitMillis,
    long waitMillisMax,
    Resources allocated,
    Resources lost,
    MeasuredUse measured) {
  public static final Usage NONE = new Usage(0, 0, 0, Resources.NONE, Resources.NONE);

  public Usage {
    measured = Objects.requireNonNullElse(measured, MeasuredUse.NONE);
  }

  /** Creates sums without measurements. */
  public Usage(
      long attempts, long waitMillis, long waitMillisMax, Resources allocated, Resources lost) {
    this(attempts, waitMillis, waitMillisMax, allocated, lost, MeasuredUse.NONE);
  }

  public Usage plus(Usage other) {
    return new Usage(
        attempts + other.attempts,
        waitMillis + other.waitMillis,
        Math.max(waitMillisMax, other.waitMillisMax),
        allocated.plus(other.allocated),
        lost.plus(other.lost),
        measured.plus(other.measured));
  }
}
