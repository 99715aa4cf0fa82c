package dev.ordinal.server.clock;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.PendingTimers;

/**
 * The input of the {@link Stopwatch} from the applied state.
 *
 * @param order the last order ID
 * @param timers the leases and sessions that wait for a tick
 * @param retention the retention policy, floor and holds
 */
record ClockState(Clock clock, long order, PendingTimers timers, Retention retention) {
  /** An idle store ticks this many times within the retention age. */
  private static final long AGE_STEPS = 16;

  private static final long AGE_STEP_MILLIS_MAX = 60_000;

  /** Never blocks, however busy {@code journal} is. */
  static ClockState of(Journal journal) {
    Head head = journal.head();
    return new ClockState(head.clock(), head.order().order(), journal.timers(), head.retention());
  }

  /** Whether a lease, a session or a hold has a deadline that the clock has yet to reach. */
  boolean hasDeadline() {
    return timers.nextMillis() != Long.MAX_VALUE
        || retention.at(clock.millis()).holds().stream()
            .anyMatch(hold -> hold.untilMillis() != Hold.UNTIL_RELEASED);
  }

  /** How often the clock must tick for old versions to expire; {@link Long#MAX_VALUE} for never. */
  long ageStepMillis() {
    long ageMax = retention.policy().ageMillisMax();
    return ageMax == 0 || retention.floor() == order
        ? Long.MAX_VALUE
        : Math.min(ageMax / AGE_STEPS, AGE_STEP_MILLIS_MAX);
  }
}
