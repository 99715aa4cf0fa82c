package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.internal.wire.PoolText;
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

  /** The use after all differences, without reservations. */
  private final Map<String, BigInteger> use = new TreeMap<>();

  /** What moving rows give back. The use may be higher by this much until they have moved. */
  private final Map<String, BigInteger> leaving = new TreeMap<>();

  /** The use that is accepted even beyond the capacity, because it is not new. */
  private final Map<String, Long> tolerated = new TreeMap<>();

  /** The dimensions of which some row takes more, even if other rows free as much. */
  private final Set<String> gained = new TreeSet<>();

  /** Those that the pool has before or after the differences. */
  private final Set<String> dimensions = new TreeSet<>();

  /** The reservations that no difference frees. They are there while the rows allocate. */
  private final Map<String, BigInteger> standing = new TreeMap<>();

  /** The reservations that the differences make, and the rows that make them. */
  private final Map<String, BigInteger> reserving = new TreeMap<>();

  private int reservingRows;
  private @Nullable Key reserver;

  /** A row that will hold the key as a name. */
  private @Nullable Key namer;

  /** The text of its labels before the differences, plus that of those after them. */
  private int labelBytes;

  private long allocations;
  private boolean isWritten;
  private boolean wasName;

  /** What the key holds after all differences; null for a name. */
  private @Nullable KeyContent target;

  /** A row that will allocate from or reserve the pool. */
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
    List<Allocation> freed = KeyContent.heldOf(key, row.before());
    List<Allocation> taken = KeyContent.heldOf(key, row.after());
    Map<String, BigInteger> gain = new TreeMap<>();
    freed.forEach(
        each -> sum(KeyContent.isReservation(each) ? standing : gain, each.amounts(), -1));
    taken.forEach(
        each -> sum(KeyContent.isReservation(each) ? reserving : gain, each.amounts(), 1));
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
    if (taken.stream().anyMatch(each -> each.kind() == Allocation.Kind.NAME)) {
      namer = row.key();
    }
    if (!taken.stream().allMatch(each -> each.kind() == Allocation.Kind.NAME)) {
      taker = row.key();
    }
    if (taken.stream().anyMatch(KeyContent::isReservation)) {
      reserver = row.key();
      reservingRows++;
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
    return !isWritten && taker == null && namer == null;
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
      sum(use, pool.reserved(), -1);
      sum(standing, pool.reserved(), 1);
      allocations += pool.allocations();
      wasName = pool.isName();
      dimensions.addAll(pool.dimensions());
      labelBytes += PoolText.terms(pool.labels()).length();
    }
    if (!isWritten) {
      target = KeyContent.unlessName(present);
    }
    standing.values().removeIf(amount -> amount.signum() <= 0);
    tolerated.putAll(sourceUse.toMap());
    Pool next = KeyContent.pool(target);
    if (next != null) {
      dimensions.addAll(next.dimensions());
      labelBytes += PoolText.terms(next.labels()).length();
    }
    dimensions.addAll(use.keySet());
    dimensions.addAll(reserving.keySet());
    if (pool != null && next != null) {
      pool.dimensions().stream()
          .filter(name -> !gained.contains(name))
          .filter(name -> next.capacity().get(name) >= pool.capacity().get(name))
          .forEach(name ->
              tolerated.merge(name, pool.used().get(name) - pool.reserved().get(name), Math::max));
    }
  }

  /** Why the differences cannot be applied, if so. */
  Optional<String> problem(boolean isIncluded) {
    Pool pool = KeyContent.pool(target);
    if (namer != null && taker == null) {
      return target == null && allocations == 1
          ? Optional.empty()
          : Optional.of(
              "%s needs the name %s, but %s; delete that first"
                  .formatted(
                      namer, key, target == null ? "another row holds it" : "the key exists"));
    }
    if (namer != null) {
      return Optional.of(
          "%s needs %s as a name, but %s needs it as a pool".formatted(namer, key, taker));
    }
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
    if (pool.isClosed() && (gainer != null || reserver != null) && !isIncluded) {
      return Optional.of(
          "%s needs the closed pool %s; open it first, or include it"
              .formatted(gainer == null ? reserver : gainer, key));
    }
    return exceeded(pool, Map.of())
        .filter(name -> exceeds(name, BigInteger.ZERO, tolerated.getOrDefault(name, 0L)))
        .findFirst()
        .map(name ->
            "the pool %s would use %,d of %s, but have only %,d; free some of it first"
                .formatted(key, use.get(name), name, pool.capacity().get(name)))
        .or(() -> reservationProblem(pool, isIncluded));
  }

  private Optional<String> reservationProblem(Pool pool, boolean isIncluded) {
    if (reserver != null && !standing.isEmpty()) {
      return Optional.of(
          "%s needs to reserve the pool %s, but a row that stays has reserved it; delete that first"
              .formatted(reserver, key));
    }
    if (reserving.entrySet().stream()
        .anyMatch(each -> exceeds(each.getKey(), each.getValue(), Long.MAX_VALUE))) {
      return Optional.of(
          "with its reservation, the use of the pool %s would reach 2^63".formatted(key));
    }
    if (!isIncluded && !beyondCapacity(pool).equals(Amounts.NONE)) {
      return Optional.of(
          "%s needs to reserve %s in the pool %s, which is smaller; enlarge it first, or include it"
              .formatted(reserver, beyondCapacity(pool), key));
    }
    return exceeded(pool, standing)
        .filter(name -> !isIncluded && gained.contains(name) && standing.containsKey(name))
        .findFirst()
        .map(name ->
            "%s needs %s that is reserved in the pool %s; try later, or include the pool"
                .formatted(gainer, name, key));
  }

  private Amounts beyondCapacity(Pool pool) {
    Map<String, Long> beyond = new TreeMap<>();
    reserving.forEach((name, amount) -> beyond.put(name, amount.longValueExact()));
    beyond.entrySet().removeIf(each -> each.getValue() <= pool.capacity().get(each.getKey()));
    return Amounts.of(beyond);
  }

  PoolPlan plan() {
    int bytes =
        key.toBytes().length
            + labelBytes
            + TERM_BYTES_MAX
            + dimensions.stream().mapToInt(name -> 2 * name.length() + TERM_BYTES_MAX).sum()
            + Stream.concat(standing.keySet().stream(), reserving.keySet().stream())
                .mapToInt(name -> name.length() + TERM_BYTES_MAX)
                .sum();
    Pool pool = KeyContent.pool(target);
    if (pool == null) {
      // A row that keeps its name need not free it meanwhile.
      return PoolPlan.withoutPool(isWritten || gainer != null, bytes);
    }
    Set<String> exceeded = exceeded(pool, standing).collect(Collectors.toSet());
    Map<String, BigInteger> meanwhile = new TreeMap<>(standing);
    leaving.forEach((name, amount) -> meanwhile.merge(name, amount, BigInteger::add));
    boolean isTight = wasName || !exceeded(pool, meanwhile).allMatch(exceeded::contains);
    var reservations = new PoolPlan.Reserving(reservingRows > 1, beyondCapacity(pool));
    return new PoolPlan(isTight, exceeded, target, reservations, bytes);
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
