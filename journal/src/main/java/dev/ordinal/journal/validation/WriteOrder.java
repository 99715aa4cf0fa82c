package dev.ordinal.journal.validation;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Sorts writes by key. A batch of placements has hundreds, and comparing their keys would take a
 * fifth of its validation. So it sorts numbers that hold a few bytes of each key (abbreviated
 * keys), and then the writes that tie.
 */
final class WriteOrder {
  private static final Comparator<Write> BY_KEY = (one, other) -> one.key().compareTo(other.key());

  /** A number has so many bytes of a key, and then the index of its write. It is not negative. */
  private static final int KEY_BYTES = 5;

  private static final int INDEX_BITS = Long.SIZE - 1 - KEY_BYTES * Byte.SIZE;
  private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;

  /** Fewer writes are compared. */
  private static final int WRITES_MIN = 12;

  /** Writes that still tie after so many passes are compared. */
  private static final int PASSES_MAX = 4;

  private WriteOrder() {}

  static List<Write> ascending(Collection<Write> writes) {
    Write[] all = writes.toArray(new Write[0]);
    sort(all, 0, all.length, 0);
    return Arrays.asList(all);
  }

  private static void sort(Write[] all, int from, int until, int passes) {
    int count = until - from;
    if (count < WRITES_MIN || count > INDEX_MASK || passes == PASSES_MAX) {
      Arrays.sort(all, from, until, BY_KEY);
      return;
    }
    Write[] unsorted = Arrays.copyOfRange(all, from, until);
    int shared = sharedBytes(unsorted);
    long[] numbers = new long[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = abbreviation(unsorted[i].key().bytes(), shared) << INDEX_BITS | i;
    }
    Arrays.sort(numbers);
    int tieFrom = 0;
    for (int i = 0; i < count; i++) {
      all[from + i] = unsorted[(int) numbers[i] & INDEX_MASK];
      if (i + 1 == count || (numbers[i] ^ numbers[i + 1]) > INDEX_MASK) {
        if (i > tieFrom) {
          sort(all, from + tieFrom, from + i + 1, passes + 1);
        }
        tieFrom = i + 1;
      }
    }
  }

  /** The length of the prefix that all keys have. */
  private static int sharedBytes(Write[] writes) {
    byte[] first = writes[0].key().bytes();
    int shared = first.length;
    for (Write write : writes) {
      byte[] key = write.key().bytes();
      int differs = Arrays.mismatch(first, 0, shared, key, 0, key.length);
      shared = differs < 0 ? shared : differs;
    }
    return shared;
  }

  private static long abbreviation(byte[] key, int from) {
    long number = 0;
    for (int at = from; at < from + KEY_BYTES; at++) {
      number = number << Byte.SIZE | (at < key.length ? Byte.toUnsignedInt(key[at]) : 0);
    }
    return number;
  }
}
