package dev.ordinal.engine.planning;

/**
 * Tracks the fraction of recent tasks that did not get their first instance, as an exponential
 * moving average. Each alternative repeats its task, so first attempts name them only while this
 * fraction is high.
 */
final class ConflictRate {
  private static final double WEIGHT = 1.0 / 32;

  /** Two conflicts in short order reach this, and a single one does not. */
  private static final double HIGH = 1.5 * WEIGHT;

  /** A round without rivals falls below this after 22 tasks. */
  private static final double HIGH_AT_START = 0.5;

  /**
   * The rate starts high. So a short round, such as a request, names alternatives and saves round
   * trips.
   */
  private double rate = 1;

  private boolean hasLost;

  void record(boolean isLost) {
    hasLost |= isLost;
    rate += WEIGHT * ((isLost ? 1 : 0) - rate);
  }

  /** Returns whether any task did not get its first instance. */
  boolean hasLost() {
    return hasLost;
  }

  boolean isHigh() {
    return rate >= (hasLost ? HIGH : HIGH_AT_START);
  }
}
