package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.ReadKey;
import dev.ordinal.journal.transaction.ReadRange;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Detects conflicts: checks that a transaction's read set is unchanged. A conflict is final,
 * because a key's last write, the last order ID and the horizon only rise.
 */
final class ReadCheck {
  private final Modifications modifications;

  ReadCheck(Modifications modifications) {
    this.modifications = modifications;
  }

  /** Returns null if all reads are between the horizon and the last order ID of this history. */
  @Nullable Outcome outside(Transaction transaction, long history) {
    Snapshot snapshot = transaction.snapshot();
    if (snapshot == null) {
      return null;
    }
    long newest = snapshot.order();
    long oldest = snapshot.order();
    for (Group group : transaction.groups()) {
      for (ReadKey read : group.readKeys()) {
        newest = Math.max(newest, read.at());
        oldest = Math.min(oldest, read.at());
      }
      for (ReadRange read : group.readRanges()) {
        newest = Math.max(newest, read.at());
        oldest = Math.min(oldest, read.at());
      }
    }
    if (snapshot.history() != history || newest > modifications.lastOrder()) {
      return new Outcome.OutOfRange(modifications.lastOrder(), history);
    }
    if (oldest < modifications.horizon()) {
      return new Outcome.TooOld(modifications.horizon(), modifications.lastOrder());
    }
    return null;
  }

  /** Mode JOURNAL: nothing at all may have committed since the snapshot. */
  boolean hasJournalMoved(Transaction transaction) {
    Snapshot snapshot = transaction.snapshot();
    return transaction.mode() == Mode.JOURNAL
        && snapshot != null
        && snapshot.order() != modifications.lastOrder();
  }

  /** Checks the keys and ranges that a group declares as read. */
  @Nullable Refusal changedRead(Group group) {
    for (ReadKey read : group.readKeys()) {
      Refusal refusal = changed(read.key(), read.at());
      if (refusal != null) {
        return refusal;
      }
    }
    for (ReadRange read : group.readRanges()) {
      Refusal refusal = changed(read.range(), read.at());
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  /**
   * Checks for write-write conflicts. A written key or range counts as read at the snapshot, unless
   * the write is blind or the group declares its own read of exactly that key or range.
   */
  @Nullable Refusal changedWrite(
      @Nullable Snapshot snapshot, GroupReads reads, Alternative alternative) {
    if (snapshot == null) {
      return null;
    }
    for (Operation operation : alternative.operations()) {
      Refusal refusal = changedWrite(operation, snapshot.order(), reads);
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  private @Nullable Refusal changedWrite(Operation operation, long at, GroupReads reads) {
    return switch (operation) {
      case Operation.Put(Key key, var value, boolean blind, var tenure, _) ->
          changedKey(key, at, blind, reads);
      case Operation.Delete(Key key, boolean blind) -> changedKey(key, at, blind, reads);
      case Operation.CreateCounter(Key key, long initial, var bounds, boolean blind) ->
          changedKey(key, at, blind, reads);
      case Operation.SetBounds(Key key, var bounds, boolean blind) ->
          changedKey(key, at, blind, reads);
      case Operation.CreatePool(Key key, _, boolean blind) -> changedKey(key, at, blind, reads);
      case Operation.ChangePool(Key key, _, _, boolean blind) -> changedKey(key, at, blind, reads);
      case Operation.DeleteRange(KeyRange range, boolean blind) ->
          blind || reads.contain(range) ? null : changed(range, at);
      case Operation.UpdateValue(Key key, _, boolean blind) -> changedKey(key, at, blind, reads);
      case Operation.Extend(Key key, _, boolean blind) -> changedKey(key, at, blind, reads);
      case Operation.Reallocate(Key key, _, _, boolean blind) -> changedKey(key, at, blind, reads);
      case Operation.Add _,
          Operation.Claim _,
          Operation.SetCapacity _,
          Operation.LabelPool _,
          Operation.DeleteHolders _ ->
          null;
    };
  }

  private @Nullable Refusal changedKey(Key key, long at, boolean blind, GroupReads reads) {
    return blind || reads.contain(key) ? null : changed(key, at);
  }

  private @Nullable Refusal changed(Key key, long at) {
    Modification last = modifications.lastOf(key);
    if (last == null || last.order() <= at) {
      return null;
    }
    return last.deleted()
        ? new Refusal.Deleted(key, last.order(), last.session())
        : new Refusal.Written(key, last.order(), last.session());
  }

  private @Nullable Refusal changed(KeyRange range, long at) {
    Modification last = modifications.lastIn(range, at);
    return last == null ? null : new Refusal.Phantom(range, last.order(), last.session());
  }
}
