package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The capacity and the use of a pool. Dimensions are ascending by name, and none has the capacity
 * 0. Invariant: no use exceeds its capacity. Immutable.
 *
 * <p>All versions of a pool share its capacity, with the names, until that is changed. So an
 * allocation copies only a few numbers. The {@linkplain PoolText text} is made when it is first
 * needed, which it is only for the last version that a transaction writes.
 */
public final class ResourcePool {
  private final Amounts capacity;

  /** By the dimensions of the capacity. */
  private final long[] used;

  private final long allocations;
  private final boolean closed;
  private final int textBytes;

  /** Threads may race to make it. They make equal ones, and its final field publishes it safely. */
  private @Nullable PoolText text;

  private ResourcePool(Amounts capacity, long[] used, long allocations, boolean closed) {
    this.capacity = capacity;
    this.used = used;
    this.allocations = allocations;
    this.closed = closed;
    this.textBytes = PoolText.length(capacity, used, allocations, closed);
  }

  /**
   * Reads the {@link #text} of a pool.
   *
   * @throws IllegalArgumentException if it has another form
   */
  public static ResourcePool parse(byte[] text) {
    return PoolText.parse(text);
  }

  /** Takes over {@code used}, which has a number for each dimension of {@code capacity}. */
  public static ResourcePool wrap(Amounts capacity, long[] used, long allocations, boolean closed) {
    return new ResourcePool(capacity, used, allocations, closed);
  }

  /** {@code capacity} must cover {@code used}. */
  public static ResourcePool of(Amounts capacity, Amounts used, long allocations, boolean closed) {
    long[] use = plus(capacity, new long[capacity.dimensions()], used, 1);
    if (use == null) {
      throw new IllegalArgumentException(
          "a pool of '%s' cannot use '%s'".formatted(capacity, used));
    }
    return new ResourcePool(capacity, use, allocations, closed);
  }

  /** The number of dimensions. Other methods take an index below it. */
  public int dimensions() {
    return used.length;
  }

  public String name(int dimension) {
    return capacity.name(dimension);
  }

  public Amounts capacity() {
    return capacity;
  }

  public long capacity(int dimension) {
    return capacity.amount(dimension);
  }

  public Amounts used() {
    SortedMap<String, Long> byName = new TreeMap<>();
    for (int i = 0; i < used.length; i++) {
      byName.put(name(i), used[i]);
    }
    return Amounts.of(byName);
  }

  public long used(int dimension) {
    return used[dimension];
  }

  public long allocations() {
    return allocations;
  }

  public boolean isClosed() {
    return closed;
  }

  /** Whether both have the same dimensions and capacities. */
  public boolean hasShapeOf(ResourcePool other) {
    return capacity.equals(other.capacity);
  }

  /** Returns null if {@code amounts} are free. */
  public @Nullable Shortage shortageOf(Amounts amounts) {
    int own = -1;
    for (int i = 0; i < amounts.dimensions(); i++) {
      own = capacity.indexOf(amounts, i, own + 1);
      long free = own < 0 ? 0 : capacity.amount(own) - used[own];
      if (free < amounts.amount(i)) {
        return new Shortage(amounts.name(i), amounts.amount(i), free);
      }
    }
    return null;
  }

  /** The pool with one more allocation; null if its {@code amounts} are not free. */
  public @Nullable ResourcePool allocate(Amounts amounts) {
    long[] sum = plus(capacity, used, amounts, 1);
    return sum == null ? null : new ResourcePool(capacity, sum, allocations + 1, closed);
  }

  /** The pool without one of its allocations. */
  public ResourcePool free(Amounts amounts) {
    long[] rest = plus(capacity, used, amounts, -1);
    if (rest == null || allocations == 0) {
      throw new IllegalStateException(
          "the pool '%s' has not allocated '%s'".formatted(this, amounts));
    }
    return new ResourcePool(capacity, rest, allocations - 1, closed);
  }

  /** {@code sign} is 1 or -1. Returns null if a use would be negative or exceed its capacity. */
  private static long @Nullable [] plus(Amounts capacity, long[] used, Amounts amounts, int sign) {
    long[] sum = used.clone();
    int own = -1;
    for (int i = 0; i < amounts.dimensions(); i++) {
      own = capacity.indexOf(amounts, i, own + 1);
      if (own < 0) {
        return null;
      }
      sum[own] += sign * amounts.amount(i); // A sum that overflows is negative.
      if (sum[own] < 0 || sum[own] > capacity.amount(own)) {
        return null;
      }
    }
    return sum;
  }

  /** The bytes themselves, for encoders; the caller must not change them. */
  public byte[] text() {
    PoolText known = text;
    if (known == null) {
      known = PoolText.of(this);
      text = known;
    }
    return known.bytes();
  }

  /** The length of the {@link #text}, without making it. */
  public int textBytes() {
    return textBytes;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ResourcePool pool
        && hasShapeOf(pool)
        && Arrays.equals(used, pool.used)
        && allocations == pool.allocations
        && closed == pool.closed;
  }

  @Override
  public int hashCode() {
    return Objects.hash(capacity, Arrays.hashCode(used), allocations, closed);
  }

  @Override
  public String toString() {
    return new String(text(), US_ASCII);
  }
}
