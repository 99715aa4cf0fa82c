package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Facts;
import java.util.Map;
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
    if (archive.head().isEmpty() && archive.segments().current().isEmpty()) {
      archive.writeHead(JournalHead.NONE);
    }
    archive.write(BackupCatalog.FOLLOWER, Facts.content(Map.of("id", id)));
  }

  /** Throws if another process has taken over, or if the backup is gone. */
  void check() {
    Facts claim =
        archive
            .findFacts(BackupCatalog.FOLLOWER)
            .orElseThrow(() ->
                Kind.DAMAGED.of(
                    "%s is missing: the backup was deleted, or its volume is not mounted",
                    archive.addressOf(BackupCatalog.FOLLOWER)));
    if (claim.get("id") != id) {
      throw Kind.REFUSED.of(
          "another process now follows into %s; run one follower for each destination", archive);
    }
  }
}
