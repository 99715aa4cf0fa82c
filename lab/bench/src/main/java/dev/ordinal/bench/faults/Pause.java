package dev.ordinal.bench.faults;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The longest time without an acknowledged write, and without a record at some subscriber. Infinity
 * means that they did not resume.
 */
record Pause(double writesSeconds, double subscribersSeconds) {
  /** The median of each figure; of an even number of rounds, the longer one of the two. */
  static Pause median(List<Pause> rounds) {
    return new Pause(
        median(rounds, Pause::writesSeconds), median(rounds, Pause::subscribersSeconds));
  }

  private static double median(List<Pause> rounds, ToDoubleFunction<Pause> figure) {
    return rounds.stream().mapToDouble(figure).sorted().toArray()[rounds.size() / 2];
  }

  double longestSeconds() {
    return Math.max(writesSeconds, subscribersSeconds);
  }

  boolean hasEnded() {
    return Double.isFinite(writesSeconds) && Double.isFinite(subscribersSeconds);
  }
}
