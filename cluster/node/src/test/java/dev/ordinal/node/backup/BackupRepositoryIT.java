package dev.ordinal.node.backup;

import static dev.ordinal.node.backup.SampleBackup.HISTORY;
import static dev.ordinal.node.backup.SampleBackup.PASSPHRASE;
import static dev.ordinal.node.backup.SampleBackup.SEAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.server.data.Succession;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRepositoryIT {
  private final SampleBackup backup;
  @AutoClose private final BackupRepository repository;

  BackupRepositoryIT(@TempDir Path dir) {
    this.backup = new SampleBackup(dir.resolve("backup"));
    this.repository = new BackupRepository(backup.destination());
  }

  @Test
  void onlyThePassphraseOpensTheNewestKeys() throws IOException {
    repository.begin(backup.sealed(HISTORY, 9));
    repository.save(backup.sealed(HISTORY, 10));
    assertThat(repository.open(PASSPHRASE.replace("é", "e\u0301"))).isEqualTo(backup.cluster(10));
    repository.saveAndPrune(backup.sealed(HISTORY, 10));
    assertThat(Folders.files(backup.dir().resolve("keys")))
        .singleElement()
        .satisfies(
            file -> assertThat(file).content().doesNotContain(backup.key(), SEAL.publicKey()));
    assertThatThrownBy(() -> repository.open("another"))
        .hasMessageContaining("the passphrase is not");
  }

  @Test
  void neitherAHistoryThatWasLeftNorAnotherClusterSavesKeys() throws IOException {
    UUID second = Succession.after(HISTORY);
    backup.beginWithData();
    repository.save(backup.sealed(second, 1));
    Folders.delete(backup.dir().resolve("histories"));
    for (UUID other : List.of(HISTORY, UUID.nameUUIDFromBytes(new byte[2]))) {
      assertRefused(backup.sealed(other, 2), "another cluster");
    }
    assertThat(repository.histories()).containsExactly(second, HISTORY);
  }

  @Test
  void aBackupWithAnotherKeyStaysAsItIsAlsoAfterARecovery() {
    backup.beginWithData();
    for (UUID history : List.of(HISTORY, Succession.after(HISTORY))) {
      assertRefused(new SampleBackup(backup.dir()).sealed(history, 2), "another key");
    }
  }

  @Test
  void savingKeysBeginsNoBackup() {
    assertThatThrownBy(() -> repository.save(backup.sealed(HISTORY, 1)))
        .hasMessageContaining("mount it");
    assertThat(backup.dir()).doesNotExist();
  }

  @Test
  void theBackupOfAStoreIsNoDestination() {
    Archive.openFor(backup.destination().open(), null, 1).close();
    assertThatThrownBy(backup::begin).hasMessageContaining("the backup of a store");
  }

  @Test
  void keysThatDoNotOpenTheDataAreSkipped() throws IOException {
    backup.beginWithData();
    Files.write(
        backup.firstKeys().resolveSibling(HISTORY + ".2"),
        new SampleBackup(backup.dir()).sealed(HISTORY, 2).content());
    assertThat(repository.open(PASSPHRASE)).isEqualTo(backup.cluster(1));
  }

  private void assertRefused(SealedKeys keys, String why) {
    var before = backup.files();
    assertThatThrownBy(() -> repository.begin(keys)).hasMessageContaining(why);
    assertThatThrownBy(() -> repository.saveAndPrune(keys)).hasMessageContaining(why);
    assertThat(backup.files()).isEqualTo(before);
  }
}
