package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a set of differences does to one pool. Its sums can exceed 64 bits. */
final class PoolBalance {
  private final Key key;

  /** The use after all differences. */
  private final Map<String, BigInteger> use = new TreeMap<>();

  /** What moving rows give back. The use may be higher by this much until they have moved. */
  private final Map<String, BigInteger> leaving = new TreeMap<>();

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
    List<Amounts> freed = heldBy(row.before());
    List<Amounts> taken = heldBy(row.after());
    Map<String, BigInteger> gain = new TreeMap<>();
    freed.forEach(amounts -> sum(gain, amounts, -1));
    taken.forEach(amounts -> sum(gain, amounts, 1));
    allocations += taken.size() - freed.size();
    gain.forEach((dimension, amount) -> {
      use.merge(dimension, amount, BigInteger::add);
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

  private List<Amounts> heldBy(@Nullable KeyContent row) {
    return KeyContent.allocations(row).stream()
        .filter(each -> each.pool().equals(key))
        .map(Allocation::amounts)
        .toList();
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

  /** Adds what the key holds now. Call it once, after all differences. */
  void startFrom(@Nullable KeyContent present) {
    Pool pool = KeyContent.pool(present);
    if (pool != null) {
      sum(use, pool.used(), 1);
      allocations += pool.allocations();
    }
    if (!isWritten) {
      target = pool == null ? null : present;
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
        .map(name ->
            "the pool %s would use %,d of %s, but have only %,d; free some of it first"
                .formatted(key, use.get(name), name, pool.capacity().get(name)));
  }

  /** Whether moving rows must leave the pool before it changes, or before others arrive. */
  boolean isTight() {
    Pool pool = KeyContent.pool(target);
    return pool == null || exceeded(pool, leaving).isPresent();
  }

  private Optional<String> exceeded(Pool pool, Map<String, BigInteger> extra) {
    for (Map.Entry<String, BigInteger> each : use.entrySet()) {
      BigInteger needed = each.getValue().add(extra.getOrDefault(each.getKey(), BigInteger.ZERO));
      if (needed.compareTo(BigInteger.valueOf(pool.capacity().get(each.getKey()))) > 0) {
        return Optional.of(each.getKey());
      }
    }
    return Optional.empty();
  }

  /** The pool after all differences, if it is closed then. */
  Optional<KeyContent> ifClosed() {
    Pool pool = KeyContent.pool(target);
    return pool != null && pool.isClosed() ? Optional.ofNullable(target) : Optional.empty();
  }
}
