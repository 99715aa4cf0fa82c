package dev.ordinal.placer.fit;

/**
 * Counts the tasks that end in one pool. The pool has <em>turned over</em> when as many have ended
 * as it ran, so a reservation there would probably have become free.
 */
final class Turnover {
  private long beganAt;
  private long left;
  private long lastBeganAt = Long.MIN_VALUE;

  Turnover(long allocations, long now) {
    this.beganAt = now;
    this.left = allocations;
  }

  /** Returns whether the pool has just turned over. {@code running}: those that are left. */
  boolean count(long ended, long running, long now) {
    left -= ended;
    if (left > 0) {
      return false;
    }
    lastBeganAt = beganAt;
    beganAt = now;
    left = running;
    return true;
  }

  boolean hasHappenedSince(long time) {
    return lastBeganAt >= time;
  }
}
