package dev.ordinal.backup.catalog;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What no moment from some time on needs.
 *
 * @param oldestKept the base that restores that time; empty if the backup begins later
 */
public record Expired(
    Optional<BaseName> oldestKept, List<BaseName> bases, List<SegmentName> segments) {

  /** Keeps every moment from {@code keptMillis} on, and so always the newest whole base. */
  public static Expired before(long keptMillis, BackupCatalog catalog) {
    List<BaseName> all = catalog.chains().stream().map(Chain::base).toList();
    // A later base with an earlier time comes from a clock that was wrong, and proves nothing.
    int oldest = (int) all.stream().takeWhile(base -> base.timeMillis() <= keptMillis).count() - 1;
    if (oldest < 0) {
      return new Expired(Optional.empty(), List.of(), List.of());
    }
    // After a loss, an older base may lead further than a newer one.
    long reach =
        catalog.chains().stream().limit(oldest + 1L).map(Chain::lastOrder).reduce(0L, Math::max);
    while (catalog.chains().get(oldest).lastOrder() < reach) {
      oldest--;
    }
    BaseName kept = all.get(oldest);
    List<BaseName> staying =
        Stream.concat(all.subList(oldest, all.size()).stream(), catalog.unfinished().stream())
            .toList();
    List<SegmentName> segments =
        catalog.segments().all().stream()
            .filter(segment -> staying.stream().allMatch(base -> base.replaces(segment)))
            .toList();
    List<BaseName> older = catalog.bases().stream().takeWhile(base -> !base.equals(kept)).toList();
    return new Expired(Optional.of(kept), older, segments);
  }
}
