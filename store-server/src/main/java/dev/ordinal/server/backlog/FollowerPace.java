package dev.ordinal.server.backlog;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when bulk work waits for the followers to apply it. Otherwise a follower that is a little
 * slower than the leader would fall behind until it counts as stalled.
 *
 * <p>The leader always waits for a quorum. It waits for any other follower at most a quarter of the
 * time, and not at all once that follower is far behind. So a faulty one costs little.
 */
final class FollowerPace {
  private static final long LAG_NANOS = Duration.ofMillis(500).toNanos();
  private static final long HOPELESS_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long CREDIT_NANOS_MAX = Duration.ofMillis(250).toNanos();
  private static final int CREDIT_DIVISOR = 4;

  /** Oldest first. Only the first can be older than {@link #HOPELESS_NANOS}. */
  private final Deque<Mark> marks = new ArrayDeque<>();

  private long creditNanos = CREDIT_NANOS_MAX;
  private boolean waitsForQuorum;
  private boolean waitsForOthers;

  /** The leader had applied {@code slot} at {@code nanos}. */
  private record Mark(long slot, long nanos) {}

  boolean waits() {
    return waitsForQuorum || waitsForOthers;
  }

  /** A wait helps the followers, and so counts, only while the leader {@code isIdle}. */
  void update(Backlog.Progress progress, boolean isIdle, long nowNanos) {
    long elapsed = marks.isEmpty() ? 0 : nowNanos - marks.getLast().nanos;
    long spent = isIdle && waitsForOthers && !waitsForQuorum ? elapsed : 0;
    long credit = creditNanos + elapsed / CREDIT_DIVISOR - spent;
    creditNanos = Math.clamp(credit, -CREDIT_NANOS_MAX, CREDIT_NANOS_MAX);
    marks.addLast(new Mark(progress.own(), nowNanos));
    long due = appliedBy(nowNanos - LAG_NANOS);
    long overdue = appliedBy(nowNanos - HOPELESS_NANOS);
    Mark oldest = marks.removeFirst();
    while (!marks.isEmpty() && nowNanos - marks.getFirst().nanos >= HOPELESS_NANOS) {
      oldest = marks.removeFirst();
    }
    marks.addFirst(oldest);
    long inStep = progress.followers().stream().filter(slot -> slot >= due).count();
    waitsForQuorum = 1 + inStep < progress.quorum();
    waitsForOthers =
        creditNanos > 0
            && progress.followers().stream().anyMatch(slot -> slot >= overdue && slot < due);
  }

  private long appliedBy(long nanos) {
    long slot = 0;
    for (Mark mark : marks) {
      slot = nanos - mark.nanos >= 0 ? mark.slot : slot;
    }
    return slot;
  }
}
