package dev.ordinal.client.internal.commit;

import java.time.Duration;

/** Measures how long a replica has answered with nothing but overload refusals. */
final class OverloadTimer {
  private boolean overload;
  private long sinceNanos;

  void answered(boolean overloaded, long nowNanos) {
    if (overloaded && !overload) {
      sinceNanos = nowNanos;
    }
    overload = overloaded;
  }

  /** Resets the timer: the refused transactions have ended or were sent elsewhere. */
  void forget() {
    overload = false;
  }

  boolean lasts(Duration span, long nowNanos) {
    return overload && nowNanos - sinceNanos >= span.toNanos();
  }
}
