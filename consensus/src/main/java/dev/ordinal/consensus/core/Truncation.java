package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Log compaction: decides how far the log's base may advance. It never passes the durable state of
 * the state machine (I24). It also waits for the slowest member, until the retained log exceeds
 * {@link Settings#logBytesMax}.
 */
final class Truncation {
  /** The log is compacted in steps of {@code logBytesMax} divided by this. */
  private static final int STEPS = 64;

  private static final long ENTRY_OVERHEAD_BYTES = 64;

  /** A point where the log can be cut, with the total size of the log before it. */
  private record Mark(LogPoint point, long bytes) {}

  private final long bytesMax;

  /** Ascending, a step apart, after the base. */
  private final ArrayDeque<Mark> marks = new ArrayDeque<>();

  private LogPoint base;
  private long droppable;
  private long heldByAll;

  /**
   * The total size of all decided entries. {@code bytesBefore} is the part at or below the base.
   */
  private long bytes;

  private long bytesBefore;
  private long markedBytes;

  Truncation(Settings settings, Image image) {
    this.bytesMax = settings.logBytesMax();
    this.base = image.extent().base();
    this.bytes = image.extent().bytes();
    if (bytes >= bytesMax / STEPS) {
      mark(new LogPoint(image.decided(), image.decidedHash()));
    }
  }

  /** The log is compacted through this point. */
  LogPoint base() {
    return base;
  }

  /** Slots come in order, as they are decided. */
  void onDecided(LoggedEntry logged) {
    bytes += logged.entry().payload().length() + ENTRY_OVERHEAD_BYTES;
    if (bytes - markedBytes >= bytesMax / STEPS) {
      mark(new LogPoint(logged.slot(), logged.hash()));
    }
  }

  /** The state machine is durable through {@code slot}. */
  void onDroppable(long slot) {
    droppable = Math.max(droppable, slot);
  }

  /** The leader reports that every member has decided the slots through {@code slot}. */
  void onHeldByAll(long slot) {
    heldByAll = slot;
  }

  long heldByAll() {
    return heldByAll;
  }

  /** Advances the base and returns it; null if it cannot advance. */
  @Nullable LogPoint raise() {
    long limit = Math.min(droppable, Math.max(heldByAll, beyondBudget()));
    LogPoint before = base;
    while (!marks.isEmpty() && marks.getFirst().point().slot() <= limit) {
      Mark passed = marks.removeFirst();
      base = passed.point();
      bytesBefore = passed.bytes();
    }
    return base.slot() > before.slot() ? base : null;
  }

  /** How far the log must be cut to be within its budget. */
  private long beyondBudget() {
    if (bytes - bytesBefore <= bytesMax || marks.isEmpty()) {
      return base.slot();
    }
    for (Mark mark : marks) {
      if (bytes - mark.bytes() <= bytesMax) {
        return mark.point().slot();
      }
    }
    return marks.getLast().point().slot();
  }

  private void mark(LogPoint point) {
    marks.addLast(new Mark(point, bytes));
    markedBytes = bytes;
  }
}
