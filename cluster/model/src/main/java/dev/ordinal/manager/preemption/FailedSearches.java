package dev.ordinal.manager.preemption;

import dev.ordinal.manager.model.Moment;
import java.util.HashSet;
import java.util.Set;

/**
 * Remembers for a moment which searches found nothing, so that a long queue of equal claims is
 * cheap.
 */
public final class FailedSearches {
  private static final long REMEMBERED_MILLIS = 500;

  private final Set<Search> failed = new HashSet<>();
  private long sinceMillis;

  private record Search(RoomClaim claim, RoomSearch.Mode mode) {}

  boolean has(RoomClaim claim, RoomSearch.Mode mode, Moment now) {
    if (failed.isEmpty() || Math.abs(now.millis() - sinceMillis) >= REMEMBERED_MILLIS) {
      failed.clear();
      sinceMillis = now.millis();
    }
    return failed.contains(new Search(claim, mode))
        || failed.contains(new Search(claim.anonymous(), mode));
  }

  void add(RoomClaim claim, RoomSearch.Mode mode) {
    failed.add(new Search(claim, mode));
  }
}
