package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;
import java.util.List;

/**
 * The consensus state that a replica reads from its log at the start. It is not a snapshot of the
 * state machine.
 *
 * @param writeGroup the last durable write group; 0 on a fresh disk
 * @param promised no lower ballot may be promised or accepted
 * @param accepted the ballot in which the tail was accepted
 * @param range the current configuration; it began at or before {@code decided}
 * @param extent the base and the size of the log
 * @param decided everything through this slot is decided: the slot recorded on disk, or the applied
 *     slot if that is higher. The state machine is replayed to here before the first {@link
 *     Action.Apply}
 * @param decidedHash the hash of the log through {@code decided}
 * @param tail the entries after {@code decided}, without gaps
 */
public record RecoveredState(
    long writeGroup,
    Ballot promised,
    Ballot accepted,
    ConfigurationRange range,
    Extent extent,
    long decided,
    EntryHash decidedHash,
    List<LoggedEntry> tail) {
  public RecoveredState {
    if (extent.base().slot() > decided) {
      throw new IllegalArgumentException("base " + extent.base() + " above decided " + decided);
    }
    tail = LoggedEntry.copyOfRun(decided + 1, tail);
    if (accepted.compareTo(promised) > 0) {
      throw new IllegalArgumentException("accepted " + accepted + " above promised " + promised);
    }
    if (range.since() > decided) {
      throw new IllegalArgumentException(
          "the configuration starts after slot %d, beyond the decided slot %d"
              .formatted(range.since(), decided));
    }
  }

  /**
   * The base and the size of a log.
   *
   * @param base the log is compacted through this point
   * @param bytes the approximate size of the entries on disk
   */
  public record Extent(LogPoint base, long bytes) {
    /** The extent of a new log. */
    public static final Extent NONE = new Extent(LogPoint.START, 0);
  }

  /** The state of a disk that was freshly formatted for {@code first}. */
  public static RecoveredState empty(Configuration first) {
    return new RecoveredState(
        0,
        Ballot.NONE,
        Ballot.NONE,
        ConfigurationRange.first(first),
        Extent.NONE,
        0,
        EntryHash.START,
        List.of());
  }
}
