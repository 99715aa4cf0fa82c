package dev.ordinal.server.clock;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.transaction.Command;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time that the leader has not proposed as a tick yet. Between two polls, it counts
 * little more than the planned sleep: a paused process could not receive keep-alives, so the pause
 * must not expire leases. Measuring too little is safe, and only makes the clock slow.
 *
 * <p>It has no side effects. Safe for use by several threads.
 */
final class Stopwatch {
  /** A late poll counts at most this many periods beyond the planned sleep. */
  private static final int LATE_PERIODS_MAX = 2;

  /** A deadline is near if it comes within this many idle times. */
  private static final int NEAR_IDLE_TIMES = 3;

  /** A tick processes all renewals since the last one. This limit keeps that work small. */
  private static final int UNSETTLED_MAX = 256;

  private static final long MEASURED_NANOS_MAX =
      TimeUnit.MILLISECONDS.toNanos(Command.Tick.ELAPSED_MILLIS_MAX);

  private static final long NOT_MEASURING = -1;

  private final Pace pace;
  private long sleepNanos;
  private long polledAt;

  /** The slot from which time is measured; {@link #NOT_MEASURING} unless this replica leads. */
  private long mark = NOT_MEASURING;

  private long measuredNanos;

  /** Whether no tick of this leadership was applied yet. */
  private boolean first;

  /** The tick that waits to be decided. */
  private Command.@Nullable Tick proposed;

  /** The last order ID at the last applied tick, or when measuring began. */
  private long tickedOrder;

  Stopwatch(Pace pace, long nowNanos) {
    this.pace = pace;
    this.sleepNanos = pace.poll().toNanos();
    this.polledAt = nowNanos;
  }

  /** The tick to propose now; null: none is due. */
  synchronized Command.@Nullable Tick poll(long nowNanos, boolean leads, ClockState now) {
    long gapMax = sleepNanos + LATE_PERIODS_MAX * pace.poll().toNanos();
    long gap = Math.clamp(nowNanos - polledAt, 0, gapMax);
    polledAt = nowNanos;
    if (!leads) {
      stop();
      return null;
    }
    if (proposed == null && mark < now.clock().mark()) {
      mark = now.clock().mark();
      measuredNanos = 0;
      first = true;
      tickedOrder = 0;
      return null;
    }
    // One tick must carry all of it: a second one would count idle time against a new lease.
    measuredNanos = Math.min(measuredNanos + gap, MEASURED_NANOS_MAX);
    return proposed == null && isDue(now) ? propose() : null;
  }

  /** Returns the time until the next poll. A resting leader sleeps until a tick can be due. */
  synchronized Duration planSleep(ClockState now) {
    long idleNanos = pace.idle().toNanos();
    long untilDue =
        proposed == null && measuredNanos < idleNanos ? idleNanos - measuredNanos : idleNanos;
    sleepNanos = Math.max(pace.poll().toNanos(), rests(now) ? untilDue : 0);
    return Duration.ofNanos(sleepNanos);
  }

  /** Whether nothing was committed or renewed since the last tick, and no deadline is near. */
  private boolean rests(ClockState now) {
    long nearUntilMillis =
        now.clock().millis() + measuredMillis() + NEAR_IDLE_TIMES * pace.idle().toMillis();
    return mark != NOT_MEASURING
        && !first
        && now.order() == tickedOrder
        && now.timers().unsettled() == 0
        && now.timers().nextMillis() >= nearUntilMillis;
  }

  /**
   * A tick is due at once if something expires, or many renewals wait. It is due once a second
   * after a commit or a renewal, and while anything has a deadline, because a restart loses
   * unproposed time. An idle store ticks rarely until its old versions have expired, and then
   * stops.
   */
  private boolean isDue(ClockState now) {
    boolean ends = now.clock().millis() + measuredMillis() >= now.timers().nextMillis();
    if (ends || now.timers().unsettled() >= UNSETTLED_MAX) {
      return true;
    }
    return measuredNanos >= pace.idle().toNanos()
        && (now.order() != tickedOrder
            || now.timers().unsettled() > 0
            || now.hasDeadline()
            || measuredMillis() >= now.ageStepMillis());
  }

  private Command.Tick propose() {
    proposed = new Command.Tick(mark, measuredMillis(), first ? pace.grace().toMillis() : 0);
    return proposed;
  }

  private long measuredMillis() {
    return TimeUnit.NANOSECONDS.toMillis(measuredNanos);
  }

  /** The tick was applied in {@code slot}. */
  synchronized void counted(long slot, long order) {
    if (proposed != null) {
      measuredNanos -= TimeUnit.MILLISECONDS.toNanos(proposed.elapsedMillis());
      proposed = null;
      mark = slot;
      first = false;
      tickedOrder = order;
    }
  }

  /**
   * Consensus did not decide the tick. After an overload it is certainly not in the log and this
   * replica still leads, so the next poll proposes the measured time again.
   */
  synchronized void refused(RequestAnswer verdict) {
    if (verdict instanceof RequestAnswer.Overloaded) {
      proposed = null;
    } else {
      stop();
    }
  }

  /** Discards the measurement, because the tick may not have been applied. */
  synchronized void stop() {
    proposed = null;
    mark = NOT_MEASURING;
  }
}
