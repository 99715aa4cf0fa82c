package dev.ordinal.chaos.isolation;

import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.world.Gateway;

/** The world's clock, in nanoseconds. */
record Time(Gateway gateway) {
  static final long MILLISECOND = 1_000_000;
  static final long SECOND = 1_000 * MILLISECOND;

  private static final long MOMENT = MILLISECOND / Conditions.MILLISECOND;

  static long moments(long nanos) {
    return Math.ceilDiv(nanos, MOMENT);
  }

  long now() {
    return gateway.now() * MOMENT;
  }

  void after(long nanos, Runnable then) {
    gateway.after(moments(nanos), then);
  }

  /** Whether the clients have stopped submitting. */
  boolean isOver() {
    return gateway.isCalm();
  }
}
