package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.proto.backup.v1.BackupEnd;
import java.time.Instant;
import java.util.Optional;

/**
 * The last moment that a backup can restore.
 *
 * @param slot the last slot of the store's log that it reflects
 * @param time until when it has every commit
 */
public record RestorableEnd(long order, long slot, Instant time) {
  /** Empty if the backup has no base yet. Throws, as a restore does, if it has lost all. */
  public static Optional<RestorableEnd> of(Archive archive) {
    BackupCatalog catalog = new Inspector(archive).inspect();
    if (catalog.chains().isEmpty() && !catalog.losses().isEmpty()) {
      throw Kind.DAMAGED.of(
          "%s, so that backup has no intact base; a running backup saves a new one",
          archive.addressOf(catalog.losses().getFirst()));
    }
    ChainReader reader = new ChainReader(archive, _ -> {});
    return catalog
        .chainAt(Long.MAX_VALUE)
        .map(chain -> {
          BackupEnd base = BackupEnds.of(reader.headerOf(chain.base()));
          BackupEnd end = BackupEnds.through(base, chain.segments(), reader);
          return new RestorableEnd(
              end.getOrder(), end.getSlot(), Instant.ofEpochMilli(catalog.endOf(chain)));
        });
  }
}
