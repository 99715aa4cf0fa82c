package dev.ordinal.manager.share;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.TaskLimits;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the operator has set for all schedulers of a cluster.
 *
 * @param preemption whether tasks are stopped for higher precedence and for guarantees
 * @param paused the schedulers that may neither start nor stop tasks
 * @param quotas by share
 * @param minRunSeconds no task is preempted until this long after its launch
 */
public record SharingPolicy(
    boolean preemption,
    SortedSet<String> paused,
    SortedMap<String, Quota> quotas,
    long minRunSeconds) {
  /** The limit of quotas, and of paused schedulers. They share one row. */
  public static final int ENTRIES_MAX = 500;

  public static final SharingPolicy DEFAULT =
      new SharingPolicy(false, new TreeSet<>(), new TreeMap<>(), 0);

  public SharingPolicy {
    paused = Collections.unmodifiableSortedSet(new TreeSet<>(paused));
    quotas = Collections.unmodifiableSortedMap(new TreeMap<>(quotas));
    quotas.keySet().forEach(Entitlement::checkedName);
    if (minRunSeconds < 0 || minRunSeconds > TaskLimits.SECONDS_MAX) {
      throw new IllegalArgumentException(
          "a minimum run time is between 0 and ten years, not %d s".formatted(minRunSeconds));
    }
    if (Math.max(paused.size(), quotas.size()) > ENTRIES_MAX) {
      throw new IllegalArgumentException(
          "a cluster has at most %d quotas, and as many paused schedulers; remove one first"
              .formatted(ENTRIES_MAX));
    }
  }

  public Quota quota(String share) {
    return quotas.getOrDefault(share, Quota.NONE);
  }

  /** Whether the share has a quota, and so usage counters. */
  public boolean counts(String share) {
    return quotas.containsKey(share);
  }

  public boolean isPaused(String scheduler) {
    return paused.contains(scheduler);
  }

  public SharingPolicy withPreemption(boolean isOn) {
    return new SharingPolicy(isOn, paused, quotas, minRunSeconds);
  }

  public SharingPolicy withMinRunSeconds(long seconds) {
    return new SharingPolicy(preemption, paused, quotas, seconds);
  }

  public SharingPolicy withPause(String scheduler, boolean isPaused) {
    SortedSet<String> after = new TreeSet<>(paused);
    boolean _ = isPaused ? after.add(scheduler) : after.remove(scheduler);
    return new SharingPolicy(preemption, after, quotas, minRunSeconds);
  }

  /** Null removes the quota. */
  public SharingPolicy withQuota(String share, @Nullable Quota quota) {
    SortedMap<String, Quota> after = new TreeMap<>(quotas);
    after.compute(share, (_, _) -> quota);
    return new SharingPolicy(preemption, paused, after, minRunSeconds);
  }
}
