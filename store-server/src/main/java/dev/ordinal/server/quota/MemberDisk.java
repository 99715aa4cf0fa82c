package dev.ordinal.server.quota;

/**
 * The disk of one member, in bytes.
 *
 * @param size of the file system
 * @param free available to the replica
 * @param state the files of the state
 * @param log the files of the consensus log
 * @param live the present keys and values, uncompressed
 * @param unflushed commands that are applied, but not yet in the files of the state
 */
public record MemberDisk(long size, long free, long state, long log, long live, long unflushed) {
  private static final long RESERVE_SHARE = 8;
  private static final long RESERVE_MIN = 24L << 20;
  private static final long RESERVE_MAX = 1L << 30;

  /** Stays free for the log, for flushes and for merges of tables. */
  long reserve() {
    return Math.clamp((state + log + free) / RESERVE_SHARE, RESERVE_MIN, RESERVE_MAX);
  }

  /**
   * How large writes may make the state. Room for a second copy of the live data stays free,
   * because a delete first copies its values into the past.
   */
  long writeLimit() {
    return state + free - reserve() - live;
  }

  /** How large deletes may make the state. */
  long deleteLimit() {
    return state + free - reserve() / 2;
  }

  /** Whether other files take more of the disk than the replica does. */
  boolean isShared() {
    return size - free - state - log > state + log;
  }

  /** The same disk without the files of other programs. */
  MemberDisk alone() {
    return new MemberDisk(size, size - state - log, state, log, live, unflushed);
  }

  /** Whether the disk has less free space than its reserve. */
  public boolean isShort() {
    return free < reserve();
  }
}
