package dev.ordinal.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.format.PassphraseSeal;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.data.Succession;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRepositoryTest {
  private static final String PASSPHRASE = "café at the corner";
  private static final PassphraseSeal SEAL = PassphraseSeal.create(PASSPHRASE);

  private final UUID first = UUID.nameUUIDFromBytes(new byte[1]);
  private final Path dir;
  private final BackupPlan plan;
  @AutoClose private final BackupRepository repository;

  BackupRepositoryTest(@TempDir Path dir) {
    this.dir = dir;
    this.plan =
        new BackupPlan(
            new PortableDestination(dir.toString(), Optional.empty()),
            Duration.ofDays(1),
            BackupKey.random(),
            SEAL);
    this.repository = new BackupRepository(plan.destination());
  }

  private SavedCluster cluster(long revision) {
    KeyBundle.Keys keys = new KeyBundle.Keys("", new CertificateFolder.Authority("a", "b"), "c");
    return new SavedCluster(
        new KeyBundle(revision, first, keys, List.of("d"), Optional.empty(), Optional.of(plan)),
        "default",
        new Realm("r", "1"),
        Duration.ofDays(1),
        List.of());
  }

  @Test
  void onlyThePassphraseOpensTheNewestKeys() throws IOException {
    repository.save(first, cluster(9));
    repository.save(first, cluster(10));
    assertThat(repository.open(PASSPHRASE.replace("é", "e\u0301"))).isEqualTo(cluster(10));
    repository.prune(first, cluster(10).keys());
    assertThat(Folders.files(dir.resolve("keys")))
        .singleElement()
        .satisfies(file -> assertThat(file).content().doesNotContain(plan.key(), SEAL.publicKey()));
    assertThatThrownBy(() -> repository.open("another"))
        .hasMessageContaining("the passphrase is not");
  }

  @Test
  void neitherAHistoryThatWasLeftNorAnotherClusterSavesKeys() {
    UUID second = Succession.after(first);
    repository.save(first, cluster(1));
    repository.save(second, cluster(1));
    for (UUID other : List.of(first, UUID.nameUUIDFromBytes(new byte[2]))) {
      assertThatThrownBy(() -> repository.save(other, cluster(2)))
          .hasMessageContaining("name a new destination");
    }
    assertThat(repository.histories()).containsExactly(second, first);
  }
}
