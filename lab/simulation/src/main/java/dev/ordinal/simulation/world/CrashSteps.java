package dev.ordinal.simulation.world;

import dev.ordinal.simulation.conditions.Conditions;

/** Counts the steps of all disks, and knows before which of them a process has to end. */
final class CrashSteps {
  private static final int NONE = 0;

  private final Conditions.CrashPoint planned;
  private int steps;
  private int struck = NONE;
  private int sinceStruck;

  CrashSteps(Conditions.CrashPoint planned) {
    this.planned = planned;
  }

  int taken() {
    return steps;
  }

  /** {@code disk} is about to take a step: whether its process ends before. */
  boolean strikeBeforeNext(int disk) {
    steps++;
    if (steps == planned.crashStep()) {
      struck = disk;
      return true;
    }
    if (disk != struck) {
      return false;
    }
    sinceStruck++;
    return sinceStruck == planned.crashAgain();
  }
}
