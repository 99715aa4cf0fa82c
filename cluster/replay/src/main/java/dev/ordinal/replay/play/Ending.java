package dev.ordinal.replay.play;

import dev.ordinal.replay.trace.Trace;
import java.time.Duration;

/** Ends a run that has no arrival and no end ahead, even if its schedulers would go on for ever. */
final class Ending {
  /** Longer than a scheduler pauses before it looks at a waiting task again. */
  private static final Duration QUIET = Duration.ofSeconds(11);

  private static final long IDLE_MILLIS_MAX = Duration.ofDays(30).toMillis();
  private static final int STEPS_MAX = 10_000;
  private static final int INTERRUPTIONS_MAX = 100;

  private final Trace trace;
  private final TraceClock clock;
  private final PlacedTasks placed;
  private long idleSince;
  private long interruptionsBefore;
  private int steps;

  Ending(Trace trace, TraceClock clock, PlacedTasks placed) {
    this.trace = trace;
    this.clock = clock;
    this.placed = placed;
  }

  /** Counts a step of time, and returns how far that may go. */
  long limit(long nextEvent) {
    if (nextEvent != Trace.NEVER && nextEvent <= trace.end()) {
      steps = 0;
      return nextEvent;
    }
    if (steps++ == 0) {
      idleSince = clock.now();
      interruptionsBefore = placed.interruptions();
      clock.stayAwake(QUIET);
    }
    if (trace.end() != Trace.NEVER) {
      return trace.end();
    }
    boolean hasWaiting = placed.started() < trace.tasks().size();
    return hasWaiting && !isCutShort() ? idleSince + IDLE_MILLIS_MAX : clock.now();
  }

  /** Whether the schedulers have used up their wake-ups. */
  boolean isCutShort() {
    return trace.end() == Trace.NEVER
        && (steps > STEPS_MAX || placed.interruptions() - interruptionsBefore > INTERRUPTIONS_MAX);
  }

  /** The time until which waits count. */
  long time() {
    return Math.max(
        placed.lastChange(), trace.end() == Trace.NEVER ? trace.lastArrival() : trace.end());
  }
}
