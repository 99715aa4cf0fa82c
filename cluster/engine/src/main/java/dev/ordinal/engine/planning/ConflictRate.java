package dev.ordinal.engine.planning;

/**
 * Tracks the fraction of recent tasks that did not get their first instance, as an exponential
 * moving average. An alternative costs as much as a second attempt, so alternatives pay only while
 * this fraction is high.
 */
final class ConflictRate {
  private static final double WEIGHT = 1.0 / 32;
  private static final double HIGH = 0.5;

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
    return rate >= HIGH;
  }
}
