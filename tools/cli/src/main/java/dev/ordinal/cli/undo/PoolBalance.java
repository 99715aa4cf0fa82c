package dev.ordinal.cli.undo;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a set of differences does to one pool. Its sums can exceed 64 bits. */
final class PoolBalance {
  /** The digits and signs of one dimension in the text of a pool, or of its other terms. */
  private static final int TERM_BYTES_MAX = 72;

  private final Key key;

  /** The use after all differences. */
  private final Map<String, BigInteger> use = new TreeMap<>();

  /** What moving rows give back. The use may be higher by this much until they have moved. */
  private final Map<String, BigInteger> leaving = new TreeMap<>();

  /** The use that is accepted even beyond the capacity, because it is not new. */
  private final Map<String, Long> tolerated = new TreeMap<>();

  /** The dimensions of which some row takes more, even if other rows free as much. */
  private final Set<String> gained = new TreeSet<>();

  /** Those that the pool has before or after the differences. */
  private final Set<String> dimensions = new TreeSet<>();

  private long allocations;
  private boolean isWritten;

  /** What the key holds after all differences. */
  private @Nullable KeyContent target;

  /** A row that will allocate from the pool. */
  private @Nullable Key taker;

  /** A row that will hold more than it does. */
  private @Nullable Key gainer;

  PoolBalance(Key key) {
    this.key = key;
  }

  /** Adds the difference of the pool's own key. */
  void become(@Nullable KeyContent after) {
    isWritten = true;
    target = after;
  }

  /** Adds the difference of a row. */
  void add(KeyDifference row) {
    List<Amounts> freed = KeyContent.heldOf(key, row.before());
    List<Amounts> taken = KeyContent.heldOf(key, row.after());
    Map<String, BigInteger> gain = new TreeMap<>();
    freed.forEach(amounts -> sum(gain, amounts, -1));
    taken.forEach(amounts -> sum(gain, amounts, 1));
    allocations += taken.size() - freed.size();
    gain.forEach((dimension, amount) -> {
      use.merge(dimension, amount, BigInteger::add);
      if (amount.signum() > 0) {
        gained.add(dimension);
      }
      if (row.isMove() && amount.signum() < 0) {
        leaving.merge(dimension, amount.negate(), BigInteger::add);
      }
    });
    if (!taken.isEmpty()) {
      taker = row.key();
    }
    if (taken.size() > freed.size() || gain.values().stream().anyMatch(each -> each.signum() > 0)) {
      gainer = row.key();
    }
  }

  private static void sum(Map<String, BigInteger> sums, Amounts amounts, int sign) {
    amounts
        .toMap()
        .forEach(
            (name, amount) -> sums.merge(name, BigInteger.valueOf(sign * amount), BigInteger::add));
  }

  /** Such a pool cannot refuse, and the caller may have no right to read it. */
  boolean isOnlyFreed() {
    return !isWritten && taker == null;
  }

  /**
   * Adds what the key holds now. Call it once, after all differences.
   *
   * @param sourceUse its use in the state that is restored, if it was overcommitted there
   */
  void startFrom(@Nullable KeyContent present, Amounts sourceUse) {
    Pool pool = KeyContent.pool(present);
    if (pool != null) {
      sum(use, pool.used(), 1);
      allocations += pool.allocations();
      dimensions.addAll(pool.dimensions());
    }
    if (!isWritten) {
      target = pool == null ? null : present;
    }
    tolerated.putAll(sourceUse.toMap());
    Pool next = KeyContent.pool(target);
    if (next != null) {
      dimensions.addAll(next.dimensions());
    }
    dimensions.addAll(use.keySet());
    if (pool != null && next != null) {
      pool.dimensions().stream()
          .filter(name -> !gained.contains(name))
          .filter(name -> next.capacity().get(name) >= pool.capacity().get(name))
          .forEach(name -> tolerated.merge(name, pool.used().get(name), Math::max));
    }
  }

  /** Why the differences cannot be applied, if so. */
  Optional<String> problem(boolean mayOpen) {
    Pool pool = KeyContent.pool(target);
    if (pool == null && taker != null) {
      return Optional.of(
          "%s needs the pool %s; create it first, or include it".formatted(taker, key));
    }
    if (pool == null) {
      return allocations <= 0
          ? Optional.empty()
          : Optional.of(
              ("the pool %s would be deleted, but rows that stay hold allocations of it (%,d);"
                      + " delete them first, or include them")
                  .formatted(key, allocations));
    }
    if (pool.isClosed() && gainer != null && !mayOpen) {
      return Optional.of(
          "%s needs the closed pool %s; open it first, or include it".formatted(gainer, key));
    }
    return exceeded(pool, Map.of())
        .filter(name -> exceeds(name, BigInteger.ZERO, tolerated.getOrDefault(name, 0L)))
        .findFirst()
        .map(name ->
            "the pool %s would use %,d of %s, but have only %,d; free some of it first"
                .formatted(key, use.get(name), name, pool.capacity().get(name)));
  }

  PoolPlan plan() {
    int bytes =
        key.toBytes().length
            + TERM_BYTES_MAX
            + dimensions.stream().mapToInt(name -> 2 * name.length() + TERM_BYTES_MAX).sum();
    Pool pool = KeyContent.pool(target);
    if (pool == null) {
      return new PoolPlan(true, Set.of(), null, bytes);
    }
    Set<String> overcommitted = exceeded(pool, Map.of()).collect(Collectors.toSet());
    boolean isTight = !exceeded(pool, leaving).allMatch(overcommitted::contains);
    return new PoolPlan(isTight, overcommitted, pool.isClosed() ? target : null, bytes);
  }

  /** The dimensions whose use, with {@code extra}, is beyond their capacity. */
  private Stream<String> exceeded(Pool pool, Map<String, BigInteger> extra) {
    return use.keySet().stream()
        .filter(name ->
            exceeds(name, extra.getOrDefault(name, BigInteger.ZERO), pool.capacity().get(name)));
  }

  private boolean exceeds(String dimension, BigInteger extra, long limit) {
    BigInteger needed = use.getOrDefault(dimension, BigInteger.ZERO).add(extra);
    return needed.compareTo(BigInteger.valueOf(limit)) > 0;
  }
}
