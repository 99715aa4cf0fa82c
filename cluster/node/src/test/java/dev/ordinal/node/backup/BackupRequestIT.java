package dev.ordinal.node.backup;

import static dev.ordinal.node.backup.SampleBackup.HISTORY;
import static dev.ordinal.node.backup.SampleBackup.KEEP;
import static dev.ordinal.node.backup.SampleBackup.PASSPHRASE;
import static dev.ordinal.node.backup.SampleBackup.SEAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.BundleFiles;
import dev.ordinal.node.folder.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRequestIT {
  private static final Duration WEEK = Duration.ofDays(7);

  private final SampleBackup backup;
  private final SampleBackup empty;
  private final BundleFiles server;

  BackupRequestIT(@TempDir Path dir) {
    this.backup = new SampleBackup(dir.resolve("backup"));
    this.empty = new SampleBackup(dir.resolve("empty"));
    this.server = new NodeFolder(dir.resolve("node")).bundle();
    backup.beginWithData();
    server.install(backup.cluster(1).keys());
  }

  private BackupPlan set(SampleBackup target, Optional<String> passphrase) {
    return new BackupRequest(target.destination(), Optional.empty(), passphrase)
        .plan(server, HISTORY, WEEK);
  }

  @Test
  void aRepeatChangesOnlyWhatItNames() {
    assertThat(set(backup, Optional.empty())).isEqualTo(backup.plan());
    assertThat(
            new BackupRequest(backup.destination(), Optional.of(WEEK), Optional.empty())
                .plan(server, HISTORY, WEEK))
        .isEqualTo(new BackupPlan(backup.destination(), WEEK, backup.key(), SEAL));
  }

  @Test
  void aNewDestinationGetsANewKey() {
    BackupPlan moved = set(empty, Optional.empty());
    assertThat(moved.key()).isNotEqualTo(backup.key());
    assertThat(moved.keep()).isEqualTo(KEEP);
  }

  @Test
  void aVolumeThatWasMountedLateKeepsItsKeyAndItsPast() {
    server.install(
        server
            .read()
            .withBackup(
                Optional.of(new BackupPlan(backup.destination(), WEEK, BackupKey.random(), SEAL))));
    assertThatThrownBy(() -> set(backup, Optional.empty()))
        .hasMessageContaining("--passphrase-file");
    BackupPlan plan = set(backup, Optional.of(PASSPHRASE));
    assertThat(plan.key()).isEqualTo(backup.key());
    assertThat(plan.keep()).isEqualTo(KEEP);
  }

  @Test
  void aBackupThatLostItsKeysWhileItWasOffGoesOn() throws IOException {
    server.install(server.read().withBackup(Optional.empty()));
    Files.delete(backup.firstKeys());
    assertThat(set(backup, Optional.of(PASSPHRASE)).key()).isEqualTo(backup.key());
  }
}
