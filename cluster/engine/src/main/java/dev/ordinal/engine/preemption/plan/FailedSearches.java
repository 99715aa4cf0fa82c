package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Moment;
import java.util.HashSet;
import java.util.Set;

/**
 * Remembers for a moment which searches found nothing, so that a long queue of equal requests is
 * cheap.
 */
public final class FailedSearches {
  private static final long REMEMBERED_MILLIS = 500;

  private static final long REMEMBERED_MILLIS_MAX = 10_000;

  /** Searches of many instances are remembered longer, or they would take all of the time. */
  private static final int INSTANCES_PER_MILLI = 200;

  /**
   * A search for capacity to pass is repeated until all have taken this long, because a lower rank
   * takes the capacity that it misses.
   */
  private static final long PASS_MILLIS = 25;

  private final Set<Search> failed = new HashSet<>();
  private long sinceMillis;
  private long searchedInstances;

  private record Search(PendingTasks pending, SearchSpace.Mode mode) {}

  boolean has(PendingTasks pending, SearchSpace.Mode mode, Moment now) {
    long remembered =
        Math.clamp(
            searchedInstances / INSTANCES_PER_MILLI, REMEMBERED_MILLIS, REMEMBERED_MILLIS_MAX);
    if (failed.isEmpty() || Math.abs(now.millis() - sinceMillis) >= remembered) {
      failed.clear();
      searchedInstances = 0;
      sinceMillis = now.millis();
    }
    if (mode == SearchSpace.Mode.PASS && searchedInstances < PASS_MILLIS * INSTANCES_PER_MILLI) {
      return false;
    }
    return failed.contains(new Search(pending, mode))
        || failed.contains(new Search(pending.anonymous(), mode));
  }

  void add(PendingTasks pending, SearchSpace.Mode mode, int instances) {
    searchedInstances += instances;
    failed.add(new Search(pending, mode));
  }
}
