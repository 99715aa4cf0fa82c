package dev.ordinal.manager.catalog;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.List;

/** Reads the quotas, pauses and usage counters of a cluster. */
@Internal
public final class Sharing {
  private static final KeyRange POLICIES = Keys.SHARING.under();

  private Sharing() {}

  /** The cluster's policy. An unreadable row is logged, and counts as the default. */
  public static SharingPolicy policy(Catalog seen, String cluster) {
    return seen.view()
        .get(Keys.SHARING.key(cluster))
        .flatMap(row -> seen.documents().tryRead(row, SharingPolicy.class))
        .orElse(SharingPolicy.DEFAULT);
  }

  /** The clusters whose policy a transaction changed. */
  public static List<String> changedIn(Touched change) {
    return change.others().stream().filter(POLICIES::contains).map(Keys::last).toList();
  }

  /**
   * What the tasks of a share use until they have stopped. Only shares with a quota are counted.
   *
   * @param seen must not record its reads, because every launch changes these counters
   */
  public static Resources usage(Catalog seen, String cluster, String share) {
    return Resources.from(kind ->
        seen.view()
            .get(usageKey(cluster, share, kind))
            .map(row -> row.content() instanceof Counter counter ? counter.value() : 0L)
            .orElse(0L));
  }

  public static Key usageKey(String cluster, String share, Resources.Kind kind) {
    return Keys.USAGE.key(cluster, share, kind.word());
  }

  /** The error is that of a store that refuses, so the scheduler tries again later. */
  public static void requireNotPaused(Catalog seen, String cluster, String scheduler) {
    if (policy(seen, cluster).isPaused(scheduler)) {
      throw StoreErrors.refused(WaitWords.line(new WaitReason.Paused(scheduler)));
    }
  }
}
