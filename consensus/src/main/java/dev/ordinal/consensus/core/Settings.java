package dev.ordinal.consensus.core;

/**
 * The timeouts and limits of the core. All members of a group should use the same.
 *
 * @param timing in ticks
 * @param commandBytesMax the commands of one proposal, together; more is refused
 * @param batch the limit for one entry; a larger proposal gets an entry of its own
 * @param queue the limit for commands queued at the leader; its count also limits waiting reads
 * @param window the limit for undecided entries; it bounds the size of tails, promises and Syncs
 * @param recentBytesMax decided entries kept in memory while a member may lack them, so that
 *     slightly late members need no disk
 * @param pipeline the limit for entries in flight to one member
 * @param unappliedBytesMax backpressure: with this many decided bytes unapplied, the replica
 *     accepts no more entries
 * @param logBytesMax how much log is retained for the slowest member, beyond what this replica
 *     needs itself; a member that lags further gets a snapshot
 */
public record Settings(
    Timing timing,
    int commandBytesMax,
    Quota batch,
    Quota queue,
    Quota window,
    long recentBytesMax,
    Quota pipeline,
    long unappliedBytesMax,
    long logBytesMax) {
  /** The limit for writes in flight: one on the disk and one queued. */
  public static final int GROUPS_MAX = 2;

  public static final Settings DEFAULT =
      new Settings(
          Timing.DEFAULT,
          (4 << 20) + (64 << 10),
          new Quota(128, 1 << 20),
          new Quota(20_000, 16 << 20),
          new Quota(32, 16 << 20),
          8 << 20,
          new Quota(64, 8 << 20),
          16 << 20,
          1L << 30);

  public Settings {
    if (commandBytesMax < 1 || commandBytesMax > window.bytesMax() / 2) {
      throw new IllegalArgumentException(
          "commandBytesMax must be 1 to half the window's bytes %d, was %d"
              .formatted(window.bytesMax() / 2, commandBytesMax));
    }
    if (batch.bytesMax() > window.bytesMax() / 2) {
      throw new IllegalArgumentException(
          "a batch of %d bytes must fit twice into the window of %d bytes"
              .formatted(batch.bytesMax(), window.bytesMax()));
    }
    if (recentBytesMax < 1 || unappliedBytesMax < 1) {
      throw new IllegalArgumentException(
          "recentBytesMax and unappliedBytesMax must be positive, were %d and %d"
              .formatted(recentBytesMax, unappliedBytesMax));
    }
    if (logBytesMax < 1) {
      throw new IllegalArgumentException("logBytesMax must be positive, was " + logBytesMax);
    }
  }

  public Settings withTiming(Timing changed) {
    return new Settings(
        changed,
        commandBytesMax,
        batch,
        queue,
        window,
        recentBytesMax,
        pipeline,
        unappliedBytesMax,
        logBytesMax);
  }

  public Settings withLogBytesMax(long changed) {
    return new Settings(
        timing,
        commandBytesMax,
        batch,
        queue,
        window,
        recentBytesMax,
        pipeline,
        unappliedBytesMax,
        changed);
  }
}
