package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.JournalHead;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The bases of a following backup: when to take one, and the pruning after it. Thread-safe. */
final class Bases {
  /** A restore replays the journal, so a long one gets a new base before its time. */
  private static final long JOURNAL_BYTES_MIN = 1L << 30;

  private static final int JOURNAL_PER_BASE = 2;

  private final Archive archive;
  private final BaseSaver saver;
  private final SegmentWriter journal;
  private final FollowPolicy policy;
  private final FollowReport report;

  private @Nullable BaseName newest;
  private long newestBytes;

  /** On this machine's clock, so that a replica with a wrong one causes no bases. */
  private Instant newestTime = Instant.EPOCH;

  /**
   * The writer's {@link SegmentWriter#storedBytes} at the newest base; negative before it began.
   */
  private long journalBytesAtNewest;

  /** The newest base at the last pruning. Confined to the thread that prunes. */
  private Optional<BaseName> prunedAt = Optional.empty();

  Bases(
      SourceStore store,
      Archive archive,
      SegmentWriter journal,
      FollowPolicy policy,
      FollowReport report) {
    this.archive = archive;
    this.saver = new BaseSaver(store, archive, report::progress);
    this.journal = journal;
    this.policy = policy;
    this.report = report;
  }

  /** Continues after a base that the backup has already. */
  synchronized void adopt(Chain chain, BackupCatalog catalog) {
    newest = chain.base();
    newestTime = Instant.ofEpochMilli(Math.min(newest.timeMillis(), System.currentTimeMillis()));
    newestBytes = catalog.bytesOf(catalog.piecesOf(chain.base()));
    journalBytesAtNewest = -catalog.bytesOf(chain.segments());
  }

  /** The newest base that is known to be complete. */
  synchronized Optional<BaseName> newest() {
    return Optional.ofNullable(newest);
  }

  synchronized BaseName take() throws InterruptedException {
    long journalBytes = journal.storedBytes();
    BaseManifest base = saver.attempt(journal.durable().segment() + 1, archive.id() + "/base");
    newest = base.name();
    newestTime = Instant.now();
    newestBytes = base.bytes();
    journalBytesAtNewest = journalBytes;

    report.saved(base);
    return base.name();
  }

  synchronized void takeIfDue() throws InterruptedException {
    JournalHead head = journal.durable();
    if (newest == null || head.order() <= newest.order()) {
      return;
    }
    Duration age = Duration.between(newestTime, Instant.now());
    long bytesMax = Math.max(JOURNAL_BYTES_MIN, JOURNAL_PER_BASE * newestBytes);
    if (age.compareTo(policy.baseEvery()) >= 0
        || journal.storedBytes() - journalBytesAtNewest > bytesMax) {
      BaseName _ = take();
    }
  }

  /** Prunes once after the start, and once after each base. */
  void pruneIfDue() throws InterruptedException {
    Optional<BaseName> latest = newest();
    if (policy.keep().isEmpty() || latest.equals(prunedAt)) {
      return;
    }
    Pruning pruning = new Pruning(archive, Instant.now(), policy.keep().get());
    if (!pruning.objects().isEmpty()) {
      pruning.run(report::progress);
      report.pruned(pruning);
    }
    prunedAt = latest;
  }
}
