package dev.ordinal.client.internal.commit;

import java.time.Duration;

/**
 * The time that a transaction must have left to be worth sending. A client that submits more than
 * the store can commit would otherwise send each transaction just before its deadline, and learn no
 * outcome at all. There is no margin while the store is silent, as in a failover.
 */
final class SendMargin {
  /** The reserve for pauses grows with the time of an answer, and so with the load. */
  private static final int RESERVE_FACTOR = 8;

  private static final long RESERVE_NANOS_MIN = Duration.ofMillis(20).toNanos();

  /** More than the leader's own reserve, so that the leader rarely has to refuse. */
  private static final long RESERVE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private static final long VALID_NANOS = Duration.ofSeconds(3).toNanos();

  private final long nanosMax;
  private long nanos;
  private long notedNanos;

  SendMargin(Duration timeout) {
    this.nanosMax = timeout.toNanos() / 2;
  }

  /** The store has decided {@code commit}, or refused it as overloaded. */
  void answered(PendingCommit commit, long nowNanos) {
    long took = nowNanos - commit.sentNanos();
    nanos =
        Math.min(
            took
                + took / 2
                + Math.min(RESERVE_FACTOR * took + RESERVE_NANOS_MIN, RESERVE_NANOS_MAX),
            nanosMax);
    notedNanos = nowNanos;
  }

  /** The path has ended, and the next one may be quick. */
  void forget() {
    nanos = 0;
  }

  /** A transaction that may have happened is sent again in any case, to learn its outcome. */
  boolean isTooLate(PendingCommit commit, long nowNanos) {
    return commit.nanosLeft(nowNanos) < nanos
        && nowNanos - notedNanos < VALID_NANOS
        && !commit.mayHaveHappened();
  }
}
