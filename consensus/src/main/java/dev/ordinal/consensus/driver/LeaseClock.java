package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.consensus.driver.Clocks.Moment;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the core, which knows only ticks, which ticks began less than a lease ago. Safety depends
 * on the order: the read arrives, then the clock is read, then the core records the decided slot.
 * No other leader existed at the clock reading, which is after the read began, so a later pause is
 * harmless.
 */
public final class LeaseClock {
  /** The assumed maximum drift of a member's clock. */
  private static final int DRIFT_PERCENT = 10;

  private static final long NANOS_PER_MICRO = 1_000;

  private final Clocks clocks;
  private final long leaseNanos;

  /** A ring buffer of the times taken just before the recent ticks reached the core. */
  private final Moment[] ticks;

  private long lastTick;

  private LeaseClock(Clocks clocks, Timing timing) {
    this.clocks = clocks;
    this.leaseNanos = timing.heldMicros() * NANOS_PER_MICRO * (100 - 2 * DRIFT_PERCENT) / 100;
    this.ticks = new Moment[timing.electionTicksMin()];
    Arrays.fill(ticks, clocks.now());
  }

  /**
   * Returns the lease clock for a starting core; null if leases are off. The leader's lease is
   * shorter than the followers' promise, to allow for a fast clock there and a slow one here.
   */
  public static @Nullable LeaseClock of(Clocks clocks, Timing timing) {
    return timing.heldMicros() > 0 ? new LeaseClock(clocks, timing) : null;
  }

  /**
   * Must see the events of every step before the core does. Appends a clock reading if they contain
   * a read.
   */
  public void look(List<Event> events) {
    boolean asked = false;
    for (Event event : events) {
      if (event instanceof Event.Tick) {
        lastTick++;
        ticks[slotOf(lastTick)] = clocks.now();
      }
      asked |= isQuestion(event);
    }
    if (asked) {
      events.add(new Event.LeaseLooked(firstWithinLease()));
    }
  }

  private static boolean isQuestion(Event event) {
    return event instanceof Event.ReadRequested
        || (event instanceof Event.Received(int _, Message message)
            && message instanceof Message.ReadQuestion);
  }

  /** The oldest tick within the lease; the next tick if all have expired. */
  private long firstWithinLease() {
    Moment now = clocks.now();
    long first = lastTick + 1;
    long oldest = Math.max(0, lastTick - ticks.length + 1);
    while (first > oldest && isWithinLease(ticks[slotOf(first - 1)], now)) {
      first--;
    }
    return first;
  }

  /**
   * A suspend shows as a gap between the two clocks. If they disagree, neither is trusted and the
   * lease is void.
   */
  private boolean isWithinLease(Moment tick, Moment now) {
    return tick.nanosUntil(now) < leaseNanos && tick.disagreementNanos(now) < leaseNanos / 10;
  }

  private int slotOf(long tick) {
    return (int) (tick % ticks.length);
  }
}
