package dev.ordinal.client.internal.wire;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Pool;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Implements {@link Pool} by arrays. */
public final class PoolState implements Pool {
  private final PoolShape shape;

  /** By the dimensions of the shape. */
  private final long[] used;

  private final long allocations;

  /** Takes {@code used} over. */
  public PoolState(PoolShape shape, long[] used, long allocations) {
    this.shape = shape;
    this.used = used;
    this.allocations = allocations;
  }

  @Override
  public List<String> dimensions() {
    return IntStream.range(0, used.length).mapToObj(shape::name).toList();
  }

  @Override
  public Amounts capacity() {
    return shape.capacity();
  }

  @Override
  public Amounts used() {
    return shape.amounts(used);
  }

  @Override
  public Amounts free() {
    long[] free = new long[used.length];
    for (int i = 0; i < free.length; i++) {
      free[i] = freeAt(i);
    }
    return shape.amounts(free);
  }

  @Override
  public long free(String dimension) {
    int index = shape.indexOf(dimension);
    return index < 0 ? 0 : freeAt(index);
  }

  private long freeAt(int dimension) {
    return Math.max(0, shape.capacity(dimension) - used[dimension]);
  }

  @Override
  public Map<String, String> labels() {
    return shape.labels();
  }

  @Override
  public long allocations() {
    return allocations;
  }

  @Override
  public boolean isClosed() {
    return shape.state() != PoolShape.State.OPEN;
  }

  @Override
  public boolean isName() {
    return shape.state() == PoolShape.State.NAME;
  }

  @Override
  public boolean isOvercommitted() {
    return IntStream.range(0, used.length)
        .anyMatch(i -> used[i] - shape.reserved(i) > shape.capacity(i));
  }

  @Override
  public boolean isReserved() {
    return shape.isReserved();
  }

  @Override
  public Amounts reserved() {
    return shape.reserved();
  }

  @Override
  public boolean isReservationFree() {
    return isReserved()
        && IntStream.range(0, used.length)
            .allMatch(i -> shape.reserved(i) == 0 || used[i] <= shape.capacity(i));
  }

  @Override
  public boolean fits(Amounts amounts) {
    return !isClosed() && Internals.isWithin(amounts, this::free);
  }

  /** The pool with one more allocation. It must have all dimensions of {@code amounts}. */
  public PoolState plus(Amounts amounts) {
    long[] sum = new long[used.length];
    Arrays.setAll(sum, i -> saturatedSum(used[i], amounts.get(shape.name(i))));
    return new PoolState(shape, sum, allocations + 1);
  }

  private static long saturatedSum(long one, long other) {
    return one + Math.min(other, Long.MAX_VALUE - one);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PoolState pool
        && allocations == pool.allocations
        && Arrays.equals(used, pool.used)
        && shape.equals(pool.shape);
  }

  @Override
  public int hashCode() {
    return Objects.hash(shape, Arrays.hashCode(used), allocations);
  }

  /** Use and capacity, such as {@code cpu=500/4000 memory=0/8192 allocations=1}. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < used.length; i++) {
      text.append(shape.name(i)).append('=').append(used[i]);
      text.append('/').append(shape.capacity(i)).append(' ');
    }
    text.append("allocations=").append(allocations);
    reserved().toMap().forEach((name, amount) -> text.append(" reserved:" + name + ":" + amount));
    text.append(PoolText.terms(labels()));
    return text + (isName() ? " exclusive" : "") + (isClosed() ? " closed" : "");
  }
}
