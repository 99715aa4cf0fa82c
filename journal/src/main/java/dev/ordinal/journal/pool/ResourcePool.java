package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The capacity and the use of a pool, as in {@code cpu=500/4000 memory=0/8192 allocations=1
 * closed}. Dimensions are ascending, and none has the capacity 0. Invariant: no use exceeds its
 * capacity.
 */
public final class ResourcePool {

  private final byte[] text;

  private ResourcePool(byte[] text) {
    this.text = text;
  }

  /** Takes over the {@link #text} of a pool, without a check. */
  public static ResourcePool wrap(byte[] text) {
    return new ResourcePool(text);
  }

  /** {@code capacity} must cover {@code used}. */
  public static ResourcePool of(Amounts capacity, Amounts used, long allocations, boolean closed) {
    if (!capacity.covers(used)) {
      throw new IllegalArgumentException(
          "a pool of '%s' cannot use '%s'".formatted(capacity, used));
    }
    Map<String, Long> use = used.byName();
    StringJoiner text = new StringJoiner(" ");
    capacity
        .byName()
        .forEach((name, all) -> text.add(name + "=" + use.getOrDefault(name, 0L) + "/" + all));
    text.add("allocations=" + allocations + (closed ? " closed" : ""));
    return new ResourcePool(text.toString().getBytes(US_ASCII));
  }

  public Amounts capacity() {
    return column(Terms::capacity);
  }

  public Amounts used() {
    return column(Terms::amount);
  }

  private Amounts column(Function<Terms, Long> number) {
    SortedMap<String, Long> all = new TreeMap<>();
    for (Terms terms = new Terms(text); nextDimension(terms); ) {
      all.put(terms.name(), number.apply(terms));
    }
    return Amounts.canonical(all);
  }

  /** Returns false at the term that counts the allocations. */
  private static boolean nextDimension(Terms terms) {
    return terms.next() && terms.hasCapacity();
  }

  public long allocations() {
    Terms terms = new Terms(text);
    while (nextDimension(terms)) {
      // The count follows the dimensions.
    }
    return terms.amount();
  }

  /** The text of an open pool ends with a digit. */
  public boolean isClosed() {
    return text[text.length - 1] > '9';
  }

  /** Returns null if {@code amounts} are free. */
  public @Nullable Shortage shortageOf(Amounts amounts) {
    Terms own = new Terms(text);
    boolean isHere = nextDimension(own);
    for (Terms wanted = new Terms(amounts.text()); wanted.next(); ) {
      while (isHere && own.compareName(wanted) < 0) {
        isHere = nextDimension(own);
      }
      long free = isHere && own.compareName(wanted) == 0 ? own.capacity() - own.amount() : 0;
      if (free < wanted.amount()) {
        return new Shortage(wanted.name(), wanted.amount(), free);
      }
    }
    return null;
  }

  /** The pool with one more allocation; null if its {@code amounts} are not free. */
  public @Nullable ResourcePool allocate(Amounts amounts) {
    return plus(amounts, 1);
  }

  /** The pool without one of its allocations. */
  public ResourcePool free(Amounts amounts) {
    ResourcePool rest = plus(amounts, -1);
    if (rest == null) {
      throw new IllegalStateException(
          "the pool '%s' has not allocated '%s'".formatted(this, amounts));
    }
    return rest;
  }

  private @Nullable ResourcePool plus(Amounts amounts, int sign) {
    byte[] sum = PoolSum.of(text, amounts.text(), sign);
    return sum == null ? null : new ResourcePool(sum);
  }

  /** The bytes themselves, for encoders; the caller must not change them. */
  public byte[] text() {
    return text;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ResourcePool pool && Arrays.equals(text, pool.text);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(text);
  }

  @Override
  public String toString() {
    return new String(text, US_ASCII);
  }
}
