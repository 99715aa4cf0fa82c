package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Rule R11: the next step in installing a snapshot that is complete, verified and durable. The
 * caller asks again after each step, before the replica starts. Installation resumes after a crash
 * at any point, and log and state never belong to different snapshots.
 */
public sealed interface Installation {
  /** The log is already past the snapshot, which can be deleted. */
  record Needless() implements Installation {}

  /** Step 1: atomically moves the log's base to the snapshot. Ballots never decrease. */
  record LogFirst(List<LogChange> changes) implements Installation {
    public LogFirst {
      changes = List.copyOf(changes);
    }
  }

  /** Step 2: the log already continues from the snapshot, so the snapshot replaces the state. */
  record StateNext() implements Installation {}

  /**
   * Returns the next step.
   *
   * @param recovered what the log holds now
   * @param applied the state machine's applied slot; 0 if there is no usable state
   * @param snapshot the last slot in the snapshot, with the hash of the log through it
   * @param range the configuration in force after the snapshot
   */
  static Installation of(
      RecoveredState recovered, long applied, LogPoint snapshot, ConfigurationRange range) {
    if (recovered.decided() >= snapshot.slot()) {
      long base = recovered.extent().base().slot();
      return applied < base && base <= snapshot.slot() ? new StateNext() : new Needless();
    }
    List<LogChange> changes = new ArrayList<>();
    long length = recovered.decided() + recovered.tail().size();
    if (length >= snapshot.slot() && !holds(recovered, snapshot)) {
      changes.add(new LogChange.TruncateFrom(recovered.decided() + 1));
    }
    changes.add(new LogChange.RaiseBase(snapshot));
    if (range.isAfter(recovered.range())) {
      changes.add(new LogChange.SetRange(range));
      changes.add(atLeast(range.firstBallot(), recovered));
    }
    return new LogFirst(changes);
  }

  /** Raises both ballots to {@code first}, as deciding the stop-sign would have done. */
  private static LogChange atLeast(Ballot first, RecoveredState recovered) {
    Ballot promised = recovered.promised().compareTo(first) >= 0 ? recovered.promised() : first;
    Ballot accepted = recovered.accepted().compareTo(first) >= 0 ? recovered.accepted() : first;
    return new LogChange.SetBallots(promised, accepted);
  }

  /** Whether the tail matches the snapshot. Only then are the entries after the snapshot kept. */
  private static boolean holds(RecoveredState recovered, LogPoint snapshot) {
    long index = snapshot.slot() - recovered.decided() - 1;
    LoggedEntry logged = recovered.tail().get(Math.toIntExact(index));
    return logged.hash().equals(snapshot.hash());
  }
}
