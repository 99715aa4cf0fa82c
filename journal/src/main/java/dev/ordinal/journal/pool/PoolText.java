package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.Objects;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * A pool as clients, records and digests see it: {@code cpu=500/4000 memory=0/8192 allocations=1
 * closed}. That is the text of its capacity, with the use and a slash before each number, and then
 * the count of allocations. Its {@link PoolStatus} comes last.
 *
 * <p>Clients of release 0.7.0 rely on a use within the capacity, and skip what follows the count.
 * So an overcommitted dimension is written as full, and its true capacity comes there: {@code
 * gpu=4/4 allocations=4 capacity:gpu:2}.
 */
final class PoolText {
  private static final byte[] COUNT = "allocations=".getBytes(US_ASCII);
  private static final String TRUE_CAPACITY = " capacity:";
  private static final Pattern TRUE_CAPACITIES = Pattern.compile(TRUE_CAPACITY + "([^:]+):(\\d+)");
  private static final long[] POWERS_OF_TEN =
      LongStream.iterate(1, power -> 10 * power).limit(19).toArray();

  private final byte[] bytes;

  private PoolText(byte[] bytes) {
    this.bytes = bytes;
  }

  byte[] bytes() {
    return bytes;
  }

  static int length(Amounts capacity, long[] used, long allocations, PoolStatus status) {
    int length = capacity.text().length + COUNT.length + digits(allocations);
    for (int i = 0; i < used.length; i++) {
      length += digits(used[i]) + 1;
      if (used[i] > capacity.amount(i)) {
        length += digits(used[i]) + TRUE_CAPACITY.length() + capacity.name(i).length() + 1;
      }
    }
    return length + (used.length > 0 ? 1 : 0) + status.text().length;
  }

  static PoolText of(ResourcePool pool) {
    return pool.isOvercommitted() ? ofOvercommitted(pool) : withinCapacity(pool);
  }

  private static PoolText ofOvercommitted(ResourcePool pool) {
    SortedMap<String, Long> shown = pool.capacity().byName();
    StringBuilder rest = new StringBuilder();
    for (int i = 0; i < pool.dimensions(); i++) {
      if (pool.used(i) > pool.capacity(i)) {
        shown.put(pool.name(i), pool.used(i));
        rest.append(TRUE_CAPACITY).append(pool.name(i)).append(':').append(pool.capacity(i));
      }
    }
    rest.append(new String(pool.status().text(), US_ASCII));
    ResourcePool full =
        ResourcePool.of(Amounts.of(shown), pool.used(), pool.allocations(), PoolStatus.OPEN);
    return new PoolText((full.toString() + rest).getBytes(US_ASCII));
  }

  private static PoolText withinCapacity(ResourcePool pool) {
    byte[] capacity = pool.capacity().text();
    byte[] text = new byte[pool.textBytes()];
    int at = 0;
    int copied = 0;
    for (int i = 0; i < pool.dimensions(); i++) {
      int amountAt = pool.capacity().amountAt(i);
      at = put(capacity, copied, amountAt, text, at);
      at = put(pool.used(i), text, at);
      text[at++] = '/';
      copied = amountAt;
    }
    at = put(capacity, copied, capacity.length, text, at);
    if (at > 0) {
      text[at++] = ' ';
    }
    at = put(COUNT, 0, COUNT.length, text, at);
    at = put(pool.allocations(), text, at);
    if (at < text.length) {
      put(pool.status().text(), 0, text.length - at, text, at);
    }
    return new PoolText(text);
  }

  /** Returns where the copy ends. */
  private static int put(byte[] source, int from, int until, byte[] text, int at) {
    System.arraycopy(source, from, text, at, until - from);
    return at + until - from;
  }

  /** Returns where the number ends. */
  private static int put(long number, byte[] text, int from) {
    int until = from + digits(number);
    long rest = number;
    for (int at = until - 1; at >= from; at--) {
      text[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return until;
  }

  /** Estimates the digits from the bits, as 1233 / 4096 is about log10(2), and corrects that. */
  private static int digits(long number) {
    long odd = number | 1; // It has as many digits, and is not 0.
    int estimate = (Long.SIZE - Long.numberOfLeadingZeros(odd)) * 1233 / 4096;
    return odd >= POWERS_OF_TEN[estimate] ? estimate + 1 : estimate;
  }

  /** See {@link ResourcePool#parse}. */
  static ResourcePool parse(byte[] bytes) {
    byte[] capacity = new byte[bytes.length];
    long[] used = new long[Amounts.DIMENSIONS_MAX];
    int dimensions = 0;
    int length = 0;
    int copied = 0;
    Terms terms = new Terms(bytes);
    while (terms.next() && terms.hasCapacity()) {
      require(dimensions < used.length && terms.amount() <= terms.capacity(), bytes);
      used[dimensions++] = terms.amount();
      length = put(bytes, copied, terms.amountAt(), capacity, length);
      length = put(bytes, terms.capacityAt(), terms.end(), capacity, length);
      copied = terms.end();
    }
    Amounts all = Amounts.parse(Arrays.copyOf(capacity, length));
    require(all.dimensions() == dimensions, bytes);
    PoolStatus status =
        terms.end() == bytes.length
            ? PoolStatus.OPEN
            : PoolStatus.parse(
                new String(bytes, terms.end(), bytes.length - terms.end(), US_ASCII));
    ResourcePool pool =
        ResourcePool.wrap(all, Arrays.copyOf(used, dimensions), terms.amount(), status);
    if (pool.textBytes() < bytes.length) {
      pool = withTrueCapacities(pool, new String(bytes, US_ASCII));
    }
    require(Arrays.equals(pool.text(), bytes), bytes);
    return pool;
  }

  private static ResourcePool withTrueCapacities(ResourcePool shown, String text) {
    SortedMap<String, Long> capacity = shown.capacity().byName();
    TRUE_CAPACITIES
        .matcher(text)
        .results()
        .forEach(term -> capacity.replace(term.group(1), Long.valueOf(term.group(2))));
    return Objects.requireNonNull(shown.resized(capacity));
  }

  private static void require(boolean holds, byte[] bytes) {
    if (!holds) {
      throw new IllegalArgumentException(
          "a pool must look like 'cpu=500/4000 allocations=1', was '%s'"
              .formatted(new String(bytes, US_ASCII)));
    }
  }
}
