package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.admin.BackupCalls;
import dev.ordinal.proto.backup.v1.BackupEnd;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Archives the journal of a store until it is stopped. The caller's thread only copies changes.
 * Other threads move the hold and do the upkeep, so that neither delays a change.
 *
 * <p>All state is in the backup. After any failure the follower begins as a new process does: it
 * lists the backup, has the store prove that it continues it, and resumes or takes a base.
 */
public final class FollowingBackup {
  /** A replica sends at least one batch a second, unless that batch is large. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(3);

  private final SourceStore store;
  private final Archive archive;
  private final FollowPolicy policy;
  private final FollowReport report;
  private final FollowerClaim claim;
  private final ArchiveUpkeep upkeep;

  private volatile SegmentWriter journal;
  private volatile @Nullable RuntimeException fatal;
  private volatile boolean isStopped;
  private volatile boolean isStreaming;

  /** Set when a chore has found a loss. It ends the stream, and the reports to the store. */
  private volatile boolean isInDoubt;

  /** The store cannot send the changes after a lower order ID. */
  private long resumeOrderMin;

  /** The failures since the last batch. */
  private int failures;

  /** How many replicas could not send the next changes, since the last batch. */
  private int refusals;

  /** The order ID whose loss has been reported, since the last batch; 0 if none. */
  private long withdrawnOrder;

  private boolean isUnproved;

  /** What the store was last told. Guarded by this. */
  private JournalHead tracked = JournalHead.NONE;

  /** Writes nothing yet, and throws unless the store continues the backup. */
  public FollowingBackup(
      SourceStore store, Archive archive, FollowPolicy policy, FollowReport report) {
    this.store = store;
    this.archive = archive;
    this.policy = policy;
    this.report = report;
    this.claim = new FollowerClaim(archive);
    this.upkeep =
        new ArchiveUpkeep(archive, new BaseSaver(store, archive, report::progress), policy, report);
    BackupCatalog catalog = upkeep.inspect();
    this.journal =
        new SegmentWriter(archive, catalog.journalEnd(), continuedEnd(catalog), policy.pace());
  }

  /**
   * Takes the backup over from any other follower. Then it follows until {@link #stop}, until the
   * store refuses, or until another process takes over.
   *
   * @return the last order ID in the backup
   */
  public long run() throws InterruptedException {
    takeOver();
    FollowPace pace = policy.pace();
    try (FollowChores chores = new FollowChores(pace.retry(), this::choreFailed)) {
      chores.every(pace::report, "track", this::track);
      chores.every(upkeep::inspectionInterval, "inspect", this::inspect);
      chores.every(pace::segment, "base", this::renewBase);
      // A full destination stops the stream and the bases, and must be pruned all the same.
      chores.every(pace::report, "prune", upkeep::pruneIfDue);
      chores.every(pace::merge, "merge", upkeep::merge);
      while (!isStopped) {
        followOrPause();
      }
    }
    RuntimeException failure = fatal;
    if (failure != null) {
      throw failure;
    }
    writeLeftover();
    return journal.durable().order();
  }

  /** Makes {@link #run} write what it has received, and return. The store keeps the hold. */
  public void stop() {
    isStopped = true;
  }

  /** Lets the store drop what it keeps for this backup, because no run will follow. */
  public void release() {
    store.release(holdName());
  }

  private void takeOver() throws InterruptedException {
    try {
      claim.take();
    } catch (BackupException _) {
      // The destination may be full.
      upkeep.pruneIfDue();
      claim.take();
    }
  }

  private void followOrPause() throws InterruptedException {
    try {
      // After a failure of the destination, nothing more is received until this has succeeded.
      writeLeftover();
      // This comes before the listing, so that a store that is down causes none.
      archive.requireHistory(store.history());
      resume();
      followFromHere();
    } catch (OrdinalException | BackupException e) {
      failed(e);
      if (!isStopped) {
        Retries.pause(++failures);
      }
    }
  }

  /**
   * Writes the changes of a stream that has ended, if the backup is as it was. Another saver may
   * have gone on meanwhile, with a store that has lost them.
   */
  private void writeLeftover() {
    if (journal.hasPending()) {
      archive.requireInPlace();
      BackupCatalog catalog = upkeep.catalog();
      if (catalog.lastOrder() <= journal.end().getReachedOrder()
          && catalog.resumption(0).isPresent()) {
        journal.flush();
      }
    }
  }

  private BackupEnd continuedEnd(BackupCatalog catalog) {
    BackupEnd end = BackupEnds.read(archive, catalog);
    Optional<String> warning = store.requireContinuing(archive, end);
    if (!isUnproved) {
      warning.ifPresent(report::warn);
    }
    isUnproved = warning.isPresent();
    return end;
  }

  /** Moves the journal to a place that can be restored. That may need a new base. */
  private void resume() throws InterruptedException {
    isInDoubt = false;
    boolean isClaimed = claim.isHeld();
    BackupCatalog catalog = upkeep.catalog();
    BackupEnd end = continuedEnd(catalog);
    if (catalog.resumption(0).isEmpty()) {
      withdraw(end);
    }
    if (!isClaimed) {
      claim.take();
      report.warn(archive.addressOf(BackupCatalog.FOLLOWER) + " was lost, and is written again");
    }
    if (catalog.resumption(resumeOrderMin).isEmpty()) {
      long _ = store.holdNewest(holdName(), policy.hold(), end);
      resumeOrderMin = upkeep.takeBase().order();
      catalog = upkeep.catalog();
      end = continuedEnd(catalog);
    }
    JournalHead start =
        catalog
            .resumption(resumeOrderMin)
            .orElseThrow(
                () -> Kind.DAMAGED.of("%s has lost the base that was just saved", archive));
    journal = new SegmentWriter(archive, start, end, policy.pace());
  }

  /** The store must not show a backup that cannot be restored. */
  private synchronized void withdraw(BackupEnd end) {
    long order = Math.max(tracked.order(), end.getReachedOrder());
    if (order > withdrawnOrder) {
      report.gap("%s cannot restore order ID %,d; a base comes next".formatted(archive, order));
      report.reached(JournalHead.NONE);
      withdrawnOrder = order;
    }
    if (order > 0) {
      Retries.ifPossible(() -> store.withdraw(archive, order, end));
    }
  }

  private void followFromHere() throws InterruptedException {
    boolean isHeld = false;
    try {
      // The head exists before the first segment does. If it cannot be written, the hold runs out.
      journal.flush();
      store.hold(holdName(), journal.order(), policy.hold(), journal.end());
      isHeld = true;
      copyChanges();
    } catch (OrdinalException e) {
      // These may be the last changes of a store that is lost.
      if (journal.hasPending()) {
        journal.flush();
      }
      // Another replica may have what this one cannot send, for example during an upgrade.
      if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE
          || (isHeld && ++refusals < Retries.REPLICAS_MAX)) {
        throw e;
      }
      refusals = 0;
      archive.requireHistory(store.history());
      resumeOrderMin = journal.order() + 1;
      report.gap(
          "the store cannot send the changes after order ID %,d; a base comes next: %s"
              .formatted(journal.order(), e.getMessage()));
      Retries.pause(++failures);
    } finally {
      isStreaming = false;
    }
  }

  private void copyChanges() throws InterruptedException {
    try (BackupCalls.Replies batches =
        store.follow(archive.history(), journal.order(), journal.end())) {
      while (!isStopped && !isInDoubt) {
        if (!journal.hasPending() || batches.await(journal.untilDue())) {
          receive(batches);
        }
        if (!journal.untilDue().isPositive()) {
          journal.flush();
        }
      }
    }
    if (fatal == null && !isInDoubt) {
      journal.flush();
      // The store then knows the exact end, even after it has dropped its records.
      track();
    }
  }

  private void receive(BackupCalls.Replies batches) throws InterruptedException {
    long before = journal.order();
    journal.add(
        batches
            .next(isStreaming ? SILENCE_MAX : store.timeout())
            .orElseThrow(() -> Kind.UNAVAILABLE.of("a replica ended the stream")));
    failures = 0;
    refusals = 0;
    if (!isStreaming) {
      isStreaming = true;
      withdrawnOrder = 0;
      report.following(before);
    }
  }

  private String holdName() {
    return archive.id().toString();
  }

  /** Only progress renews the hold. So a backup that cannot write does not fill the store. */
  private synchronized void track() {
    try {
      if (!claim.isHeld()) {
        isInDoubt = true;
      }
      SegmentWriter current = journal;
      JournalHead head = current.durable();
      if (isStreaming && !isInDoubt && head.timeMillis() > 0 && !head.equals(tracked)) {
        report.reached(head);
        store.hold(holdName(), head.order(), policy.hold(), current.end());
        store.completed(archive, head.order(), head.timeMillis(), current.end());
        tracked = head;
      }
    } catch (OrdinalException _) {
      // The stream reports it if the store cannot be reached.
    } catch (BackupException e) {
      failed(e);
    }
  }

  private void inspect() {
    long written = journal.durable().order();
    BackupCatalog catalog = upkeep.inspect();
    if (catalog.resumption(0).isEmpty() || catalog.lastOrder() < written) {
      isInDoubt = true;
    } else if (isStreaming) {
      upkeep.repair(catalog);
    }
  }

  private void renewBase() throws InterruptedException {
    if (isStreaming && !isInDoubt) {
      upkeep.takeBaseIfDue(journal.durable().order());
      upkeep.pruneIfDue();
    }
  }

  /** The store may refuse a base, for example for too many holds, and still send its changes. */
  private void choreFailed(RuntimeException failure) {
    if (failure instanceof OrdinalException) {
      willRetry(failure);
    } else {
      failed(failure);
    }
  }

  private void failed(RuntimeException failure) {
    if (isStopped) {
      return;
    }
    if (Retries.mayPass(failure)) {
      willRetry(failure);
    } else {
      fatal = failure;
      stop();
    }
  }

  private void willRetry(RuntimeException failure) {
    if (failure instanceof OrdinalException) {
      report.retrying("a call to the store failed: " + failure.getMessage());
    } else {
      upkeep.requestPruning();
      report.retrying(String.valueOf(failure.getMessage()));
    }
  }
}
