package dev.ordinal.journal.state;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * Keeps the wall-clock times of records in order, so that a binary search finds a time. Times are
 * milliseconds since 1970 UTC, and 0 is none. No outcome depends on them.
 *
 * <p>A leader's clock may be behind its predecessor's. If it is behind by at most {@link
 * #SKEW_MILLIS_MAX}, records repeat the last time until it has caught up. A larger step back is
 * accepted, or one clock that was a year ahead would spoil the times of the next year.
 *
 * @param lastMillis the time of the last order ID
 * @param floorMillis the time of the floor, whose record may have been collected
 * @param setbacks ascending, the order IDs above the floor whose time is before their
 *     predecessor's; at most the last {@link #SETBACKS_MAX}
 */
public record WallTimes(long lastMillis, long floorMillis, List<Long> setbacks) {
  public static final WallTimes NONE = new WallTimes(0, 0, List.of());

  static final long SKEW_MILLIS_MAX = 60_000;
  public static final int SETBACKS_MAX = 64;

  public WallTimes {
    setbacks = List.copyOf(setbacks);
  }

  /** After the record {@code order}, which a leader accepted at {@code millis} by its clock. */
  WallTimes committed(long order, long millis) {
    if (millis > lastMillis) {
      return new WallTimes(millis, floorMillis, setbacks);
    }
    if (millis == 0 || lastMillis - millis <= SKEW_MILLIS_MAX) {
      return this;
    }
    Stream<Long> kept = setbacks.stream().skip(setbacks.size() == SETBACKS_MAX ? 1 : 0);
    return new WallTimes(millis, floorMillis, Stream.concat(kept, Stream.of(order)).toList());
  }

  /** After the floor has moved to {@code floor}, whose time is {@code millis}. */
  WallTimes trimmed(long floor, long millis) {
    return new WallTimes(
        lastMillis, millis, setbacks.stream().filter(order -> order > floor).toList());
  }

  /**
   * The last order ID from {@code floor} to {@code last} whose time is at or before {@code millis};
   * empty if there is none.
   */
  public OptionalLong search(long millis, long floor, long last, LongUnaryOperator timeOf) {
    long high = last;
    for (int run = setbacks.size(); run >= 0; run--) {
      long low = run == 0 ? floor : setbacks.get(run - 1);
      if (timeOf.applyAsLong(low) <= millis) {
        return OptionalLong.of(bisect(millis, low, high, timeOf));
      }
      high = low - 1;
    }
    return OptionalLong.empty();
  }

  private static long bisect(long millis, long first, long last, LongUnaryOperator timeOf) {
    long low = first;
    long high = last;
    while (low < high) {
      long middle = high - (high - low) / 2;
      if (timeOf.applyAsLong(middle) <= millis) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }
}
