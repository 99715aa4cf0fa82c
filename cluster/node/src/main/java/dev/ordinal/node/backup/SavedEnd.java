package dev.ordinal.node.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.save.RestorableEnd;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.terminal.MomentArgument;
import java.util.Optional;
import java.util.UUID;

/** The last moment that a cluster's backup can restore. */
public record SavedEnd(UUID history, RestorableEnd moment) {
  /** Reads the history that a restore would use. Throws {@link BackupException} if it cannot. */
  public static SavedEnd of(BackupPlan plan) {
    try (BackupRepository repository = new BackupRepository(plan.destination())) {
      repository.requireKeys();
      return repository.histories().stream()
          .flatMap(history -> of(plan, history).stream())
          .findFirst()
          .orElseThrow(() ->
              Kind.DAMAGED.of(
                  "%s has no intact copy of the store; see 'ordinal node status' on a server",
                  plan.destination()));
    }
  }

  private static Optional<SavedEnd> of(BackupPlan plan, UUID history) {
    BackupKey key = BackupKey.of(plan.key());
    try (Destination folder = plan.folderOf(history).open()) {
      return Archive.hasPieces(folder)
          ? RestorableEnd.of(Archive.open(folder, key)).map(end -> new SavedEnd(history, end))
          : Optional.empty();
    }
  }

  public LogEnd log() {
    return new LogEnd(history, moment.slot());
  }

  /** One line for the user. */
  public String text() {
    return "the backup ends at %s: order ID %,d, at %s"
        .formatted(log(), moment.order(), MomentArgument.text(moment.time()));
  }
}
