package dev.ordinal.placer.request;

import dev.ordinal.journal.pool.Amounts;
import java.util.List;
import java.util.SortedMap;

/** Amounts whose names are strings, so that a search can look them up in many pools. */
public final class Size {
  public static final Size NONE = new Size(Amounts.NONE);

  private final Amounts amounts;
  private final List<String> names;
  private final long[] numbers;

  public Size(Amounts amounts) {
    this.amounts = amounts;
    SortedMap<String, Long> byName = amounts.byName();
    this.names = byName.keySet().stream().map(String::intern).toList();
    this.numbers = byName.values().stream().mapToLong(Long::longValue).toArray();
  }

  public Amounts amounts() {
    return amounts;
  }

  /** The names of the dimensions, ascending. */
  public List<String> names() {
    return names;
  }

  public long number(int dimension) {
    return numbers[dimension];
  }

  public boolean isEmpty() {
    return numbers.length == 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Size size && amounts.equals(size.amounts);
  }

  @Override
  public int hashCode() {
    return amounts.hashCode();
  }

  @Override
  public String toString() {
    return isEmpty() ? "a place" : amounts.toString();
  }
}
