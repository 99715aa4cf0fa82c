package dev.ordinal.cli.undo;

import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * Rounds times to live up, so that many rows need few leases. Each distinct time in a transaction
 * takes one lease, and by default an identity may have 10,000.
 */
public final class SharedTimes {
  /** What all rows may take together. Up to this many rows keep their exact times. */
  private static final long LEASES = 2_500;

  /** No time grows by more than this part of itself, even if that takes more leases. */
  static final long COARSEST = 8;

  private static final long FINEST = 1 << 16;

  private long rows;

  /** Announces a row with a time to live. Call it for all rows before the first is written. */
  public void expectRow() {
    rows++;
  }

  /** The rounding for the {@code times} of one transaction, which is no coarser than it must be. */
  LongUnaryOperator among(List<Long> times) {
    long allowed = times.size() * LEASES / Math.max(1, rows);
    NavigableSet<Long> distinct = new TreeSet<>(times);
    NavigableSet<Long> shared = distinct;
    for (long part = FINEST; part >= COARSEST && shared.size() > allowed; part /= 2) {
      shared = longestOfGroups(distinct, part);
    }
    NavigableSet<Long> chosen = shared;
    return time -> Objects.requireNonNull(chosen.ceiling(time));
  }

  private static NavigableSet<Long> longestOfGroups(NavigableSet<Long> times, long part) {
    NavigableSet<Long> longest = new TreeSet<>();
    Long first = times.first();
    while (first != null) {
      longest.add(Objects.requireNonNull(times.floor(first + first / part)));
      first = times.higher(longest.last());
    }
    return longest;
  }
}
