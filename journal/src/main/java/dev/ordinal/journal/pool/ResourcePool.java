package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The capacity and the use of a pool. Dimensions are ascending by name, and each has a capacity or
 * a use. The use includes a reservation. Immutable.
 *
 * <p>All versions of a pool share its capacity, with the names, and its labels, until they are
 * changed. So an allocation copies only a few numbers. The {@linkplain PoolText text} is made when
 * it is first needed, which it is only for the last version that a transaction writes.
 */
public final class ResourcePool {
  /** An exclusive name that a row holds. */
  public static final ResourcePool NAME =
      new ResourcePool(Amounts.NONE, new long[0], 1, PoolStatus.NAME);

  private final Amounts capacity;

  /** By the dimensions of the capacity. */
  private final long[] used;

  private final long allocations;
  private final PoolStatus status;
  private final int textBytes;

  /** Threads may race to make it. They make equal ones, and its final field publishes it safely. */
  private @Nullable PoolText text;

  private ResourcePool(Amounts capacity, long[] used, long allocations, PoolStatus status) {
    this.capacity = capacity;
    this.used = used;
    this.allocations = allocations;
    this.status = status;
    this.textBytes = PoolText.length(capacity, used, allocations, status);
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
  public static ResourcePool wrap(
      Amounts capacity, long[] used, long allocations, PoolStatus status) {
    return new ResourcePool(capacity, used, allocations, status);
  }

  /** Throws {@link IllegalArgumentException} if both together have too many dimensions. */
  public static ResourcePool of(
      Amounts capacity, Amounts used, long allocations, PoolStatus status) {
    ResourcePool pool = of(capacity.byName(), used.byName(), allocations, status);
    if (pool == null) {
      throw new IllegalArgumentException(
          "a pool of '%s' cannot use '%s'".formatted(capacity, used));
    }
    return pool;
  }

  private static @Nullable ResourcePool of(
      Map<String, Long> capacity, Map<String, Long> used, long allocations, PoolStatus status) {
    SortedMap<String, Long> all = new TreeMap<>(capacity);
    all.values().removeIf(amount -> amount == 0);
    used.keySet().forEach(name -> all.putIfAbsent(name, 0L));
    if (all.size() > Amounts.DIMENSIONS_MAX) {
      return null;
    }
    long[] use = all.keySet().stream().mapToLong(name -> used.getOrDefault(name, 0L)).toArray();
    return new ResourcePool(Amounts.withZeros(all), use, allocations, status);
  }

  /** An open pool without allocations. */
  public static ResourcePool empty(Amounts capacity) {
    return new ResourcePool(capacity, new long[capacity.dimensions()], 0, PoolStatus.OPEN);
  }

  /** The number of dimensions. Other methods take an index below it. */
  public int dimensions() {
    return used.length;
  }

  public String name(int dimension) {
    return capacity.name(dimension);
  }

  /** It names every dimension, also one that has only a use. */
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

  /** The use of the dimension {@code name}; 0 if the pool lacks it. */
  public long used(String name) {
    for (int i = 0; i < used.length; i++) {
      if (name(i).equals(name)) {
        return used[i];
      }
    }
    return 0;
  }

  /** The use of the dimension that {@code amounts} have at {@code index}. */
  private long used(Amounts amounts, int index) {
    int own = capacity.indexOf(amounts, index, 0);
    return own < 0 ? 0 : used[own];
  }

  /** Whether a use exceeds its capacity, even if only by a reservation. */
  public boolean isOvercommitted() {
    for (int i = 0; i < used.length; i++) {
      if (used[i] > capacity.amount(i)) {
        return true;
      }
    }
    return false;
  }

  public long allocations() {
    return allocations;
  }

  public boolean isClosed() {
    return status.isClosed();
  }

  public PoolStatus status() {
    return status;
  }

  public PoolLabels labels() {
    return status.labels();
  }

  /** For each dimension of {@code wanted}, the use without the reservation. */
  public long[] unreservedUse(Amounts wanted) {
    long[] use = capacity.inDimensionsOf(wanted, used);
    long[] reserved = status.reserved().inDimensionsOf(wanted);
    Arrays.setAll(use, i -> use[i] - reserved[i]);
    return use;
  }

  /** Whether its capacity would hold {@code amounts} beside what is reserved. */
  public boolean couldReserve(Amounts amounts) {
    long[] all = capacity.inDimensionsOf(amounts);
    long[] reserved = status.reserved().inDimensionsOf(amounts);
    return IntStream.range(0, all.length).allMatch(i -> amounts.amount(i) <= all[i] - reserved[i]);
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

  /** The first dimension whose use would overflow with {@code amounts}; null if there is none. */
  public @Nullable String overflowOf(Amounts amounts) {
    for (int i = 0; i < amounts.dimensions(); i++) {
      if (amounts.amount(i) > Long.MAX_VALUE - used(amounts, i)) {
        return amounts.name(i);
      }
    }
    return null;
  }

  /** The pool with one more allocation; null if its {@code amounts} are not free. */
  public @Nullable ResourcePool allocate(Amounts amounts) {
    long[] sum = used.clone();
    int own = -1;
    for (int i = 0; i < amounts.dimensions(); i++) {
      own = capacity.indexOf(amounts, i, own + 1);
      if (own < 0 || amounts.amount(i) > capacity.amount(own) - used[own]) {
        return null;
      }
      sum[own] += amounts.amount(i);
    }
    return new ResourcePool(capacity, sum, allocations + 1, status);
  }

  /**
   * The pool with one more allocation, whatever its capacity; null if it would have too many
   * dimensions. No use may {@linkplain #overflowOf overflow}.
   */
  public @Nullable ResourcePool force(Amounts amounts) {
    SortedMap<String, Long> sum = used().byName();
    amounts.byName().forEach((name, amount) -> sum.merge(name, amount, Math::addExact));
    return of(capacity.byName(), sum, allocations + 1, status);
  }

  /** The pool without one of its allocations. */
  public ResourcePool free(Amounts amounts) {
    requireAllocated(allocations > 0, amounts);
    long[] rest = used.clone();
    boolean losesDimension = false;
    int own = -1;
    for (int i = 0; i < amounts.dimensions(); i++) {
      own = capacity.indexOf(amounts, i, own + 1);
      requireAllocated(own >= 0 && used[own] >= amounts.amount(i), amounts);
      rest[own] -= amounts.amount(i);
      losesDimension |= capacity.amount(own) == 0 && rest[own] == 0;
    }
    ResourcePool after = new ResourcePool(capacity, rest, allocations - 1, status);
    return losesDimension ? of(capacity, after.used(), after.allocations, status) : after;
  }

  /** The pool in which {@code amounts} more are reserved. The caller must allocate them too. */
  public ResourcePool reserving(Amounts amounts) {
    return withReserved(status.reserved().plus(1, amounts));
  }

  /** The pool without one of its reservations. */
  public ResourcePool freeReservation(Amounts amounts) {
    requireAllocated(status.reserved().covers(amounts), amounts);
    return withReserved(status.reserved().plus(-1, amounts)).free(amounts);
  }

  private ResourcePool withReserved(Amounts reserved) {
    return new ResourcePool(capacity, used, allocations, status.withReserved(reserved));
  }

  private void requireAllocated(boolean holds, Amounts amounts) {
    if (!holds) {
      throw new IllegalStateException(
          "the pool '%s' has not allocated '%s'".formatted(this, amounts));
    }
  }

  /** The pool with another capacity; null if it would have too many dimensions. */
  public @Nullable ResourcePool resized(Map<String, Long> newCapacity) {
    return of(newCapacity, used().byName(), allocations, status);
  }

  public ResourcePool withClosed(boolean isClosed) {
    return new ResourcePool(capacity, used, allocations, status.withClosed(isClosed));
  }

  public ResourcePool withLabels(PoolLabels labels) {
    return new ResourcePool(capacity, used, allocations, status.withLabels(labels));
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
        && status.equals(pool.status);
  }

  @Override
  public int hashCode() {
    return Objects.hash(capacity, Arrays.hashCode(used), allocations, status);
  }

  @Override
  public String toString() {
    return new String(text(), US_ASCII);
  }
}
