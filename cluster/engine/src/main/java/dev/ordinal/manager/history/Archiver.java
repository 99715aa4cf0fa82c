package dev.ordinal.manager.history;

import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.ArchiveTrimmer;
import dev.ordinal.manager.catalog.Bundle;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;

/** Moves stopped tasks to the archive, and keeps that within its bounds. Every manager runs one. */
public final class Archiver {
  /** The time between two calls of {@link #run}. */
  public static final Duration PAUSE = Duration.ofSeconds(5);

  /** Fewer tasks are not worth a transaction. */
  private static final int TASKS_MIN = 100;

  private final ClusterStore store;
  private final StoreClock clock;

  public Archiver(ClusterStore store) {
    this.store = store;
    this.clock = new StoreClock(store);
  }

  /** Trims and archives. It trims first, because a full store takes nothing new. */
  public void run() {
    Catalog seen = store.latest();
    Moment now = seen.documents().now();
    if (Archive.size(seen, ArchiveKeys.BYTES) > 0) {
      trim(now, ArchiveLimit.of(seen).effectiveBytes(store.client()));
    }
    RecentEnds recent = new RecentEnds(now);
    List<EndedTask> old =
        seen.clusters().stream()
            .flatMap(cluster -> EndedTask.in(seen, cluster.clusterName()))
            .flatMap(task -> recent.offer(task).stream())
            .filter(new UnrecordedEnds(seen).negate())
            .toList();
    if (old.size() >= TASKS_MIN) {
      new TaskRemoval(DirectStore.beside(store)).archive(old);
    }
  }

  private void trim(Moment now, long bytesMax) {
    ArchiveTrimmer trimmer = new ArchiveTrimmer(store);
    trimmer.resetIfEmpty();
    OutcomeRetention retention = OutcomeRetention.of(store.latest());
    for (Bundle.Kind kind : EnumSet.complementOf(EnumSet.of(Bundle.Kind.TASKS))) {
      if (trimmer.hasExpired(kind, retention.cutoff(now))) {
        int _ = trimmer.expire(kind, retention.cutoff(clock.verified()));
      }
    }
    EarlyDeletion.shrink(store, bytesMax);
  }
}
