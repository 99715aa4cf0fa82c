package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;

/**
 * Notable events of a replica. The driver turns them into logs and metrics. The simulator counts
 * them and fails a sweep in which one kind never occurred, which shows that rare paths are tested.
 */
public sealed interface Observation {
  /** This replica starts phase 1 in {@code ballot}, after a pre-vote or a leadership transfer. */
  record Campaigned(Ballot ballot) implements Observation {}

  /** This replica leads, in {@code ballot}; phase 1 is over. */
  record Elected(Ballot ballot) implements Observation {}

  /** This replica no longer leads {@code ballot}. */
  record SteppedDown(Ballot ballot, Reason reason) implements Observation {}

  /** The leader is now {@code node}; 0 if none is known. */
  record LeaderChanged(int node) implements Observation {}

  /** Undecided entries from {@code slot} on were replaced by the leader's or by decided ones. */
  record TailReplaced(long slot) implements Observation {}

  /** {@code now} is in force; {@code votes}: this replica has a vote in it. */
  record ConfigurationChanged(Configuration now, boolean votes) implements Observation {}

  /** This leader has started a leadership transfer to {@code target}. */
  record HandingOver(int target) implements Observation {}

  /** The leader resends its undecided entries to {@code member}, which lost messages. */
  record Resynced(int member) implements Observation {}

  /** {@code member} lags beyond the leader's memory, so it catches up from the log on disk. */
  record FellBehind(int member, long decided) implements Observation {}

  /** The log was compacted through {@code slot}. */
  record Compacted(long slot) implements Observation {}

  /** This replica needs a snapshot, because a peer has compacted entries that it lacks. */
  record OutOfLog(int from, long base) implements Observation {}

  /** Why a leader stepped down. */
  enum Reason {
    /** Someone promised, leads or campaigns in a higher ballot. */
    HIGHER_BALLOT,
    /** No quorum echoed its heartbeats in time. */
    NO_QUORUM,
    /** One of its writes took much longer than those of the other voters. */
    DISK_STALLED,
    /** Its oldest unapplied entry stayed undecided, or unapplied, for too long. */
    NO_PROGRESS,
    /** Its undecided entries conflict with entries that others decided. */
    LOG_DIFFERS,
    /** Its configuration is over. */
    RECONFIGURED
  }
}
