package dev.ordinal.journal.state;

import java.util.Arrays;
import java.util.function.LongConsumer;

/** The sequence numbers of a session that have an outcome. A sorted array, to keep it small. */
final class SequenceSet {
  /** Spare places, so that a set of steady size is not copied. */
  private static final int SLACK = 8;

  private long[] sorted = new long[0];
  private int size;

  int size() {
    return size;
  }

  /** The lowest number; the set must not be empty. */
  long first() {
    return sorted[0];
  }

  boolean contains(long sequence) {
    return Arrays.binarySearch(sorted, 0, size, sequence) >= 0;
  }

  /** Returns false if the set has the number already. */
  boolean add(long sequence) {
    int found = Arrays.binarySearch(sorted, 0, size, sequence);
    if (found >= 0) {
      return false;
    }
    if (size == sorted.length) {
      sorted = Arrays.copyOf(sorted, size + size / 2 + SLACK);
    }
    int place = -found - 1;
    System.arraycopy(sorted, place, sorted, place + 1, size - place);
    sorted[place] = sequence;
    size++;
    return true;
  }

  /** Removes the numbers through {@code last}, and shows them to {@code removed}, ascending. */
  void removeThrough(long last, LongConsumer removed) {
    int count = 0;
    while (count < size && sorted[count] <= last) {
      removed.accept(sorted[count]);
      count++;
    }
    if (count > 0) {
      size -= count;
      long[] rest = sorted.length > 2 * (size + SLACK) ? new long[size + SLACK] : sorted;
      System.arraycopy(sorted, count, rest, 0, size);
      sorted = rest;
    }
  }
}
