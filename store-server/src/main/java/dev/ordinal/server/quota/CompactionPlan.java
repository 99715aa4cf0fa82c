package dev.ordinal.server.quota;

/**
 * Decides when a full store compacts. No write would cause that, so deleted values would stay on
 * the disk. A compaction rewrites all live data, so it waits until the past was dropped too. For
 * one thread, which calls it at each look.
 */
public final class CompactionPlan {
  /**
   * The leader hears of a compaction for so many looks before it starts, and holds deletes back.
   */
  private static final int NOTICE_LOOKS = 3;

  private long lastCollected = -1;
  private long compactedOrder = -1;
  private int looksLeft;

  /** What the replica does now. */
  public enum Step {
    NOTHING,
    /** Files of the past go only after a flush. */
    FLUSH,
    COMPACT
  }

  /**
   * Takes the result of one look.
   *
   * @param order the last order ID
   * @param collected the order ID through which the past is removed
   */
  public Step next(boolean isFull, long order, long collected) {
    boolean hasDropped = lastCollected >= 0 && collected > lastCollected;
    lastCollected = collected;
    if (looksLeft > 0 && --looksLeft == 0) {
      return Step.COMPACT;
    }
    if (!isFull || !hasDropped || looksLeft > 0) {
      return Step.NOTHING;
    }
    if (order != compactedOrder) {
      compactedOrder = order;
      looksLeft = NOTICE_LOOKS;
    }
    return Step.FLUSH;
  }

  /** Whether a compaction is about to start. */
  public boolean isAnnounced() {
    return looksLeft > 0;
  }
}
