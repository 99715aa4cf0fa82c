package dev.ordinal.replay.play;

import java.time.Duration;

/** One copy of a scheduler during a run, and the faults that it can suffer. */
interface SchedulerCopy {
  /** The number of its placements that the store has refused. */
  long conflicts();

  void crash();

  /** Starts it anew after a crash. */
  void restart();

  /** Commits its next decision, and loses the answer. */
  void loseAnswer();

  /** Lets it act on an old state for this time. */
  void delay(Duration time);
}
