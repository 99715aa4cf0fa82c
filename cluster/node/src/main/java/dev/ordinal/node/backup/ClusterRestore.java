package dev.ordinal.node.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.restore.MomentFinder;
import dev.ordinal.backup.restore.RestorePoint;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.server.backup.Restore;
import dev.ordinal.server.backup.RestorePlan;
import dev.ordinal.server.backup.RestoredStore;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.data.Succession;
import dev.ordinal.terminal.Complaint;
import dev.ordinal.terminal.MomentArgument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Makes the replica of a cluster's only server from a {@link BackupRepository}. */
public final class ClusterRestore {
  private final SavedCluster saved;
  private final BackupPlan plan;
  private final List<UUID> histories;
  private final MomentArgument moment;
  private final boolean isMomentGiven;
  private final Consumer<String> notes;

  /** Opens the keys. {@code notes} gets sentences for the user. */
  public ClusterRestore(
      PortableDestination source,
      String passphrase,
      Optional<MomentArgument> moment,
      Consumer<String> notes) {
    try (BackupRepository repository = new BackupRepository(source)) {
      this.saved = repository.open(passphrase);
      this.histories = repository.histories();
    }
    this.plan = saved.plan().at(source);
    this.moment = moment.orElseGet(MomentArgument.Latest::new);
    this.isMomentGiven = moment.isPresent();
    this.notes = notes;
  }

  public SavedCluster saved() {
    return saved;
  }

  /** Names the backup and the moment, so that a repeated command can be recognised. */
  public String source() {
    return plan.destination() + " " + moment;
  }

  /** Whether it repeats the restore with that {@link #source}. A repeat may omit the moment. */
  public boolean repeats(String earlier) {
    return isMomentGiven ? earlier.equals(source()) : earlier.startsWith(plan.destination() + " ");
  }

  public BackupPlan plan() {
    return plan;
  }

  public void noteRepeat() {
    notes.accept("this machine was restored from that backup before, and keeps its data");
  }

  /** The keys of the restored cluster, whose backup goes on where it was read. */
  public KeyBundle keys() {
    return saved.keys().withBackup(Optional.of(plan));
  }

  /**
   * Restores from the newest history that has the moment. Returns the new history, which replaces
   * all of them.
   */
  public UUID into(Path dir, Members alone) throws InterruptedException {
    List<String> misses = new ArrayList<>();
    for (UUID history : histories) {
      try (Destination folder = plan.folderOf(history).open()) {
        return load(folder, dir, alone);
      } catch (BackupException e) {
        if (e.kind() != Kind.OUT_OF_RANGE) {
          throw e;
        }
        misses.add(Complaint.words(e));
        notes.accept("skipped a history: " + misses.getLast());
      }
    }
    throw Kind.OUT_OF_RANGE.of(
        "no history in %s has that moment: %s", plan.destination(), String.join("; ", misses));
  }

  private UUID load(Destination folder, Path dir, Members alone) throws InterruptedException {
    if (!Archive.hasPieces(folder)) {
      throw Kind.OUT_OF_RANGE.of("%s is empty", folder);
    }
    Archive archive = Archive.open(folder, BackupKey.of(plan.key()));
    BackupCatalog catalog = new Inspector(archive).inspect();
    catalog.problems().forEach(problem -> notes.accept("warning: " + archive.addressOf(problem)));
    RestorePoint point = new MomentFinder(archive, catalog).find(moment, Long.MAX_VALUE);
    long above = Restore.aboveNow(catalog.lastOrder());
    UUID successor = Succession.after(histories.getFirst());
    try (Restore restore =
        new Restore(
            new RestorePlan(
                UUID.randomUUID(),
                alone,
                Map.of(Machines.FOUNDER, dir),
                null,
                point.order(),
                above))) {
      RestoredStore made =
          point.load(
              new ChainReader(archive, new ProgressNotes(notes)),
              restore,
              () -> restore.finish(successor));
      notes.accept(restored(made.rows(), point.order()));
    }
    if (saved.keys().rotation().isPresent()) {
      notes.accept(
          "the newest keys are of a rotation that was under way, or was refused; 'ordinal node"
              + " rotate' finishes it");
    }
    return successor;
  }

  static String restored(long rows, long order) {
    return "restored %,d rows as of order ID %,d".formatted(rows, order);
  }
}
