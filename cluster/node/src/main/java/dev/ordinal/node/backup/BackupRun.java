package dev.ordinal.node.backup;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.save.FollowPace;
import dev.ordinal.backup.save.FollowPolicy;
import dev.ordinal.backup.save.FollowReport;
import dev.ordinal.backup.save.FollowingBackup;
import dev.ordinal.backup.save.SourceStore;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.registry.BackupTurn;
import dev.ordinal.terminal.Complaint;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of the following backup, on a thread of its own. */
final class BackupRun implements FollowReport {
  private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration STOP_PATIENCE = Duration.ofSeconds(3);

  /** After failing for this long, it lets another server try. */
  private static final Duration FAILING_MAX = Duration.ofMinutes(2);

  /** The keys are checked once in this many segments of the journal. */
  private static final int SEGMENTS_A_CHECK = 30;

  private static final String DATA_LOST =
      "saved data is lost or damaged, and a new copy comes next; check the destination";

  private final ClientBuilder client;
  private final FollowPace pace;
  private final UUID history;
  private final SavedCluster saved;
  private final Thread thread;

  /** Completes with whether the backup ends for good. */
  private final CompletableFuture<Boolean> stop = new CompletableFuture<>();

  private volatile Optional<Instant> reached;
  private volatile Optional<String> problem;
  private volatile boolean hasKeys = true;
  private volatile long progressNanos = System.nanoTime();

  /** It reports the age and the problem of {@code last} until it has made progress itself. */
  BackupRun(
      ClientBuilder client,
      UUID history,
      SavedCluster saved,
      BackupTurn.Progress last,
      FollowPace pace) {
    this.client = client;
    this.history = history;
    this.saved = saved;
    this.pace = pace;
    this.reached = last.reached();
    this.problem = last.problem();
    this.thread = Thread.ofPlatform().daemon().name("node-backup").start(this::run);
  }

  private void run() {
    try (BackupRepository repository = new BackupRepository(saved.plan().destination());
        ScheduledExecutorService checks =
            Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("node-backup-keys").factory())) {
      SealedKeys keys = new SealedKeys(history, saved);
      repository.saveAndPrune(keys);
      long pause = pace.segment().multipliedBy(SEGMENTS_A_CHECK).toMillis();
      var _ =
          checks.scheduleWithFixedDelay(
              () -> check(repository, keys), pause, pause, TimeUnit.MILLISECONDS);
      follow(repository, saved.plan());
    } catch (RuntimeException failure) {
      retrying(Complaint.words(failure));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(BackupRepository repository, SealedKeys keys) {
    try {
      repository.saveAndPrune(keys);
      hasKeys = true;
    } catch (RuntimeException failure) {
      keysFailed(failure);
    }
  }

  private synchronized void keysFailed(RuntimeException failure) {
    hasKeys = false;
    retrying(Complaint.words(failure));
    if (failure instanceof BackupException refusal
        && refusal.kind() == BackupException.Kind.CONFLICT) {
      stop.complete(false);
    }
  }

  private void follow(BackupRepository repository, BackupPlan plan) throws InterruptedException {
    try (SourceStore store = new SourceStore(client, PATIENCE);
        Destination destination = plan.folderOf(history).open()) {
      Archive archive =
          Archive.openFor(destination, BackupKey.of(plan.key()), store.history())
              .requiring(() -> repository.requireOwn(history, plan));
      FollowingBackup backup =
          new FollowingBackup(
              store, archive, new FollowPolicy(DAY, Optional.of(plan.keep()), DAY, pace), this);
      var _ = stop.thenRun(backup::stop);
      long _ = backup.run();
      if (stop.getNow(false)) {
        backup.release();
      }
    }
  }

  SavedCluster cluster() {
    return saved;
  }

  BackupTurn.Progress report(String server, String archive) {
    return new BackupTurn.Progress(server, archive, reached, problem);
  }

  boolean hasFailed() {
    return !thread.isAlive()
        || (problem.isPresent() && System.nanoTime() - progressNanos > FAILING_MAX.toNanos());
  }

  /** Unless it ends {@code forGood}, the store keeps later changes for the next run. */
  void stop(boolean forGood) {
    stop.complete(forGood);
    Uninterruptibles.joinUninterruptibly(thread, forGood ? PATIENCE : STOP_PATIENCE);
    thread.interrupt();
  }

  @Override
  public void following(long order) {
    LOG.atInfo().addKeyValue("order", order).log("the backup follows the journal");
  }

  /** Data without its keys cannot be restored, so it is no progress. */
  @Override
  public synchronized void reached(JournalHead head) {
    if (head.equals(JournalHead.NONE)) {
      reached = Optional.empty();
      problem = Optional.of(DATA_LOST);
    } else if (hasKeys) {
      reached = Optional.of(Instant.ofEpochMilli(head.timeMillis()));
      problem = Optional.empty();
      progressNanos = System.nanoTime();
    }
  }

  @Override
  public void saved(BaseManifest base) {
    LOG.atInfo().addKeyValue("rows", base.rows()).log("the backup has a new base");
  }

  @Override
  public void pruned(Pruning pruning) {
    LOG.atDebug().log("the backup is pruned");
  }

  @Override
  public void measured(long objects, long bytes, int problems) {
    LOG.atDebug()
        .addKeyValue("bytes", bytes)
        .addKeyValue("problems", problems)
        .log("inspected the backup");
  }

  @Override
  public void warn(String message) {
    LOG.atWarn().log("the backup: {}", message);
  }

  @Override
  public void retrying(String message) {
    if (!problem.equals(Optional.of(message))) {
      problem = Optional.of(message);
      warn(message);
    }
  }

  @Override
  public void gap(String message) {
    warn(message);
  }

  @Override
  public void progress(String text) {
    progressNanos = System.nanoTime();
  }
}
