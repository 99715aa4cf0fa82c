package dev.ordinal.server.health;

import java.util.ArrayDeque;
import java.util.Deque;

/** The slots that wait between two stages, such as decided and applied, and since when. */
final class SlotAges {
  /** Beyond this, new slots count as old as the last mark. */
  private static final int MARKS_MAX = 4_096;

  /** Ascending by slot and by time. */
  private final Deque<Mark> marks = new ArrayDeque<>();

  /** The slots after the previous mark and through this one have waited since {@code nanos}. */
  private record Mark(long slot, long nanos) {}

  /**
   * Notes that the slots after {@code left} and through {@code entered} wait now. {@code entered}
   * goes back if a new leader replaces the tail of the log.
   */
  void update(long left, long entered, long nowNanos) {
    long sinceNanos = nowNanos;
    while (!marks.isEmpty() && (marks.getLast().slot >= entered || marks.size() >= MARKS_MAX)) {
      sinceNanos = marks.removeLast().nanos;
    }
    marks.addLast(new Mark(entered, sinceNanos));
    while (!marks.isEmpty() && marks.getFirst().slot <= left) {
      marks.removeFirst();
    }
  }

  /** How long the oldest slot has waited; 0 if none waits. */
  long oldestNanos(long nowNanos) {
    return marks.isEmpty() ? 0 : nowNanos - marks.getFirst().nanos;
  }
}
