package dev.ordinal.node.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.restore.Verifier;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.KeyBundle;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Restores the end of a cluster's backup in a scratch folder. It uses only what a real restore has,
 * and writes nothing to the destination. Its methods throw {@link BackupException}.
 */
public final class TrialRestore {
  private final KeyBundle keys;
  private final BackupPlan plan;
  private final SavedEnd end;

  public TrialRestore(PortableDestination source, String passphrase) {
    try (BackupRepository repository = new BackupRepository(source)) {
      SavedCluster saved = repository.open(passphrase);
      this.keys = saved.keys();
      this.plan = saved.plan().at(source);
    }
    this.end = SavedEnd.of(plan);
  }

  /** Throws unless the backup has this history and these keys. */
  public void requireOf(UUID history, KeyBundle inForce) {
    if (!end.history().equals(history)) {
      throw Kind.CONFLICT.of(
          "%s restores history %s, but this server has %s; see 'ordinal node status'",
          plan.destination(), end.history(), history);
    } else if (!keys.covers(inForce)) {
      throw Kind.DAMAGED.of(
          "the passphrase opens only %s in %s, but this server uses revision %d; check the"
              + " passphrase, and see 'ordinal node status'",
          keys, plan.destination(), inForce.revision());
    }
  }

  /** {@code notes} gets sentences for the user. */
  public void run(Path scratch, Consumer<String> notes) throws InterruptedException {
    notes.accept("the passphrase opens " + keys);
    notes.accept(end.text());
    try (Destination folder = plan.folderOf(end.history()).open()) {
      Verifier verifier =
          new Verifier(
              Archive.open(folder, BackupKey.of(plan.key())),
              scratch,
              new ProgressNotes(notes),
              made -> notes.accept(ClusterRestore.restored(made.rows(), made.order())));
      List<String> problems = verifier.verifyLatest();
      if (!problems.isEmpty()) {
        throw Kind.DAMAGED.of(
            "not verified: %s; see 'ordinal node status' on a server", String.join("; ", problems));
      }
    }
    notes.accept("verified " + plan.destination());
  }
}
