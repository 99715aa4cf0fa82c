package dev.ordinal.client.internal.call;

import java.util.concurrent.TimeUnit;

/** The longest time that the store has lately needed for an answer. For one thread. */
public final class SlowestAnswer {
  private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(1);

  private long nanos;
  private long notedNanos;

  void note(long tookNanos, long nowNanos) {
    if (tookNanos >= nanos(nowNanos)) {
      nanos = tookNanos;
      notedNanos = nowNanos;
    }
  }

  long nanos(long nowNanos) {
    return nowNanos - notedNanos < MEMORY_NANOS ? nanos : 0;
  }
}
