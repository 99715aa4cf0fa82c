package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much of the log's prefix may be dropped, that is, how far its base may advance.
 * (Cutting an undecided suffix is {@link LogChange.TruncateFrom}.) It never passes the durable
 * state of the state machine (I24). It also waits for the slowest member, until the retained log
 * exceeds {@link Settings#logBytesMax}.
 */
final class LogCompaction {
  /** The log is compacted in steps of {@code logBytesMax} divided by this. */
  private static final int STEPS = 64;

  private static final long ENTRY_OVERHEAD_BYTES = 64;

  /** A point where the log can be cut, with the total size of the log before it. */
  private record CutPoint(LogPoint point, long bytes) {}

  private final long bytesMax;

  /** Ascending, a step apart, after the base. */
  private final ArrayDeque<CutPoint> cutPoints = new ArrayDeque<>();

  /** The log is compacted through this point. */
  private LogPoint base;

  /** The state machine is durable through this slot. */
  private long compactableThrough;

  /** Every member has decided the slots through this one. */
  private long heldByAll;

  /** The total size of all decided entries. */
  private long bytes;

  /** The part of {@link #bytes} at or below the base. */
  private long bytesBefore;

  /** What {@link #bytes} was at the newest cut point. */
  private long lastCutPointBytes;

  LogCompaction(Settings settings, RecoveredState recovered) {
    this.bytesMax = settings.logBytesMax();
    this.base = recovered.extent().base();
    this.bytes = recovered.extent().bytes();
    if (bytes >= bytesMax / STEPS) {
      addCutPoint(new LogPoint(recovered.decided(), recovered.decidedHash()));
    }
  }

  LogPoint base() {
    return base;
  }

  /** Slots come in order, as they are decided. */
  void onDecided(LoggedEntry logged) {
    bytes += logged.entry().plainLength() + ENTRY_OVERHEAD_BYTES;
    if (bytes - lastCutPointBytes >= bytesMax / STEPS) {
      addCutPoint(new LogPoint(logged.slot(), logged.hash()));
    }
  }

  /** The state machine is durable through {@code slot}. */
  void onCompactable(long slot) {
    compactableThrough = Math.max(compactableThrough, slot);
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
    long limit = Math.min(compactableThrough, Math.max(heldByAll, beyondBudget()));
    LogPoint before = base;
    while (!cutPoints.isEmpty() && cutPoints.getFirst().point().slot() <= limit) {
      CutPoint passed = cutPoints.removeFirst();
      base = passed.point();
      bytesBefore = passed.bytes();
    }
    return base.slot() > before.slot() ? base : null;
  }

  /** How far the log must be cut to be within its budget. */
  private long beyondBudget() {
    if (bytes - bytesBefore <= bytesMax || cutPoints.isEmpty()) {
      return base.slot();
    }
    for (CutPoint cut : cutPoints) {
      if (bytes - cut.bytes() <= bytesMax) {
        return cut.point().slot();
      }
    }
    return cutPoints.getLast().point().slot();
  }

  private void addCutPoint(LogPoint point) {
    cutPoints.addLast(new CutPoint(point, bytes));
    lastCutPointBytes = bytes;
  }
}
