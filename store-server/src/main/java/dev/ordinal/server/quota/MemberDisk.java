package dev.ordinal.server.quota;

import org.jspecify.annotations.Nullable;

/**
 * The disk of one member, in bytes.
 *
 * @param size the most that the replica could use since it started: its files and the free space
 * @param free available to the replica
 * @param state the files of the state
 * @param log the files of the consensus log
 * @param live the present keys and values, uncompressed, and what their expiry will write
 * @param unflushed commands that are applied, but not yet in the files of the state
 * @param compacting whether it rewrites its live data, which takes the space that deletes need
 */
public record MemberDisk(
    long size, long free, long state, long log, long live, long unflushed, boolean compacting) {
  private static final long RESERVE_SHARE = 8;
  private static final long RESERVE_MIN = 24L << 20;
  private static final long RESERVE_MAX = 1L << 30;

  /** Stays free for the log, for flushes and for merges of tables. */
  long reserve() {
    return Math.clamp((state + log + free) / RESERVE_SHARE, RESERVE_MIN, RESERVE_MAX);
  }

  /**
   * The largest state that writes may produce. It leaves space for a second copy of the live data,
   * because a delete first copies its values into the MVCC history.
   */
  long writeLimit() {
    return state + free - reserve() - live;
  }

  /** How large changes of pools may make the state. All live data can still be deleted then. */
  long poolChangeLimit() {
    return writeLimit() + reserve() / 4;
  }

  /** How large deletes may make the state. */
  long deleteLimit() {
    return state + free - reserve() / 2;
  }

  /** Whether other files have grown by more than the replica takes. */
  boolean isCrowdedOut() {
    return size - free - state - log > state + log;
  }

  /** The same disk without the growth of other files. */
  MemberDisk alone() {
    return new MemberDisk(size, size - state - log, state, log, live, unflushed, compacting);
  }

  /**
   * This measurement of a whole file system, with the size that the replica can count on. Other
   * files that were there at its start stay, unless they had filled the disk already.
   *
   * @param last the answer before; null at the start
   */
  public MemberDisk after(@Nullable MemberDisk last) {
    if (last == null && isShort()) {
      return this;
    }
    long most = Math.max(state + log + free, last == null ? 0 : last.size);
    return new MemberDisk(most, free, state, log, live, unflushed, compacting);
  }

  /** Whether the disk has less free space than its reserve. */
  public boolean isShort() {
    return free < reserve();
  }
}
