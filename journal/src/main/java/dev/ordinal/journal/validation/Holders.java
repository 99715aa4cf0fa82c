package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the rows that hold a pool after the writes of a transaction so far. */
final class Holders {
  private static final int NAMED_MAX = 3;

  /** Of the keys that all refusals of a transaction name. Its outcome is stored and sent. */
  private static final int NAMED_BYTES_MAX = 4 << 10;

  /** The refusals of a transaction that name holders. No slot is charged for these lookups. */
  private static final int NAMING_REFUSALS_MAX = 16;

  private static final int PAGE_KEYS = 256;

  private final CurrentState present;
  private final WriteSet writes;

  /** All that the transaction has made, even if they were undone. The list only grows. */
  private final List<Placement> placements;

  /** By pool, the rows of the first {@link #indexed} placements. */
  private final Map<Key, List<Key>> placed = new TreeMap<>();

  /** Placements are indexed only when holders are looked up. */
  private int indexed;

  /** The refusals so far that have asked for examples. */
  private int namingRefusals;

  /** The bytes of the keys that they have named. */
  private long namedBytes;

  /** Ascending rows, and what it has cost to find them. */
  record Found(List<Key> rows, long bytesRead) {}

  Holders(CurrentState present, WriteSet writes, List<Placement> placements) {
    this.present = present;
    this.writes = writes;
    this.placements = placements;
  }

  /**
   * The first {@code max} in {@code range}. Some are missing if it has read over {@code bytesMax}.
   */
  Found first(Key pool, KeyRange range, int max, long bytesMax) {
    NavigableSet<Key> rows = new TreeSet<>();
    long bytes = Evaluation.RANGE_BYTES;
    int pageKeys = Math.min(max, PAGE_KEYS);
    KeyRange rest = range;
    while (rest != null && rows.size() < max && bytes <= bytesMax) {
      List<Key> page = present.holders(pool, rest, pageKeys);
      for (Key row : page) {
        bytes += Horizon.Limits.bytesOf(row.length());
        if (writes.written(row) == null || isWrittenWith(row, pool)) {
          rows.add(row);
        }
      }
      rest = page.size() < pageKeys ? null : new KeyRange(page.getLast().successor(), range.end());
      pageKeys = Math.min(2 * pageKeys, PAGE_KEYS);
    }
    for (Key row : placedOn(pool)) {
      if (range.contains(row) && isWrittenWith(row, pool)) {
        rows.add(row);
      }
    }
    return new Found(rows.stream().limit(max).toList(), bytes);
  }

  /** A few holders for a refusal; none if the transaction has had many such refusals. */
  List<Key> examples(Key pool) {
    if (++namingRefusals > NAMING_REFUSALS_MAX) {
      return List.of();
    }
    List<Key> named = new ArrayList<>();
    for (Key row : first(pool, KeyRange.EVERYTHING, NAMED_MAX, Long.MAX_VALUE).rows()) {
      if (namedBytes + row.length() <= NAMED_BYTES_MAX) {
        namedBytes += row.length();
        named.add(row);
      }
    }
    return Collections.unmodifiableList(named);
  }

  private boolean isWrittenWith(Key row, Key pool) {
    Write write = writes.written(row);
    return write != null && write.state().holds(pool);
  }

  private List<Key> placedOn(Key pool) {
    for (; indexed < placements.size(); indexed++) {
      add(placements.get(indexed));
    }
    return placed.getOrDefault(pool, List.of());
  }

  /**
   * Indexes a placement. The caller needs it only for one that has replaced another in the list.
   */
  void add(Placement placement) {
    for (Key chosen : placement.pools()) {
      placed.computeIfAbsent(chosen, _ -> new ArrayList<>()).add(placement.key());
    }
  }
}
