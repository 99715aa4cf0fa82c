package dev.ordinal.server.quota;

/**
 * Decides when a full store runs a RocksDB compaction. Without writes none would start, and deleted
 * values would stay on the disk. A compaction rewrites all live data, so it waits until old
 * versions were garbage-collected too. For one thread, which calls it at each poll.
 */
public final class CompactionPlan {
  /** A compaction is announced this many polls ahead, so that the leader delays deletes. */
  private static final int NOTICE_POLLS = 3;

  private long lastCollected = -1;
  private long compactedOrder = -1;
  private int pollsLeft;

  /** The next action of the replica. */
  public enum Step {
    NOTHING,
    /** Files with old versions are deleted only after a flush. */
    FLUSH,
    COMPACT
  }

  /**
   * Takes the result of one poll.
   *
   * @param order the last order ID
   * @param collected the order ID through which old versions are garbage-collected
   */
  public Step next(boolean isFull, long order, long collected) {
    boolean hasDropped = lastCollected >= 0 && collected > lastCollected;
    lastCollected = collected;
    if (pollsLeft > 0 && --pollsLeft == 0) {
      return Step.COMPACT;
    }
    if (!isFull || !hasDropped || pollsLeft > 0) {
      return Step.NOTHING;
    }
    if (order != compactedOrder) {
      compactedOrder = order;
      pollsLeft = NOTICE_POLLS;
    }
    return Step.FLUSH;
  }

  /** Whether a compaction is about to start. */
  public boolean isAnnounced() {
    return pollsLeft > 0;
  }
}
