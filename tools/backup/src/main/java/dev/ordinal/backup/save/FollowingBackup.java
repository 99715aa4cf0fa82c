package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Merger;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.client.BackupCalls;
import dev.ordinal.client.OrdinalException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Archives the journal of a store until it is stopped. The caller's thread only copies changes.
 * Other threads move the hold, take bases, merge and prune, so that none of these delays a change.
 * All state is in the backup: a new process resumes where the last one ended.
 */
public final class FollowingBackup {
  /** A replica sends at least one batch a second. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(3);

  private static final Duration TRACK_INTERVAL = Duration.ofSeconds(5);
  private static final Duration BASE_CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MERGE_INTERVAL = Duration.ofMinutes(5);
  private static final Duration MEASURE_INTERVAL = Duration.ofHours(1);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

  private final SourceStore store;
  private final Archive archive;
  private final FollowPolicy policy;
  private final FollowReport report;
  private final FollowerClaim claim;
  private final SegmentWriter journal;
  private final Bases bases;
  private final CountDownLatch stopped = new CountDownLatch(1);

  private volatile @Nullable RuntimeException fatal;
  private volatile boolean isStreaming;

  /** Whether the journal's end can be restored, and the store may still have what follows it. */
  private boolean canResume;

  /** The failures since the last batch. */
  private int failures;

  /** How many replicas could not send the next changes, since the last batch. */
  private int refusals;

  /** Confined to the thread that tracks. */
  private JournalHead tracked = JournalHead.NONE;

  /** Takes the backup over from any other follower. */
  public FollowingBackup(
      SourceStore store, Archive archive, FollowPolicy policy, FollowReport report) {
    this.store = store;
    this.archive = archive;
    this.policy = policy;
    this.report = report;
    this.claim = new FollowerClaim(archive);
    BackupCatalog catalog = archive.catalog();
    catalog.problems().forEach(problem -> report.gap(archive.addressOf(problem)));
    measure(catalog);
    this.journal = new SegmentWriter(archive, endOf(catalog));
    this.bases = new Bases(store, archive, journal, policy, report);
    Optional<Chain> intact =
        catalog.chainAt(Long.MAX_VALUE).filter(chain -> isWhole(chain, catalog));
    intact.ifPresent(chain -> bases.adopt(chain, catalog));
    this.canResume = intact.isPresent() && journal.order() > 0;
  }

  private boolean isWhole(Chain chain, BackupCatalog catalog) {
    if (chain.gap().isPresent() || !catalog.has(chain.base().manifest())) {
      return false;
    }
    Optional<String> missing = BaseManifest.read(archive, chain.base()).missingIn(catalog);
    missing.ifPresent(piece -> report.gap(archive.addressOf(piece) + " is missing"));
    return missing.isEmpty();
  }

  /** After a crash, the head may be one segment behind. */
  private static JournalHead endOf(BackupCatalog catalog) {
    long order =
        catalog.segments().current().stream()
            .map(SegmentName::lastOrder)
            .max(Comparator.naturalOrder())
            .orElse(0L);
    JournalHead head = catalog.head();
    return new JournalHead(catalog.lastSegment(), Math.max(order, head.order()), head.timeMillis());
  }

  /**
   * Follows until {@link #stop}, or until a failure that needs an operator.
   *
   * @return the last order ID in the backup
   */
  public long run() throws InterruptedException {
    List<Thread> chores =
        List.of(
            every(TRACK_INTERVAL, "track", this::track),
            every(BASE_CHECK_INTERVAL, "base", this::renewBase),
            every(MERGE_INTERVAL, "merge", () -> Merger.merge(archive)),
            every(MEASURE_INTERVAL, "measure", () -> measure(archive.catalog())));
    try {
      while (!isStopped()) {
        followOrPause();
      }
    } finally {
      stop();
      chores.forEach(Thread::interrupt);
      for (Thread chore : chores) {
        chore.join();
      }
    }
    RuntimeException failure = fatal;
    if (failure != null) {
      throw failure;
    }
    if (journal.hasPending()) {
      journal.flush();
    }
    return journal.durable().order();
  }

  /** Makes {@link #run} write what it has received, and return. The store keeps the hold. */
  public void stop() {
    stopped.countDown();
  }

  private boolean isStopped() {
    return stopped.getCount() == 0;
  }

  private void followOrPause() throws InterruptedException {
    try {
      // After a failure of the destination, nothing more is received until this has succeeded.
      if (journal.hasPending()) {
        journal.flush();
      }
      archive.requireHistory(store.history());
      if (!canResume) {
        restartFromBase();
      }
      followFromHere();
    } catch (OrdinalException | BackupException e) {
      if (!Retries.mayPass(e)) {
        throw e;
      }
      report.retrying(describe(e));
      Retries.pause(++failures);
    }
  }

  /** Continues from a later base of the backup if there is one, or else from a new base. */
  private void restartFromBase() throws InterruptedException {
    Optional<BaseName> later = bases.newest().filter(base -> base.order() > journal.order());
    if (later.isEmpty()) {
      long _ = store.holdNewest(holdName(), policy.hold());
    }
    BaseName base = later.isPresent() ? later.get() : bases.take();
    journal.skipTo(base.order(), base.timeMillis());
    canResume = true;
  }

  private void followFromHere() throws InterruptedException {
    boolean isHeld = false;
    try {
      // The head exists before the first segment does. If it cannot be written, the hold runs out.
      journal.flush();
      store.hold(holdName(), journal.durable().order(), policy.hold());
      isHeld = true;
      copyChanges();
    } catch (OrdinalException e) {
      // Another replica may have what this one cannot send, for example during an upgrade.
      if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE
          || (isHeld && ++refusals < Retries.REPLICAS_MAX)) {
        throw e;
      }
      refusals = 0;
      archive.requireHistory(store.history());
      canResume = false;
      report.gap(
          "the store cannot send the changes after order ID %,d; a base comes next: %s"
              .formatted(journal.order(), e.getMessage()));
      Retries.pause(++failures);
    } finally {
      isStreaming = false;
    }
  }

  private void copyChanges() throws InterruptedException {
    try (BackupCalls.Replies batches = store.follow(archive.history(), journal.order())) {
      while (!isStopped()) {
        if (!journal.hasPending() || batches.await(journal.untilDue())) {
          receive(batches);
        }
        if (!journal.untilDue().isPositive()) {
          journal.flush();
        }
      }
    }
  }

  private void receive(BackupCalls.Replies batches) throws InterruptedException {
    long before = journal.order();
    journal.add(
        batches
            .next(isStreaming ? SILENCE_MAX : store.timeout())
            .orElseThrow(() -> BackupException.Kind.UNAVAILABLE.of("a replica ended the stream")));
    failures = 0;
    refusals = 0;
    if (!isStreaming) {
      isStreaming = true;
      report.following(before);
    }
  }

  private static String describe(RuntimeException failure) {
    return (failure instanceof OrdinalException ? "a call to the store failed: " : "")
        + failure.getMessage();
  }

  private String holdName() {
    return archive.id().toString();
  }

  /** Only progress renews the hold. So a backup that cannot write does not fill the store. */
  private void track() {
    try {
      claim.check();
    } catch (BackupException e) {
      if (!Retries.mayPass(e)) {
        end(e);
      }
      return;
    }
    JournalHead head = journal.durable();
    report.reached(head);
    if (isStreaming && !head.equals(tracked)) {
      // The stream reports it if the store cannot be reached.
      Retries.ifPossible(() -> {
        store.hold(holdName(), head.order(), policy.hold());
        store.completed(holdName(), archive.history(), head.order(), head.timeMillis());
        tracked = head;
      });
    }
  }

  private void measure(BackupCatalog catalog) {
    report.measured(catalog.names().size(), catalog.bytesOf(catalog.names()));
  }

  private void renewBase() throws InterruptedException {
    if (isStreaming) {
      bases.takeIfDue();
      bases.pruneIfDue();
    }
  }

  private void end(RuntimeException failure) {
    if (!isStopped()) {
      fatal = failure;
      stop();
    }
  }

  private interface Chore {
    void run() throws InterruptedException;
  }

  private Thread every(Duration interval, String name, Chore chore) {
    return Thread.ofPlatform().name("backup-" + name).daemon().start(() -> repeat(interval, chore));
  }

  private void repeat(Duration interval, Chore chore) {
    try {
      Duration pause = interval;
      while (!stopped.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
        pause = succeeds(chore) ? interval : interval.plus(RETRY_INTERVAL);
      }
    } catch (InterruptedException _) {
      // The backup has stopped.
    } catch (RuntimeException bug) {
      end(bug);
    }
  }

  private boolean succeeds(Chore chore) throws InterruptedException {
    try {
      chore.run();
      return true;
    } catch (OrdinalException | BackupException e) {
      if (!isStopped()) {
        report.retrying(describe(e));
      }
      return false;
    }
  }
}
