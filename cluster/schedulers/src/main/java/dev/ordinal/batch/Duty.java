package dev.ordinal.batch;

import dev.ordinal.kit.Shares;

/**
 * Decides whether this copy of the scheduler serves a queue. The order of a queue is one decision,
 * so one copy makes it, and the others stand by. That only saves work: it is safe if several serve.
 */
final class Duty {
  private final String cluster;
  private boolean isServing;
  private boolean hasRival;

  Duty(String cluster) {
    this.cluster = cluster;
  }

  /** Notes that another copy has started a task. */
  void rivalActed() {
    hasRival = true;
  }

  /**
   * A copy begins when {@code shares} gives it the queue, and goes on until a rival acts. Then it
   * does not ask for one pass, which restarts its wait for a copy that hangs.
   */
  boolean isServing(Shares shares) {
    isServing = !hasRival && (isServing || shares.has(cluster));
    hasRival = false;
    return isServing;
  }
}
