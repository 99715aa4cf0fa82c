package dev.ordinal.journal.transaction;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys from {@code start} up to but not including {@code end}; without end, all from start. */
public record KeyRange(Key start, @Nullable Key end) {
  public static final KeyRange EVERYTHING = new KeyRange(Key.EMPTY, null);

  public KeyRange {
    if (end != null && end.compareTo(start) < 0) {
      throw new IllegalArgumentException(
          "a range must not end before its start: start %s, end %s".formatted(start, end));
    }
  }

  /** Just {@code key}. */
  public static KeyRange of(Key key) {
    return new KeyRange(key, key.successor());
  }

  /** The keys that begin with {@code prefix}. */
  public static KeyRange under(Key prefix) {
    byte[] bytes = prefix.bytes();
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == (byte) 0xFF) {
      length--;
    }
    if (length == 0) {
      return new KeyRange(prefix, null);
    }
    byte[] end = Arrays.copyOf(bytes, length);
    end[length - 1]++;
    return new KeyRange(prefix, Key.wrap(end));
  }

  public boolean contains(Key key) {
    return key.compareTo(start) >= 0 && (end == null || key.compareTo(end) < 0);
  }

  /** Whether one of {@code ranges}, which are ascending and disjoint, contains {@code key}. */
  public static boolean anyContains(List<KeyRange> ranges, Key key) {
    int low = 0;
    int high = ranges.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      KeyRange range = ranges.get(middle);
      if (range.contains(key)) {
        return true;
      }
      if (key.compareTo(range.start()) < 0) {
        high = middle - 1;
      } else {
        low = middle + 1;
      }
    }
    return false;
  }

  /** Whether some key is in both. */
  public boolean overlaps(KeyRange other) {
    return isBefore(start, other.end)
        && isBefore(other.start, end)
        && isBefore(start, end)
        && isBefore(other.start, other.end);
  }

  private static boolean isBefore(Key start, @Nullable Key end) {
    return end == null || start.compareTo(end) < 0;
  }
}
