package dev.ordinal.compatibility;

import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Records a backup of {@link Past}: a base, the journal after it, and the rows at both ends. */
final class PastBackup {
  /** The folder of the backup, beside {@link Past#ROWS}. */
  static final String FOLDER = "backup";

  private PastBackup() {}

  /** Writes the archive {@code arguments[0]}. */
  public static void main(String[] arguments) throws Exception {
    Path scratch = Files.createTempDirectory("ordinal-past-backup");
    Path recorded = Files.createDirectory(scratch.resolve("recorded"));
    String backup = recorded.resolve(FOLDER).toString();
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(scratch.resolve("data"), 1);
    try (LocalCluster store = LocalCluster.start(Ordinal.launcher(), layout, true);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      Past.writeLeasedRows(client);
      Past.writeRows(client);
      Process follower =
          Ordinal.command(
                  "backup", "save", backup, "--follow", "--addresses", store.addresses().getFirst())
              .inheritIO()
              .start();
      try {
        awaitRestorable(backup, "latest", scratch);
        List<String> rows = new ArrayList<>(Past.rows(client, client.snapshot().order().value()));
        Past.configure(client);
        Past.writeRows(client);
        long last = client.snapshot().order().value();
        rows.addAll(Past.rows(client, last));
        awaitRestorable(backup, Long.toString(last), scratch);
        Files.write(recorded.resolve(Past.ROWS), rows);
      } finally {
        follower.destroy();
        follower.waitFor();
      }
    }
    Past.pack(recorded, Path.of(arguments[0]));
    System.exit(0);
  }

  private static void awaitRestorable(String backup, String moment, Path scratch) {
    String data = scratch.resolve("restored").toString();
    String[] dryRun = {"restore", backup, "--to", moment, "--data", data, "--dry-run"};
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(2))
        .until(() -> BackupMain.commandLine().execute(dryRun) == 0);
  }
}
