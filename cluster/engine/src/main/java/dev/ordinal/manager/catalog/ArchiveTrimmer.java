package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Deletes the oldest bundles of the archive. */
@Internal
public record ArchiveTrimmer(Clusters store) {
  private static final int BUNDLES_IN_STEP = 64;

  /** Returns whether {@link #expire} would delete anything. */
  public boolean hasExpired(Bundle.Kind kind, Moment moment) {
    return store.client().snapshot().scan(kind.before(moment.millis()), 1).findAny().isPresent();
  }

  /** Deletes what ended before {@code moment}, and returns the number of its records. */
  public int expire(Bundle.Kind kind, Moment moment) {
    if (Archive.size(store.latest(), ArchiveKeys.BYTES) == 0) {
      return 0;
    }
    int records = 0;
    KeyRange range = kind.before(moment.millis());
    for (List<Row> old = first(range); !old.isEmpty(); old = first(range)) {
      records += old.stream().flatMap(this::read).mapToInt(Bundle::records).sum();
      Bundle.deleteAll(DirectStore.beside(store), old.stream().map(Row::key).toList());
    }
    return records;
  }

  /**
   * Deletes the oldest records of these kinds until the archive has at most this size.
   *
   * @param announce runs once, before the first deletion
   */
  public void shrink(Set<Bundle.Kind> kinds, long bytesMax, Runnable announce) {
    List<Key> old = excess(kinds, bytesMax);
    if (!old.isEmpty()) {
      announce.run();
    }
    for (; !old.isEmpty(); old = excess(kinds, bytesMax)) {
      Bundle.deleteAll(DirectStore.beside(store), old);
    }
  }

  /** Deletes the counters if an operator has deleted the archive by hand. */
  public void resetIfEmpty() {
    Snapshot now = store.client().snapshot();
    if (Stream.of(Bundle.Kind.values())
        .allMatch(kind -> now.scan(kind.before(Long.MAX_VALUE), 1).findAny().isEmpty())) {
      // A new bundle changes a counter, and so refuses this.
      Outcome _ =
          store
              .client()
              .commit(
                  Transaction.reading(now.history(), now.order())
                      .read(ArchiveKeys.BYTES)
                      .deleteRange(Keys.ARCHIVE_SIZE.under())
                      .build());
    }
  }

  /** It reads the bundles before the size, so that two managers do not both free the excess. */
  private List<Key> excess(Set<Bundle.Kind> kinds, long bytesMax) {
    if (Archive.size(store.latest(), ArchiveKeys.BYTES) <= bytesMax) {
      return List.of();
    }
    Iterator<Row> oldest = oldest(kinds, BUNDLES_IN_STEP).iterator();
    long excess = Archive.size(store.current(), ArchiveKeys.BYTES) - bytesMax;
    List<Key> keys = new ArrayList<>();
    if (kinds.equals(Bundle.Kind.OUTCOMES) && !oldest(Bundle.Kind.DETAILS, 1).isEmpty()) {
      // Another program has just archived details, which go first.
      return Collections.unmodifiableList(keys);
    }
    while (excess > 0 && oldest.hasNext()) {
      Row row = oldest.next();
      keys.add(row.key());
      excess -= read(row).mapToLong(Bundle::bytes).sum();
    }
    return Collections.unmodifiableList(keys);
  }

  /** Returns up to {@code count} bundles of these kinds, the oldest first. */
  public List<Row> oldest(Set<Bundle.Kind> kinds, int count) {
    return kinds.stream()
        .flatMap(kind -> first(kind.before(Long.MAX_VALUE)).stream())
        .sorted(Comparator.comparingLong(row -> Bundle.endMillis(row.key())))
        .limit(count)
        .toList();
  }

  private List<Row> first(KeyRange range) {
    return store.client().snapshot().scan(range, BUNDLES_IN_STEP).limit(BUNDLES_IN_STEP).toList();
  }

  private Stream<Bundle> read(Row row) {
    return DirectStore.beside(store).documents().tryReadPart(row, Bundle.class).stream();
  }
}
