package dev.ordinal.journal.store;

import com.carrotsearch.hppc.sorting.IndirectSort;
import java.util.ArrayList;
import java.util.List;

/**
 * Distinct entries of a {@link ByteLog} in ascending order: an incremental merge sort. Each run is
 * over twice as long as the next, so there are few, and an entry is merged only a few times.
 * Immutable.
 */
final class SortedRuns {
  private final ByteLog log;
  private final List<int[]> runs;

  SortedRuns(ByteLog log) {
    this(log, List.of());
  }

  private SortedRuns(ByteLog log, List<int[]> runs) {
    this.log = log;
    this.runs = runs;
  }

  /** Adds the entries at {@code positions}, and takes over the array. */
  SortedRuns with(int[] positions) {
    if (positions.length == 0) {
      return this;
    }
    List<int[]> more = new ArrayList<>(runs);
    int[] run = IndirectSort.mergesort(positions, log::compare);
    while (!more.isEmpty() && more.getLast().length <= 2 * run.length) {
      run = merged(more.removeLast(), run);
    }
    more.add(run);
    return new SortedRuns(log, more);
  }

  private int[] merged(int[] one, int[] other) {
    int[] all = new int[one.length + other.length];
    int i = 0;
    int j = 0;
    while (i + j < all.length) {
      boolean isFirst = j == other.length || (i < one.length && log.compare(one[i], other[j]) < 0);
      all[i + j] = isFirst ? one[i++] : other[j++];
    }
    return all;
  }

  /** Iterates over the entries from {@code first} on. */
  Cursor from(byte[] first) {
    return new Cursor(runs.stream().mapToInt(run -> ceiling(run, first)).toArray());
  }

  private int ceiling(int[] run, byte[] first) {
    int low = 0;
    int high = run.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (log.compare(run[middle], first, 0, first.length) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** A merging iterator over the runs. */
  final class Cursor {
    /** By run, the index of its next entry. */
    private final int[] next;

    private Cursor(int[] next) {
      this.next = next;
    }

    /** Returns the position of the next entry, or 0 at the end. */
    int next() {
      int least = 0;
      int leastRun = -1;
      for (int i = 0; i < next.length; i++) {
        int[] run = runs.get(i);
        if (next[i] < run.length && (least == 0 || log.compare(run[next[i]], least) < 0)) {
          least = run[next[i]];
          leastRun = i;
        }
      }
      if (least != 0) {
        next[leastRun]++;
      }
      return least;
    }
  }
}
