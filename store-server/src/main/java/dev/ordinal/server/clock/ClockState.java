package dev.ordinal.server.clock;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Dues;
import dev.ordinal.journal.state.Head;

/**
 * What the applied state says when the stopwatch is looked at.
 *
 * @param order the last order ID
 * @param dues what waits for a tick
 * @param retention what is kept of the past
 */
record ClockState(Clock clock, long order, Dues dues, Retention retention) {
  /** The past of an idle store ages in steps of this share of the policy's age. */
  private static final long AGE_STEPS = 16;

  private static final long AGE_STEP_MILLIS_MAX = 60_000;

  /** Answers at once, however busy {@code journal} is. */
  static ClockState of(Journal journal) {
    Head head = journal.head();
    return new ClockState(head.clock(), head.order().order(), journal.dues(), head.retention());
  }

  /** Whether a lease, a session or a hold has a deadline that the clock has yet to reach. */
  boolean hasDeadline() {
    return dues.nextMillis() != Long.MAX_VALUE
        || retention.at(clock.millis()).holds().stream()
            .anyMatch(hold -> hold.untilMillis() != Hold.UNTIL_RELEASED);
  }

  /** How often the clock must move for the past to age; {@link Long#MAX_VALUE}: never. */
  long ageStepMillis() {
    long ageMax = retention.policy().ageMillisMax();
    return ageMax == 0 || retention.floor() == order
        ? Long.MAX_VALUE
        : Math.min(ageMax / AGE_STEPS, AGE_STEP_MILLIS_MAX);
  }
}
