package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Facts;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Names the one process that follows into a backup. The newest process wins, so a restart after a
 * crash never waits. Two followers do no harm until the older one notices: both write the same
 * changes, and a reader skips what it has seen.
 */
final class FollowerClaim {
  private final Archive archive;
  private final long id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);

  FollowerClaim(Archive archive) {
    this.archive = archive;
  }

  void take() {
    if (archive.head().isEmpty()) {
      archive.writeHead(archive.listing().journalEnd());
    }
    archive.write(BackupCatalog.FOLLOWER, Facts.content(Map.of("id", id)));
  }

  /** False if the claim is missing or damaged. Throws if another process has taken over. */
  boolean isHeld() {
    Optional<Facts> claim = archive.findFacts(BackupCatalog.FOLLOWER);
    if (claim.isEmpty()) {
      archive.requireInPlace();
    } else if (claim.get().get("id") != id) {
      throw Kind.CONFLICT.of(
          "another process now follows into %s; run one follower for each destination", archive);
    }
    return claim.isPresent();
  }
}
