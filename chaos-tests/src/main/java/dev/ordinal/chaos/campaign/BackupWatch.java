package dev.ordinal.chaos.campaign;

import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.destination.FolderDestination;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.restore.Verifier;
import dev.ordinal.backup.save.BaseSaver;
import dev.ordinal.backup.save.FollowPolicy;
import dev.ordinal.backup.save.FollowReport;
import dev.ordinal.backup.save.FollowingBackup;
import dev.ordinal.backup.save.SourceStore;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Runs a following backup through the faults of a run. It must have no gap, and its first base and
 * its journal must restore to the store's final state (I27).
 */
final class BackupWatch implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration DAY = Duration.ofDays(1);

  private final Path folder;
  private final SourceStore store;
  private final Archive archive;
  private final FollowingBackup backup;
  private final Thread thread;
  private final Queue<String> findings = new ConcurrentLinkedQueue<>();

  /** Starts the backup of the healthy store at {@code addresses}. */
  BackupWatch(List<String> addresses) throws IOException {
    store = new SourceStore(OrdinalClient.builder(addresses), TIMEOUT);
    long history = store.history();
    folder = Files.createTempDirectory("ordinal-chaos-backup-");
    archive = Archive.openFor(new FolderDestination(folder.resolve("backup")), null, history);
    FollowPolicy policy = new FollowPolicy(DAY, Optional.empty(), DAY);
    backup = new FollowingBackup(store, archive, policy, new Gaps());
    thread = Thread.ofPlatform().name("backup").daemon().start(this::follow);
  }

  private void follow() {
    try {
      long _ = backup.run();
    } catch (InterruptedException | RuntimeException e) {
      findings.add("the backup ended: " + e);
    }
  }

  /** Waits until the backup can restore {@code order}, or has ended. */
  void awaitOrder(long order) {
    await("the backup to reach order ID " + order)
        .atMost(PATIENCE)
        .until(() -> !thread.isAlive() || hasReached(order));
  }

  boolean hasReached(long order) {
    return archive.head().filter(it -> it.order() >= order).isPresent();
  }

  /** Takes a second base, restores the backup to its order ID, and reports the result. */
  void check(Findings report) throws InterruptedException {
    List<Verifier.Verified> restores = new ArrayList<>();
    try {
      long last = new BaseSaver(store, archive, _ -> {}).save(findings::add).name().order();
      awaitOrder(last);
      stop();
      findings.addAll(new Verifier(archive, folder, _ -> {}, restores::add).verifyAll());
      if (restores.stream()
          .noneMatch(it -> it.base() < last && it.order() == last && it.compared())) {
        findings.add("no journal leads to order ID %d: %s".formatted(last, restores));
      }
    } catch (BackupException e) {
      findings.add(String.valueOf(e.getMessage()));
    }
    report.restoredBackup(
        restores.stream()
            .filter(Verifier.Verified::compared)
            .mapToLong(Verifier.Verified::order)
            .max()
            .orElse(0),
        findings.stream().map(finding -> "backup: " + finding).toList());
  }

  private void stop() {
    backup.stop();
    await("the backup to stop").atMost(PATIENCE).until(() -> !thread.isAlive());
  }

  @Override
  public void close() throws IOException {
    backup.stop();
    thread.interrupt();
    stop();
    store.close();
    archive.close();
    Folders.delete(folder);
  }

  /** Notes gaps and warnings. Retries are expected under faults. */
  private final class Gaps implements FollowReport {
    @Override
    public void gap(String message) {
      findings.add(message);
    }

    @Override
    public void warn(String message) {
      findings.add(message);
    }

    @Override
    public void following(long order) {}

    @Override
    public void reached(JournalHead head) {}

    @Override
    public void saved(BaseManifest base) {}

    @Override
    public void pruned(Pruning pruning) {}

    @Override
    public void measured(long objects, long bytes, int problems) {}

    @Override
    public void retrying(String message) {}

    @Override
    public void progress(String text) {}
  }
}
