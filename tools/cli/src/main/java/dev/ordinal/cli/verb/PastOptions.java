package dev.ordinal.cli.verb;

import dev.ordinal.cli.undo.BackupReader;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Snapshot;
import dev.ordinal.terminal.MomentArgument;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a verb reads a past moment: in the store, or in a backup. A picocli mixin. */
final class PastOptions {
  @Option(
      names = "--from",
      paramLabel = "DEST",
      description = "Read the moment from this backup: a folder, or s3://BUCKET/PATH.")
  private @Nullable String backup;

  @Mixin private BackupReader reader = BackupReader.load();

  boolean isBackup() {
    return backup != null;
  }

  PastRows open(MomentArgument moment, OrdinalClient client, Store store) {
    if (backup != null) {
      return reader.open(backup, moment, store::say);
    }
    if (reader.hasOptions()) {
      throw store.usage("--key-file and the --s3 options need a backup; name it with --from");
    }
    try {
      return PastRows.retained(client, Moments.find(moment, client));
    } catch (OrdinalException failure) {
      if (failure.retained().filter(kept -> !kept.floor().equals(OrderId.NONE)).isPresent()) {
        store.say("--from reads a moment that is no longer retained from a backup");
      }
      throw failure;
    }
  }

  /** Whether {@code rows} belong to the history of {@code present}. If not, it says so. */
  static boolean isSameHistory(PastRows rows, Snapshot present, Store store) {
    if (rows.history().equals(present.history())) {
      return true;
    }
    store.say(
        ("the backup has the history %s, and the store %s: it is of another store, or from"
                + " before a restore")
            .formatted(rows.history(), present.history()));
    return false;
  }
}
