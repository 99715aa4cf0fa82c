package dev.ordinal.node.backup;

import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.format.PassphraseSeal;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.BundleFiles;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What {@code backup set} asks for. It reads the destination, and writes nothing.
 *
 * @param keep empty: as before
 * @param passphrase empty: that of the backup in force
 */
public record BackupRequest(
    PortableDestination destination, Optional<Duration> keep, Optional<String> passphrase) {
  /** Makes the plan for the server with these keys. A first backup keeps {@code usualKeep}. */
  public BackupPlan plan(BundleFiles keys, UUID history, Duration usualKeep) {
    Optional<BackupPlan> inForce = keys.read().backup();
    PassphraseSeal seal =
        passphrase
            .map(PassphraseSeal::create)
            .or(() -> inForce.map(BackupPlan::seal))
            .orElseThrow(this::noPassphrase);
    try (BackupRepository repository = new BackupRepository(destination)) {
      Optional<BackupPlan> continued =
          inForce
              .filter(plan -> goesOn(plan, repository, history))
              .or(() -> stored(repository, history));
      // A destination keeps the key of its data, even if it has lost the sealed copy.
      String key =
          continued
              .map(BackupPlan::key)
              .or(() ->
                  keys.lastBackupKey()
                      .filter(last -> repository.opensWith(history, last).orElse(false)))
              .orElseGet(BackupKey::random);
      // The longer time prunes nothing that either plan has kept.
      Duration formerKeep =
          Stream.concat(inForce.stream(), continued.stream())
              .map(BackupPlan::keep)
              .max(Comparator.naturalOrder())
              .orElse(usualKeep);
      return new BackupPlan(destination, keep.orElse(formerKeep), key, seal);
    }
  }

  private boolean goesOn(BackupPlan inForce, BackupRepository repository, UUID history) {
    try {
      return inForce.destination().address().equals(destination.address())
          && repository.opensWith(history, inForce.key()).orElse(true);
    } catch (BackupException e) {
      if (e.kind() != Kind.REFUSED) {
        throw e;
      }
      // A network volume may admit only the node's user. The servers check before they write.
      return true;
    }
  }

  private Optional<BackupPlan> stored(BackupRepository repository, UUID history) {
    repository.requireLineage(history);
    return repository.hasKeys()
        ? Optional.of(repository.open(passphrase.orElseThrow(this::noPassphrase)).plan())
        : Optional.empty();
  }

  private BackupException noPassphrase() {
    return Kind.INVALID.of("give the passphrase for %s with --passphrase-file FILE", destination);
  }

  @Override
  public String toString() {
    return "a request for a backup in " + destination;
  }
}
