package dev.ordinal.consensus.core;

/**
 * How long a quorum has recently needed for one step, such as a write. A leader adds a multiple of
 * this to its timeouts, so that it does not take a slow group for a broken one.
 *
 * <p>The pace rises at once, and falls only after a window of quicker steps.
 */
final class Pace {
  /** A step of more than this many maximum election timeouts counts as hung, not as slow. */
  static final int TIMEOUTS_MAX = 16;

  /** A write can wait behind another, so twice the pace is still normal. */
  private static final int STEPS_ALLOWED = 2;

  private static final long NO_STEP = -1;

  private final Local local;

  /** The current estimate. */
  private long ticks;

  /** The estimate cannot fall before this tick. */
  private long windowEnd;

  /** The longest step since the estimate could last fall. */
  private long slowestInWindow = NO_STEP;

  /** Starts with the estimate {@code firstTicks}, which the first step replaces. */
  Pace(Local local, long firstTicks) {
    this.local = local;
    this.ticks = bounded(local.timing(), firstTicks);
  }

  /** The time that a timeout must allow for a step of {@code stepTicks}. */
  static long allowance(Timing timing, long stepTicks) {
    return STEPS_ALLOWED * bounded(timing, stepTicks);
  }

  /** The time that a timeout must allow for a step at this pace. */
  long allowance() {
    return allowance(local.timing(), ticks);
  }

  long ticks() {
    return ticks;
  }

  /** A step took {@code stepTicks}. */
  void note(long stepTicks) {
    slowestInWindow = Math.max(slowestInWindow, bounded(local.timing(), stepTicks));
    ticks = Math.max(ticks, slowestInWindow);
  }

  void onTick() {
    if (local.ticks().now() >= windowEnd && slowestInWindow != NO_STEP) {
      ticks = slowestInWindow;
      slowestInWindow = NO_STEP;
      windowEnd = local.ticks().now() + local.timing().electionTicksMax() + allowance();
    }
  }

  private static long bounded(Timing timing, long stepTicks) {
    return Math.min(stepTicks, (long) TIMEOUTS_MAX * timing.electionTicksMax());
  }
}
