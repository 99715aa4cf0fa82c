package dev.ordinal.server.quota;

/**
 * Decides when a full store runs a RocksDB compaction. Without writes none would start, and deleted
 * values would stay on the disk. For one thread, which calls it at each poll.
 *
 * <p>While the store is full, a compaction follows every change of its contents, and no two run for
 * the same contents. A new plan knows of no earlier compaction, so a restart cannot lose one.
 */
public final class CompactionPlan {
  /** A compaction is announced this many polls ahead, so that the leader delays deletes. */
  static final int NOTICE_POLLS = 3;

  /**
   * Deletes alone free little, and have to wait during a compaction. So they cause one only after a
   * pause of this many polls, plus {@link #PAUSE_FACTOR} times the length of the last one.
   */
  static final int PAUSE_POLLS = 150;

  static final int PAUSE_FACTOR = 10;

  private static final int FLUSH_POLLS = 25;

  /** The contents when the last compaction began. */
  private Contents compacted = new Contents(-1, -1);

  private int noticeLeft;
  private long pauseLeft;
  private long idlePolls;

  /**
   * What a replica has to keep.
   *
   * @param order the last order ID
   * @param collected the order ID through which old versions are garbage-collected
   */
  public record Contents(long order, long collected) {}

  /** The next action of the replica. */
  public enum Step {
    NOTHING,
    /** A flush deletes the files of old versions, and resumes work that had no space. */
    FLUSH,
    COMPACT
  }

  /**
   * Takes the result of one poll.
   *
   * @param isCompacting whether the last compaction is still waiting or running
   */
  public Step next(boolean isFull, Contents contents, boolean isCompacting) {
    if (!isFull && !isAnnounced()) {
      pauseLeft = 0;
      return Step.NOTHING;
    }
    if (isCompacting) {
      pauseLeft += PAUSE_FACTOR;
      return Step.NOTHING;
    }
    if (isAnnounced()) {
      return --noticeLeft > 0 ? Step.NOTHING : begin(contents);
    }
    pauseLeft = Math.max(0, pauseLeft - 1);
    if (contents.collected() != compacted.collected()
        || (contents.order() != compacted.order() && pauseLeft == 0)) {
      noticeLeft = NOTICE_POLLS;
      return Step.FLUSH;
    }
    return ++idlePolls % FLUSH_POLLS == 0 ? Step.FLUSH : Step.NOTHING;
  }

  private Step begin(Contents contents) {
    compacted = contents;
    pauseLeft = PAUSE_POLLS;
    return Step.COMPACT;
  }

  /** Whether a compaction is about to start. */
  public boolean isAnnounced() {
    return noticeLeft > 0;
  }
}
