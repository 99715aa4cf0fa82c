package dev.ordinal.server.rpc.backup;

import dev.ordinal.journal.backup.BackupPosition;
import dev.ordinal.journal.backup.Continuity;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.proto.backup.v1.BackupEnd;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import java.util.function.LongFunction;

/** Refuses the calls of a backup that this store does not continue. */
final class ContinuityCheck {
  private ContinuityCheck() {}

  /** Returns whether there is a proof. It must follow a linearizable read, and may block. */
  static boolean require(BackupEnd end, DataFolder folder) {
    return switch (compare(position(end), folder)) {
      case Continuity.Proved() -> true;
      case Continuity.Unproved() -> false;
      case Continuity.Broken(String reason) ->
          throw Errors.of(
              ErrorReason.BACKUP_NOT_CONTINUED,
              ("the store does not continue this backup: %s. It was formatted again or rolled"
                      + " back; restore the backup, or name a new destination")
                  .formatted(reason));
    };
  }

  private static Continuity compare(BackupPosition position, DataFolder folder) {
    LongFunction<JournalRecord> records =
        order -> folder.state().recordsAfter(order - 1, 1).getFirst();
    try {
      return position.in(folder.journal().head(), records);
    } catch (NotRetained _) {
      // The floor has moved meanwhile.
      return position.in(folder.journal().head(), records);
    }
  }

  private static BackupPosition position(BackupEnd end) {
    byte[] digest = end.getJournalDigest().toByteArray();
    try {
      return new BackupPosition(
          end.getOrder(),
          digest.length == 0 ? null : Digest.wrap(digest),
          end.getTimeMillis(),
          end.getSlot(),
          end.getReachedOrder(),
          end.getRecordedOrder());
    } catch (IllegalArgumentException e) {
      throw Errors.malformed("the end of the backup is invalid: " + e.getMessage());
    }
  }
}
