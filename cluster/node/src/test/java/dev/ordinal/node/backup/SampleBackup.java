package dev.ordinal.node.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.format.PassphraseSeal;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.server.certificate.CertificateFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The backup of a made-up cluster in a folder. */
record SampleBackup(Path dir, String key) {
  static final String PASSPHRASE = "café at the corner";
  static final PassphraseSeal SEAL = PassphraseSeal.create(PASSPHRASE);
  static final UUID HISTORY = UUID.nameUUIDFromBytes(new byte[1]);
  static final Duration KEEP = Duration.ofDays(90);

  SampleBackup(Path dir) {
    this(dir, BackupKey.random());
  }

  PortableDestination destination() {
    return new PortableDestination(dir.toString(), Optional.empty());
  }

  BackupPlan plan() {
    return new BackupPlan(destination(), KEEP, key, SEAL);
  }

  SavedCluster cluster(long revision) {
    KeyBundle.Keys keys = new KeyBundle.Keys("", new CertificateFolder.Authority("a", "b"), "c");
    return new SavedCluster(
        new KeyBundle(revision, HISTORY, keys, List.of("d"), Optional.empty(), Optional.of(plan())),
        "default",
        new Realm("r", "1"),
        Duration.ofDays(1),
        List.of());
  }

  SealedKeys sealed(UUID history, long revision) {
    return new SealedKeys(history, cluster(revision));
  }

  /** Leaves what {@code backup set} writes before the first copy. */
  void begin() {
    try (BackupRepository repository = new BackupRepository(destination())) {
      repository.begin(sealed(HISTORY, 1));
    }
  }

  void beginWithData() {
    begin();
    Archive.openFor(plan().folderOf(HISTORY).open(), BackupKey.of(key), 1).close();
  }

  Path firstKeys() {
    return dir.resolve("keys/" + HISTORY + ".1");
  }

  /** All files, with their sizes and times. */
  List<Destination.StoredObject> files() {
    try (Destination folder = destination().open()) {
      return folder.list("");
    }
  }
}
