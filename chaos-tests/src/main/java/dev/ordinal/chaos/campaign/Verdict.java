package dev.ordinal.chaos.campaign;

import java.util.Collections;
import java.util.List;

/** How a run has ended. */
public enum Verdict {
  PASSED,
  /** A guarantee was violated, or a fault had no effect. */
  FAILED,
  /** The run timed out on an overloaded machine, and had found no error until then. */
  UNCLEAR;

  /** Counts the runs of each kind, for people. */
  static String tally(List<Verdict> verdicts) {
    return "Runs: %d passed, %d failed, %d unclear"
        .formatted(
            Collections.frequency(verdicts, PASSED),
            Collections.frequency(verdicts, FAILED),
            Collections.frequency(verdicts, UNCLEAR));
  }
}
