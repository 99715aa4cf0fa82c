package dev.ordinal.server.rpc.subscribe;

import java.util.concurrent.TimeUnit;

/** One pass of the {@link PoolFeed} over all watches. It finds out when the next is needed. */
final class PoolRound {
  /** While no watch needs them, records are read this often, so that they do not pile up. */
  private static final long READ_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final long nowNanos;
  private final long pausedUntilNanos;
  private final long readAllAtNanos;
  private long nextNanos;
  private boolean readsSoon;
  private boolean awaitsCommit;
  private int delayedUpdates;

  /**
   * @param pausedUntilNanos no update that has waited for its delay is sent before this time
   * @param readAllAtNanos the time of the last round that {@linkplain #readsAll read all tables}
   */
  PoolRound(long nowNanos, long pausedUntilNanos, long readAllAtNanos) {
    this.readAllAtNanos = readAllAtNanos;
    this.nowNanos = nowNanos;
    this.pausedUntilNanos = pausedUntilNanos;
    this.nextNanos = nowNanos + FeedThread.REST_MAX.toNanos();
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

  /** Whether even the tables that no watch waits for read their records in this round. */
  boolean readsAll() {
    return nowNanos - readAllAtNanos >= READ_NANOS;
  }

  /** A table has left its records to the next round that reads all. */
  void hasSkipped() {
    readsSoon = true;
    repeatAt(readAllAtNanos + READ_NANOS);
  }

  void hasRead() {
    readsSoon = true;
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
    return awaitsCommit || !readsSoon;
  }

  /** How many updates were sent because their delay had passed. */
  int delayedUpdates() {
    return delayedUpdates;
  }
}
