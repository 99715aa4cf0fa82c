package dev.ordinal.client.internal.commit;

/**
 * A congestion window: the number of transactions that may be in flight to an overloaded leader. It
 * halves after an overload refusal, and grows by one after each full window of outcomes (AIMD; Chiu
 * and Jain, "Analysis of the Increase and Decrease Algorithms", 1989). It is unlimited until the
 * first refusal.
 */
final class CongestionWindow {
  private int max = Integer.MAX_VALUE;
  private int takenOfRound;

  /** How many more may be sent. */
  int left(int inFlight) {
    return Math.max(0, max - inFlight);
  }

  /**
   * Shrinks the window: one transaction was refused while {@code inFlight} others were in flight.
   */
  void refused(int inFlight) {
    max = Math.max(1, Math.min(max - 1, inFlight) / 2 + 1);
    takenOfRound = 0;
  }

  void taken() {
    if (max < Integer.MAX_VALUE && ++takenOfRound >= max) {
      max++;
      takenOfRound = 0;
    }
  }
}
