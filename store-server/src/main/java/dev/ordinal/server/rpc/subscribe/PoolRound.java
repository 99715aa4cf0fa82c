package dev.ordinal.server.rpc.subscribe;

import java.util.concurrent.TimeUnit;

/** One pass of the {@link PoolFeed} over all watches. It finds out when the next is needed. */
final class PoolRound {
  private static final long REST_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** While no watch needs them, records are read this often, so that they do not pile up. */
  private static final long READ_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final long nowNanos;
  private final long pausedUntilNanos;
  private long nextNanos;
  private boolean hasRead;
  private boolean awaitsCommit;
  private int delayedUpdates;

  /** No update that has waited for its delay is sent before {@code pausedUntilNanos}. */
  PoolRound(long nowNanos, long pausedUntilNanos) {
    this.nowNanos = nowNanos;
    this.pausedUntilNanos = pausedUntilNanos;
    this.nextNanos = nowNanos + REST_NANOS_MAX;
  }

  long nowNanos() {
    return nowNanos;
  }

  /** Asks for a round at this time, or earlier. */
  void repeatAt(long nanos) {
    if (nanos - nextNanos < 0) {
      nextNanos = nanos;
    }
  }

  /** Whether an update that is due at this time may be sent now. If not, a later round will. */
  boolean admitsDelayed(long dueNanos) {
    long earliest = dueNanos - pausedUntilNanos > 0 ? dueNanos : pausedUntilNanos;
    if (earliest - nowNanos > 0) {
      repeatAt(earliest);
      return false;
    }
    return true;
  }

  void hasRead() {
    hasRead = true;
    repeatAt(nowNanos + READ_NANOS);
  }

  /** A watch waits for nothing but the next commit. */
  void awaitCommit() {
    awaitsCommit = true;
  }

  void hasSent(boolean wasOwed) {
    delayedUpdates += wasOwed ? 0 : 1;
  }

  long nextNanos() {
    return nextNanos;
  }

  /** Whether a commit must begin the next round. On a busy store the timer is cheaper. */
  boolean repeatsOnCommit() {
    return awaitsCommit || !hasRead;
  }

  /** How many updates were sent because their delay had passed. */
  int delayedUpdates() {
    return delayedUpdates;
  }
}
