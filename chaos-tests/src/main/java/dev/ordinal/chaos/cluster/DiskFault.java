package dev.ordinal.chaos.cluster;

/** A failure when a replica writes to its disk. */
public enum DiskFault {
  /** Each write takes 300 ms longer, until the disk is repaired. */
  SLOW,
  /** No write returns, until the disk is repaired. */
  HUNG,
  /** The disk is full, and nothing is written, until it is repaired. */
  FULL,
  /** One write fails and leaves nothing on the disk. */
  FAILED_WRITE,
  /** The sync of one write fails, though all its data is on the disk. */
  FAILED_SYNC,
  /** The process dies once, just before a write. */
  DEATH_BEFORE,
  /** The process dies once, at some moment in the first milliseconds of a write. */
  DEATH_DURING,
  /** The process dies once, after a write has reached the disk and before any answer. */
  DEATH_AFTER;

  boolean lasts() {
    return this == SLOW || this == HUNG || this == FULL;
  }
}
