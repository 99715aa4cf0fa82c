package dev.ordinal.journal.state;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The holders of pools during a slot: the stored ones, overlaid with the rows that it has written.
 */
final class SlotHolders {
  private final StateView stored;
  private final Predicate<Key> isWritten;

  /** By pool, the written rows that hold it. */
  private final Map<Key, NavigableSet<Key>> written = new TreeMap<>();

  /**
   * By pool, the stored holders that were read. No transaction is charged for those that the slot
   * has written, so they must not be read again.
   */
  private final Map<Key, RangeCache> caches = new TreeMap<>();

  SlotHolders(StateView stored, Predicate<Key> isWritten) {
    this.stored = stored;
    this.isWritten = isWritten;
  }

  /** Follows a write of {@code row}. {@code before} is what the slot had written there earlier. */
  void replace(Key row, KeyState before, KeyState after) {
    before.allocations().forEach(each -> writtenOf(each.pool()).remove(row));
    after.allocations().forEach(each -> writtenOf(each.pool()).add(row));
  }

  private NavigableSet<Key> writtenOf(Key pool) {
    return written.computeIfAbsent(pool, _ -> new TreeSet<>());
  }

  /** The first {@code max} rows of {@code range} that hold {@code pool}, ascending. */
  List<Key> first(Key pool, KeyRange range, int max) {
    Stream<Key> own =
        writtenOf(pool).tailSet(range.start()).stream().takeWhile(range::contains).limit(max);
    return Stream.concat(own, unwritten(pool, range, max).stream()).sorted().limit(max).toList();
  }

  private List<Key> unwritten(Key pool, KeyRange range, int max) {
    RangeCache cache = caches.computeIfAbsent(pool, _ -> new RangeCache());
    while (true) {
      List<Key> rows = cache.existing(range, max, (rest, count) -> read(pool, rest, count));
      List<Key> outdated = rows.stream().filter(isWritten).toList();
      if (outdated.isEmpty()) {
        return rows;
      }
      outdated.forEach(cache::drop);
    }
  }

  private RangeCache.Page read(Key pool, KeyRange range, int max) {
    List<Key> rows = stored.holders(pool, range, max);
    KeyRange read =
        rows.size() < max ? range : new KeyRange(range.start(), rows.getLast().successor());
    return new RangeCache.Page(read, rows.stream().filter(isWritten.negate()).toList());
  }
}
