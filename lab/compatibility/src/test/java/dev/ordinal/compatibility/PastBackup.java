package dev.ordinal.compatibility;

import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import java.io.IOException;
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
    Path data = Files.createTempDirectory("ordinal-past-store");
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(data, 1);
    try (LocalCluster store = LocalCluster.start(Ordinal.launcher(), layout, true);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      Past.writeLeasedRows(client);
      Past.writeRows(client);
      Runnable load =
          () -> {
            Past.configure(client);
            Past.writeRows(client);
          };
      follow(Ordinal.command("backup"), client, load, Path.of(arguments[0]));
    }
    System.exit(0);
  }

  /** Lets the backup {@code program} take a base and follow {@code load}, and packs the result. */
  static void follow(ProcessBuilder program, OrdinalClient client, Runnable load, Path archive)
      throws IOException, InterruptedException {
    Path scratch = Files.createTempDirectory("ordinal-past-backup");
    Path recorded = Files.createDirectory(scratch.resolve("recorded"));
    String backup = recorded.resolve(FOLDER).toString();
    List<String> command = new ArrayList<>(program.command());
    command.addAll(
        List.of("save", backup, "--follow", "--addresses", client.addresses().getFirst()));
    Process follower = program.command(command).inheritIO().start();
    try {
      awaitRestorable(backup, "latest", scratch);
      List<String> rows = new ArrayList<>(Past.currentRows(client));
      load.run();
      rows.addAll(Past.currentRows(client));
      awaitRestorable(backup, Long.toString(Past.orderOf(rows.getLast())), scratch);
      Files.write(recorded.resolve(Past.ROWS), rows);
    } finally {
      follower.destroy();
      follower.waitFor();
    }
    Past.pack(recorded, archive);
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
