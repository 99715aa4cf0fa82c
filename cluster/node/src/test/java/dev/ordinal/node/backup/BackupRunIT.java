package dev.ordinal.node.backup;

import static dev.ordinal.node.backup.SampleBackup.HISTORY;
import static dev.ordinal.node.backup.SampleBackup.PASSPHRASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.save.FollowPace;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.registry.BackupTurn;
import dev.ordinal.server.data.Succession;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("backup")
class BackupRunIT {
  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  private final Path dir;
  private final SampleBackup backup;
  private final BackupRun run;
  private final List<String> notes = new ArrayList<>();

  BackupRunIT(@TempDir Path dir) throws IOException {
    this.dir = dir;
    this.backup = new SampleBackup(dir.resolve("mount"));
    mount("volume");
    backup.begin();
    this.run =
        new BackupRun(
            OrdinalClient.builder(STORE.addresses()),
            HISTORY,
            backup.cluster(1),
            new BackupTurn.Progress("s", "a", Optional.empty(), Optional.empty()),
            new FollowPace(Duration.ofMillis(10)));
    awaitHealthy();
  }

  @AfterEach
  void stop() {
    run.stop(true);
    await().until(run::hasFailed);
  }

  private void mount(String volume) throws IOException {
    Path link =
        Files.createSymbolicLink(dir.resolve("link"), Files.createDirectories(dir.resolve(volume)));
    Files.move(link, backup.dir(), StandardCopyOption.ATOMIC_MOVE);
  }

  private static void commit() {
    var _ = STORE.client().commit(Transaction.blind().put(Key.of("k"), Value.of("v")).build());
  }

  private void awaitHealthy() {
    commit();
    Instant now = Instant.now();
    await()
        .until(
            () -> run.report("s", "a"),
            report ->
                report.problem().isEmpty() && report.reached().filter(now::isBefore).isPresent());
  }

  private void awaitProblem(String text) {
    await().until(() -> run.report("s", "a").problem().orElse(""), why -> why.contains(text));
  }

  @Test
  void lostAndDamagedKeysAreWrittenAgain() throws Exception {
    Folders.delete(backup.dir().resolve("histories/" + HISTORY));
    Files.delete(backup.dir().resolve(HISTORY + "/" + Archive.IDENTITY));
    Files.delete(backup.firstKeys());
    await().until(() -> Files.exists(backup.firstKeys()));
    Files.write(backup.firstKeys(), new byte[1]);
    await().until(() -> Files.size(backup.firstKeys()) > 1);

    new TrialRestore(backup.destination(), PASSPHRASE).run(dir, notes::add);
    assertThat(notes).endsWith("verified " + backup.dir());
  }

  @Test
  void aBackupWhoseKeysCannotBeWrittenFailsUntilTheyCan() throws IOException {
    await()
        .ignoreExceptions()
        .until(() -> {
          Files.deleteIfExists(backup.firstKeys());
          return Files.exists(Files.createDirectory(backup.firstKeys()));
        });
    awaitProblem("cannot write " + backup.firstKeys());
    BackupTurn.Progress failing = run.report("s", "a");
    commit();
    long order = STORE.client().snapshot().order().value();
    try (Archive data =
        Archive.open(backup.plan().folderOf(HISTORY).open(), BackupKey.of(backup.key()))) {
      await().until(() -> data.receipt() >= order);
    }
    assertThat(run.report("s", "a").reached()).isEqualTo(failing.reached());

    Files.delete(backup.firstKeys());
    awaitHealthy();
  }

  @Test
  void lostDataIsSavedAgain() throws Exception {
    Files.move(backup.dir().resolve(HISTORY.toString()), dir.resolve("lost"));
    awaitHealthy();
    stop();

    new TrialRestore(backup.destination(), PASSPHRASE).run(dir, notes::add);
    assertThat(notes).endsWith("verified " + backup.dir());
  }

  @Test
  void aBackupThatCannotRestoreItsEndFails() {
    stop();
    run.reached(JournalHead.NONE);
    assertThat(run.report("s", "a").reached()).isEmpty();
    assertThat(run.report("s", "a").problem().orElseThrow()).contains("lost or damaged");
  }

  @Test
  void itWaitsForItsVolume() throws IOException {
    mount("nothing");
    awaitProblem(backup.dir().toString());
    assertThat(backup.firstKeys()).doesNotExist();
    mount("volume");
    awaitHealthy();
  }

  @Test
  void itEndsWhenARestoredClusterTakesTheDestination() {
    try (BackupRepository repository = new BackupRepository(backup.destination())) {
      repository.save(backup.sealed(Succession.after(HISTORY), 2));
    }
    awaitProblem("has replaced this");
    await().until(run::hasFailed);
  }

  @Test
  void aTrialRestoreFindsOutdatedKeysAnotherHistoryAndLostData() throws IOException {
    stop();
    TrialRestore trial = new TrialRestore(backup.destination(), PASSPHRASE);
    KeyBundle keys = backup.cluster(1).keys();
    KeyBundle rotated = keys.adding(keys.settled(), Optional.of("new")).advanced();
    trial.requireOf(HISTORY, keys);
    assertThatThrownBy(() -> trial.requireOf(HISTORY, rotated))
        .hasMessageContaining("opens only revision 1");
    assertThatThrownBy(() -> trial.requireOf(Succession.after(HISTORY), keys))
        .hasMessageContaining("restores history");
    Files.delete(backup.dir().resolve(HISTORY + "/head"));
    assertThatThrownBy(() -> trial.run(dir, notes::add)).hasMessageContaining("head is missing");
  }

  @Test
  void aTrialRestoreSkipsOnlyAHistoryThatHasLostNothing() {
    stop();
    UUID next = Succession.after(HISTORY);
    try (BackupRepository repository = new BackupRepository(backup.destination());
        Archive data =
            Archive.openFor(backup.plan().folderOf(next).open(), BackupKey.of(backup.key()), 2)) {
      repository.save(backup.sealed(next, 2));
      assertThat(SavedEnd.of(backup.plan()).history()).isEqualTo(HISTORY);

      data.writeHead(new JournalHead(1, 2, 3));
      assertThatThrownBy(() -> new TrialRestore(backup.destination(), PASSPHRASE))
          .hasMessageContainingAll(next.toString(), "no intact base");
    }
  }

  @Test
  void aRecoveryNeedsForceOnlyIfTheBackupIsNewer() throws InterruptedException {
    LogEnd before = endOfStore();
    awaitHealthy();
    stop();
    EndComparison careful = new EndComparison(false, notes::add);

    careful.beforeRecovery(endOfStore(), backup.plan());
    assertThat(String.join("\n", notes))
        .contains("the backup ends at", "this server ends at")
        .doesNotContain("warning");
    assertThatThrownBy(() -> careful.beforeRecovery(before, backup.plan()))
        .hasMessageContainingAll("the backup is newer", "--force");
    new EndComparison(true, notes::add).beforeRecovery(before, backup.plan());
    assertThat(notes.getLast()).startsWith("warning: the backup is newer");
  }

  private static LogEnd endOfStore() {
    return new LogEnd(
        HISTORY, STORE.client().admin().status(STORE.addresses().getFirst()).log().length());
  }
}
