package dev.ordinal.manager.catalog;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads how a cluster is shared. {@link SharingControl} changes it. */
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

  /** Whether every listed manager knows precedence, reservations and quotas. */
  public static boolean isSupported(Catalog seen) {
    return oldManagers(seen).findAny().isEmpty();
  }

  static Stream<ManagerAddress> oldManagers(Catalog seen) {
    return seen.documents()
        .readable(seen.view().scan(Keys.MANAGERS.under()), ManagerAddress.class)
        .map(Versioned::value)
        .filter(manager -> !manager.knowsSharing());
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

  /**
   * Why the store would refuse tasks, however much room is free: a pause or a ceiling.
   *
   * @param seen as for {@link #usage}
   * @param wanted what they need together, plus the share's launches that {@code seen} lacks
   */
  public static Optional<WaitReason> refusal(
      Catalog seen, String cluster, Entitlement who, Resources wanted) {
    SharingPolicy policy = policy(seen, cluster);
    if (policy.isPaused(who.scheduler())) {
      return Optional.of(new WaitReason.Paused(who.scheduler()));
    } else if (!policy.counts(who.share())) {
      return Optional.empty();
    }
    Quota quota = policy.quota(who.share());
    return quota
        .exceededBy(usage(seen, cluster, who.share()), wanted)
        .map(kind -> new WaitReason.AtCeiling(who.share(), kind, quota.ceiling().get(kind)));
  }

  /** What a task has taken from its instance. */
  public static Resources resources(Catalog seen, Task task) {
    return Resources.of(Charges.taken(seen, task));
  }

  /** All tasks of a cluster that have not stopped. */
  public static Stream<Task> liveTasks(Catalog seen, String cluster) {
    return seen.tasks(
        cluster,
        seen.taskGroups(cluster).values().stream().flatMap(group -> group.live().stream()));
  }

  /** The error is that of a store that refuses, so the scheduler tries again later. */
  static void requireNotPaused(Catalog seen, String cluster, String scheduler) {
    if (policy(seen, cluster).isPaused(scheduler)) {
      throw StoreErrors.refused(WaitWords.line(new WaitReason.Paused(scheduler)));
    }
  }
}
