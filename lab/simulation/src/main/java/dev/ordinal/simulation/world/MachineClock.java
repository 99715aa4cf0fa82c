package dev.ordinal.simulation.world;

import dev.ordinal.consensus.driver.Clocks;
import dev.ordinal.simulation.conditions.Conditions;
import java.time.Duration;

/**
 * The clocks of one machine, which run faster or slower than others. The monotonic one stands still
 * while the machine is suspended; the wall clock is set now and then.
 */
final class MachineClock {
  private static final long NANOS_PER_MOMENT = 1_000 * Conditions.TICK_MICROS / Conditions.TICK;

  private static final long MOMENTS_PER_MILLI = 1_000_000 / NANOS_PER_MOMENT;
  private static final long NEVER = -1;

  private final WorldContext context;

  /** How many moments it takes for what is 100 here. */
  private final int percent;

  /** How long it has been suspended, all times together. */
  private long suspended;

  private long suspendedSince = NEVER;
  private long setAhead;

  MachineClock(WorldContext context, int percent) {
    this.context = context;
    this.percent = percent;
  }

  Clocks clocks() {
    return new Clocks(
        () -> local(awake()) * NANOS_PER_MOMENT,
        () -> (local(context.now()) + setAhead) / MOMENTS_PER_MILLI);
  }

  private long awake() {
    return (isSuspended() ? suspendedSince : context.now()) - suspended;
  }

  private long local(long moments) {
    return moments * 100 / percent;
  }

  /** How many moments pass, at the most, while {@code duration} does here. */
  long moments(Duration duration) {
    return duration.toNanos() / NANOS_PER_MOMENT * percent / 100 + 1;
  }

  boolean isSuspended() {
    return suspendedSince != NEVER;
  }

  void suspend() {
    suspendedSince = isSuspended() ? suspendedSince : context.now();
  }

  void wakeUp() {
    suspended = context.now() - awake();
    suspendedSince = NEVER;
  }

  /** Somebody sets the wall clock, forward or back. */
  void set(long moments) {
    setAhead += moments;
  }
}
