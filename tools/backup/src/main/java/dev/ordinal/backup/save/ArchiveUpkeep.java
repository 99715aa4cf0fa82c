package dev.ordinal.backup.save;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.BaseManifest;
import dev.ordinal.backup.archive.Inspector;
import dev.ordinal.backup.archive.Merger;
import dev.ordinal.backup.archive.Pruning;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Inspects, renews, merges and prunes a followed backup. These exclude each other, so an inspection
 * never sees half of a merge. Thread-safe.
 */
final class ArchiveUpkeep {
  /** A restore replays the journal, so a long one gets a new base before its time. */
  private static final long JOURNAL_BYTES_MIN = 1L << 30;

  private static final int JOURNAL_PER_BASE = 2;

  private final Archive archive;
  private final BaseSaver saver;
  private final FollowPolicy policy;
  private final FollowReport report;
  private final Inspector inspector;

  /** The problems that the operator has been told of. */
  private final Set<String> told = ConcurrentHashMap.newKeySet();

  private volatile long objects;
  private volatile boolean isPruneDue = true;

  private @Nullable BaseName newest;

  /** On this machine's clock, so that a replica with a wrong one causes no bases. */
  private Instant newestTime = Instant.EPOCH;

  /** Whether the newest base is lost, or has too long a journal. */
  private boolean needsBase;

  ArchiveUpkeep(Archive archive, BaseSaver saver, FollowPolicy policy, FollowReport report) {
    this.archive = archive;
    this.saver = saver;
    this.policy = policy;
    this.report = report;
    this.inspector = new Inspector(archive);
  }

  /** Lists the backup, and reports new problems. It does not wait for other work. */
  BackupCatalog catalog() {
    return reported(inspector.catalog());
  }

  private BackupCatalog reported(BackupCatalog catalog) {
    List<String> problems = catalog.problems();
    told.retainAll(problems);
    problems.stream().filter(told::add).map(archive::addressOf).forEach(report::warn);
    objects = catalog.names().size();
    report.measured(objects, catalog.bytesOf(catalog.names()), problems.size());
    return catalog;
  }

  Duration inspectionInterval() {
    return policy.pace().inspection(objects);
  }

  /** Looks for lost and damaged pieces, and writes nothing. */
  synchronized BackupCatalog inspect() {
    BackupCatalog catalog = reported(inspector.scrub());
    catalog.bases().stream().max(Comparator.naturalOrder()).ifPresent(this::adopt);
    if (newest != null && !needsBase && !catalog.bases().contains(newest)) {
      report.warn(archive.addressOf(newest) + " is missing");
    }
    needsBase =
        newest != null
            && catalog.chains().stream()
                .noneMatch(chain -> chain.base().equals(newest) && isShort(chain, catalog));
    return catalog;
  }

  private static boolean isShort(Chain chain, BackupCatalog catalog) {
    long baseBytes = catalog.bytesOf(catalog.piecesOf(chain.base()));
    return catalog.bytesOf(chain.segments())
        <= Math.max(JOURNAL_BYTES_MIN, JOURNAL_PER_BASE * baseBytes);
  }

  private void adopt(BaseName base) {
    if (newest == null || base.compareTo(newest) > 0) {
      newest = base;
      newestTime = Instant.ofEpochMilli(Math.min(base.timeMillis(), System.currentTimeMillis()));
    }
  }

  /** Replaces the small pieces that an inspection has missed, and publishes the damage. */
  synchronized void repair(BackupCatalog catalog) {
    archive.repair(catalog);
    inspector.publishDamage();
  }

  synchronized BaseName takeBase() throws InterruptedException {
    BaseManifest base = saver.attempt("base");
    newest = base.name();
    newestTime = Instant.now();
    needsBase = false;
    isPruneDue = true;
    report.saved(base);
    return base.name();
  }

  /** {@code order} is the end of the journal. */
  synchronized void takeBaseIfDue(long order) throws InterruptedException {
    boolean isOld = !Instant.now().isBefore(newestTime.plus(policy.baseEvery()));
    if (needsBase || (isOld && newest != null && order > newest.order())) {
      BaseName _ = takeBase();
    }
  }

  synchronized void merge() {
    Merger.merge(archive);
  }

  /** The destination has failed, so it may be full. */
  void requestPruning() {
    isPruneDue = true;
  }

  /** Prunes after the start, after each base, and on request. */
  synchronized void pruneIfDue() throws InterruptedException {
    if (policy.keep().isEmpty() || !isPruneDue) {
      return;
    }
    Pruning pruning = Pruning.plan(archive, Instant.now(), policy.keep().get(), report::progress);
    if (!pruning.objects().isEmpty()) {
      pruning.run(report::progress);
      report.pruned(pruning);
    }
    isPruneDue = false;
  }
}
