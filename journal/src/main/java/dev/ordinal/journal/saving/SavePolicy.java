package dev.ordinal.journal.saving;

import dev.ordinal.journal.settings.ReplayRules;
import java.time.Duration;

/**
 * The write-back policy of the state. Applying a slot changes only the heap, and three steps take
 * the changes to disk. The consensus log already has the changes, so a commit waits for these steps
 * only under {@linkplain #needsBackpressure backpressure}.
 *
 * <ul>
 *   <li>A <em>save</em> writes records, sessions, leases and the head to RocksDB's memtables.
 *   <li>A <em>checkpoint</em> is a save that also writes the dirty keys back to the memtables.
 *       Unlike a database's usual checkpoint, it is not durable. It is rarer than a save, so that
 *       many writes of one key cost few rows.
 *   <li>A <em>flush</em> writes the memtables to synced files. Only this step is durable, and only
 *       then may the consensus log be compacted.
 * </ul>
 *
 * <p>The timer saves only a buffer that has grown large: a save makes nothing durable, and takes a
 * processor from the next commit. Age causes a flush, which saves first.
 *
 * @param checkpointBytes the heap of the dirty keys at which a checkpoint is due. The other limits
 *     on the write buffer are multiples of it
 */
public record SavePolicy(long checkpointBytes) {
  /** The interval of {@link Trigger#TIMER}, and of the check {@link #isFlushDue}. */
  public static final Duration PERIOD = Duration.ofMillis(500);

  /**
   * Bounds the recovery time. A restart replays the unflushed slots, which takes as long as the
   * first time. That can be long even for few bytes, if their keys are read from disk.
   */
  public static final Duration REPLAY_MAX = Duration.ofSeconds(4);

  private static final long SAVE_COMMAND_BYTES = 2L << 20;

  /** Scans must skip every tombstone among the dirty keys, which slows down queues. */
  private static final int TOMBSTONES_MAX = 2_000;

  /** The reason why the store considers a write. */
  public enum Trigger {
    /** The timer fired, and there is no history to drop. */
    TIMER,
    /** See {@link #isSaveDue}. */
    COMMAND_BYTES,
    /** See {@link #needsBackpressure}. */
    BACKPRESSURE,
    /** History is about to be dropped. The saved head must have the floor that allows it. */
    GARBAGE_COLLECTION,
    /** All sessions or all leases are about to be read from the database. */
    LISTING,
    /** A flush follows. */
    FLUSH,
    /** A snapshot, a compaction or a shutdown needs everything in the database. */
    DRAIN
  }

  /** What the store writes. */
  public enum Action {
    NOTHING,
    SAVE,
    CHECKPOINT
  }

  /**
   * The changes that the database lacks.
   *
   * @param slots applied since the last save
   * @param deltaBytes the heap of their records, sessions and leases
   */
  public record Unsaved(long slots, long deltaBytes, Dirty dirty) {}

  /**
   * The changes since the last checkpoint.
   *
   * @param orders the number of committed transactions
   * @param keyBytes the heap of the dirty keys
   * @param tombstones the number of deletions among them, as far as scans have met them
   * @param generationFull whether the current generation should end, which takes a checkpoint
   * @param flushedSinceCheckpoint whether no checkpoint has run since the previous flush, or since
   *     the store was opened
   */
  public record Dirty(
      long orders,
      long keyBytes,
      long tombstones,
      boolean generationFull,
      boolean flushedSinceCheckpoint) {}

  /**
   * The changes since the last flush began.
   *
   * @param changes applied slots and garbage collections. A collection counts because its files are
   *     deleted only after a flush
   * @param commandBytes the size of the applied commands
   * @param applyNanos the time that applying them took
   * @param ageNanos the age of the oldest change
   * @param levelRaised whether the feature level rose. That is flushed at once, so that an older
   *     version of Ordinal refuses the directory
   */
  public record Unflushed(
      long changes, long commandBytes, long applyNanos, long ageNanos, boolean levelRaised) {}

  /** Chooses what to write now. */
  public Action next(Trigger trigger, Unsaved unsaved) {
    Dirty dirty = unsaved.dirty();
    boolean checkpoint =
        switch (trigger) {
          case TIMER, COMMAND_BYTES, BACKPRESSURE, GARBAGE_COLLECTION -> isCheckpointDue(dirty);
          // Checkpoint unless one has run since the previous flush. That bounds the records from
          // which recovery must rebuild the dirty keys.
          case FLUSH -> dirty.flushedSinceCheckpoint() || isCheckpointDue(dirty);
          case DRAIN -> true;
          case LISTING -> false;
        };
    if (checkpoint && (dirty.orders() > 0 || dirty.generationFull())) {
      return Action.CHECKPOINT;
    }
    boolean save = trigger != Trigger.TIMER || unsaved.deltaBytes() >= checkpointBytes / 4;
    return save && unsaved.slots() > 0 ? Action.SAVE : Action.NOTHING;
  }

  private boolean isCheckpointDue(Dirty dirty) {
    return dirty.keyBytes() >= checkpointBytes
        || dirty.tombstones() >= TOMBSTONES_MAX
        || dirty.generationFull();
  }

  /**
   * Whether the apply thread must wait for a write before the next slot. The limit allows for one
   * checkpoint in progress, a second one that is full, and as much again of records.
   */
  public boolean needsBackpressure(long writeBufferBytes) {
    return writeBufferBytes > 3 * checkpointBytes;
  }

  /**
   * Whether a checkpoint of {@code keyBytes} of dirty keys packs its superseded versions into
   * pages. A small one does not: it would save little, and cost every read of the past another
   * seek.
   */
  public boolean writesPages(ReplayRules rules, long keyBytes) {
    return !rules.lacksPages() && keyBytes >= checkpointBytes / 8;
  }

  /**
   * Whether to start a save in the background, after this many bytes of commands since the last.
   */
  public static boolean isSaveDue(long commandBytes) {
    return commandBytes >= SAVE_COMMAND_BYTES;
  }

  /** Whether to flush now, given the limits on command bytes and on age. */
  public static boolean isFlushDue(Unflushed unflushed, long bytesMax, Duration ageMax) {
    boolean overLimit =
        unflushed.commandBytes() >= bytesMax
            || unflushed.applyNanos() >= REPLAY_MAX.toNanos()
            || unflushed.ageNanos() >= ageMax.toNanos();
    return unflushed.levelRaised() || (unflushed.changes() > 0 && overLimit);
  }
}
