package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A copy of the whole state that a transaction works on. */
final class ModelDraft {
  private final NavigableMap<Key, KeyState> before;
  private final int deletedKeysMax;
  private NavigableMap<Key, KeyState> now;
  private NavigableMap<Key, Tenure> written = new TreeMap<>();
  private Map<ModelLeases.Claim, Long> claims;
  private final ModelLeases leases;
  private final FeatureLevel level;

  /** The keys that got a new value or new allocations, and kept their lease. */
  private final Set<Key> rewritten = new TreeSet<>();

  /** Those of its own operations: a copy begins without any. */
  private final List<Placement> placements = new ArrayList<>();

  /** By row, what meets its postponed demands. */
  private final Map<Key, Supplier<@Nullable Refusal>> postponed = new LinkedHashMap<>();

  private ModelAlternative alternative;
  private long keptBytes;

  ModelDraft(
      NavigableMap<Key, KeyState> before,
      int deletedKeysMax,
      ModelLeases leases,
      FeatureLevel level) {
    this.level = level;
    this.leases = leases;
    this.before = before;
    this.deletedKeysMax = deletedKeysMax;
    this.now = new TreeMap<>(before);
    this.claims = leases.claims();
    this.alternative = new ModelAlternative(before, before, level);
  }

  /**
   * A draft for one alternative. If it {@code postpones}, demands wait for {@link #meetPostponed}.
   */
  ModelDraft copy(Alternative next, boolean postpones) {
    ModelDraft copy = new ModelDraft(before, deletedKeysMax, leases, level);
    copy.become(this);
    copy.alternative = new ModelAlternative(before, now, level);
    copy.alternative.postpones = postpones;
    copy.alternative.forces =
        next.operations().stream()
            .flatMap(each -> Objects.requireNonNullElse(each.demands(), List.<Demand>of()).stream())
            .anyMatch(each -> each.kind() == Demand.Kind.FORCED);
    return copy;
  }

  void become(ModelDraft other) {
    now = new TreeMap<>(other.now);
    written = new TreeMap<>(other.written);
    claims = new HashMap<>(other.claims);
    rewritten.addAll(other.rewritten);
  }

  NavigableMap<Key, KeyState> state() {
    return now;
  }

  /** How long what is written stays. */
  NavigableMap<Key, Tenure> tenures() {
    return written;
  }

  /** What leases have claimed of counters, never 0. */
  Map<ModelLeases.Claim, Long> claims() {
    return claims;
  }

  /** What is written and was there before or is there now. */
  NavigableMap<Key, KeyState> effects() {
    NavigableMap<Key, KeyState> effects = new TreeMap<>();
    for (Key key : touched()) {
      if (before.containsKey(key) || now.containsKey(key)) {
        effects.put(key, now.getOrDefault(key, KeyState.DELETED));
      }
    }
    return effects;
  }

  /** The keys that it has written or deleted. */
  Set<Key> touched() {
    Set<Key> keys = new TreeSet<>(written.keySet());
    keys.addAll(rewritten);
    return keys;
  }

  @Nullable Refusal check(Guard guard) {
    KeyState state = guard instanceof Guard.OnKey present ? now.get(present.key()) : null;
    return switch (guard) {
      case Guard.Exists(Key key) -> state != null ? null : new Refusal.GuardFailed(key);
      case Guard.Absent(Key key) -> state == null ? null : new Refusal.GuardFailed(key);
      case Guard.ValueEquals(Key key, Value value) ->
          state != null && Objects.equals(state.asValue(), value)
              ? null
              : new Refusal.GuardFailed(key);
      case Guard.CounterAtLeast(Key key, long bound) ->
          counterGuard(key, state, bound, bound, Long.MAX_VALUE);
      case Guard.CounterAtMost(Key key, long bound) ->
          counterGuard(key, state, bound, Long.MIN_VALUE, bound);
      case Guard.LeaseAlive(long lease) ->
          leases.isAlive(lease) ? null : new Refusal.LeaseEnded(lease);
    };
  }

  private static @Nullable Refusal counterGuard(
      Key key, @Nullable KeyState state, long bound, long low, long high) {
    if (!(state instanceof KeyState.Counter counter)) {
      return new Refusal.NotACounter(key);
    }
    if (low <= counter.value() && counter.value() <= high) {
      return null;
    }
    long off = big(bound).subtract(big(counter.value())).abs().longValue();
    return new Refusal.CounterGuardFailed(key, off, counter.value());
  }

  @Nullable Refusal perform(Operation operation) {
    switch (operation) {
      case Operation.Put put -> {
        return putValue(put);
      }
      case Operation.Delete(Key key, var blind) -> delete(key);
      case Operation.DeleteRange(KeyRange range, var blind) -> {
        List<Key> doomed = now.keySet().stream().filter(range::contains).toList();
        Set<Key> then = touched();
        then.addAll(doomed);
        if (then.size() > deletedKeysMax) {
          return new Refusal.RangeTooLarge(range);
        }
        doomed.forEach(this::delete);
      }
      case Operation.CreatePool(Key key, Amounts capacity, _) -> {
        return pools().create(key, capacity);
      }
      case Operation.ChangePool(Key key, var capacity, var closed, _) -> {
        return pools().change(key, capacity, closed);
      }
      case Operation.SetCapacity(Key key, String dimension, long capacity) -> {
        return pools().setCapacity(key, dimension, capacity);
      }
      case Operation.LabelPool(Key key, var changes) -> {
        return pools().label(key, changes);
      }
      case Operation.UpdateValue(Key key, Value value, _) -> {
        return perform(new Step.Update(key, value, null));
      }
      case Operation.Extend(Key key, long ttl, _) -> {
        return extend(key, ttl);
      }
      case Operation.Reallocate move -> {
        return reallocate(move);
      }
      case Operation.DeleteHolders(Key pool, KeyRange range) ->
          ModelPools.holders(now, pool, range).forEach(this::delete);
      case Operation.Add(Key key, long delta) -> {
        return move(key, delta, claims);
      }
      case Operation.Claim(Key key, long delta, long lease) -> {
        return claim(new ModelLeases.Claim(lease, key), delta);
      }
      case Operation.CreateCounter(Key key, long initial, Bounds bounds, var blind) -> {
        if (now.containsKey(key)) {
          return new Refusal.CounterExists(key);
        }
        return setCounter(key, initial, bounds);
      }
      case Operation.SetBounds(Key key, Bounds bounds, var blind) -> {
        if (!(now.get(key) instanceof KeyState.Counter counter)) {
          return new Refusal.NotACounter(key);
        }
        return setCounter(key, counter.value(), bounds);
      }
    }
    return null;
  }

  @Nullable Refusal perform(Step write) {
    if (!(write instanceof Step.Update(Key key, Value value, Tenure tenure))) {
      return perform((Operation) write);
    }
    if (!now.containsKey(key)) {
      return new Refusal.GuardFailed(key);
    }
    if (!(now.get(key) instanceof KeyState.Stored(Value old, var allocations))) {
      return checkOverwrite(key);
    }
    keptBytes += value == null ? old.length() : 0;
    Value next = value == null ? old : value;
    if (tenure != null) {
      return perform(new Operation.Put(key, next, true, tenure));
    }
    now.put(key, new KeyState.Stored(next, allocations));
    rewritten.add(key);
    return null;
  }

  private @Nullable Refusal putValue(Operation.Put put) {
    Key key = put.key();
    List<ModelLeases.Attachment> others = attachments();
    others.removeIf(other -> other.key().equals(key));
    Refusal refusal = checkOverwrite(key);
    refusal = refusal != null ? refusal : leases.check(key, put.tenure(), others);
    if (refusal != null) {
      return refusal;
    }
    KeyState.Stored row = new KeyState.Stored(put.value(), allocationsOf(key));
    now.put(key, row);
    written.put(key, put.tenure());
    List<Demand> demands = put.demands();
    return demands == null ? checkEnds(key) : allocate(key, demands, KeyRange.EVERYTHING);
  }

  private @Nullable Refusal extend(Key key, long ttl) {
    Long remaining =
        switch (written.get(key)) {
          case null -> leases.remaining(key);
          case Tenure.Limited limited -> Long.valueOf(limited.ttlMillis());
          case Tenure.Forever _, Tenure.Leased _ -> null;
        };
    return remaining != null && now.get(key) instanceof KeyState.Stored(Value value, _)
        ? putValue(
            new Operation.Put(key, value, true, new Tenure.Limited(Math.max(ttl, remaining))))
        : new Refusal.GuardFailed(key);
  }

  private @Nullable Refusal reallocate(Operation.Reallocate move) {
    Key key = move.key();
    KeyRange replaced = move.replaced();
    Refusal refusal = perform(new Step.Update(key, null, null));
    if (refusal == null && replaced != null) {
      refusal = meetPostponed(KeyRange.of(key));
    }
    return refusal != null
        ? refusal
        : allocate(key, move.demands(), replaced == null ? KeyRange.EVERYTHING : replaced);
  }

  private @Nullable Refusal allocate(Key key, List<Demand> demands, KeyRange replaced) {
    KeyState.Stored row = (KeyState.Stored) Objects.requireNonNull(now.get(key));
    if (!level.isAtLeast(FeatureLevel.V0_8)) {
      Refusal refusal = pools().allocateAtLevel07(key, row, demands);
      placements.add(placement(key, allocationsOf(key)));
      return refusal;
    }
    postponed.remove(key);
    List<Allocation> kept = new ArrayList<>(row.allocations());
    kept.removeIf(each -> replaced.contains(each.pool()));
    List<Allocation> freed = new ArrayList<>(row.allocations());
    freed.removeAll(kept);
    now.put(key, new KeyState.Stored(row.value(), kept));
    free(freed);
    if (kept.size() + demands.stream().mapToInt(Demand::distinct).sum() > 32) {
      return new Refusal.OnPool(key, PoolProblem.ROW_FULL, "", 0, 32);
    }
    int place = placements.size();
    placements.add(placement(key, List.of()));
    postponed.put(
        key,
        () -> {
          ModelDemands trial = new ModelDemands(alternative, now, key, freed);
          Refusal refusal = trial.meet(demands);
          pools().recount(trial.made());
          placements.set(place, placement(key, trial.made()));
          return refusal != null ? refusal : checkEnds(key);
        });
    return alternative.postpones ? null : meetPostponed(KeyRange.of(key));
  }

  private static Placement placement(Key row, List<Allocation> made) {
    return new Placement(row, made.stream().map(Allocation::pool).toList());
  }

  @Nullable Refusal meetPostponed(KeyRange rows) {
    Refusal refusal = null;
    for (Key row : postponed.keySet().stream().filter(rows::contains).toList()) {
      refusal = refusal != null ? refusal : Objects.requireNonNull(postponed.remove(row)).get();
    }
    return refusal;
  }

  /** A reservation needs a row that ends by itself. */
  private @Nullable Refusal checkEnds(Key row) {
    boolean ends =
        written.containsKey(row)
            ? !Tenure.FOREVER.equals(written.get(row))
            : leases.byKey().containsKey(row);
    return ends || !reserves(allocationsOf(row))
        ? null
        : new Refusal.OnPool(row, PoolProblem.ENDLESS_RESERVATION);
  }

  private static boolean reserves(List<Allocation> allocations) {
    return allocations.stream().anyMatch(each -> each.kind() == Allocation.Kind.RESERVATION);
  }

  private void free(List<Allocation> freed) {
    freed.stream()
        .filter(each -> each.kind() == Allocation.Kind.ORDINARY && reserves(freed))
        .forEach(each -> alternative.leftByWaitingRows.add(each.pool()));
    pools().recount(freed);
  }

  private @Nullable Refusal checkOverwrite(Key key) {
    return switch (now.getOrDefault(key, KeyState.DELETED)) {
      case KeyState.Counter _ -> new Refusal.IsACounter(key);
      case KeyState.Pool _ -> new Refusal.OnPool(key, PoolProblem.OVERWRITTEN);
      case KeyState.Stored _, KeyState.Deleted _ -> null;
    };
  }

  private List<Allocation> allocationsOf(Key key) {
    return now.getOrDefault(key, KeyState.DELETED).allocations();
  }

  ModelPools pools() {
    return new ModelPools(now, this::put, level);
  }

  List<Placement> placements() {
    return placements;
  }

  int valueBytes(Key key) {
    return now.get(key) instanceof KeyState.Stored(Value value, _) ? value.length() : 0;
  }

  long keptBytes() {
    return keptBytes;
  }

  /** What is written with a lease or claimed with one, and with which. */
  private List<ModelLeases.Attachment> attachments() {
    List<ModelLeases.Attachment> attachments = new ArrayList<>();
    written.forEach((key, tenure) -> attachments.add(new ModelLeases.Attachment(key, tenure)));
    for (ModelLeases.Claim claim : claims.keySet()) {
      Tenure tenure = new Tenure.Leased(claim.lease());
      attachments.add(new ModelLeases.Attachment(claim.counter(), tenure));
    }
    return attachments;
  }

  private @Nullable Refusal claim(ModelLeases.Claim claim, long delta) {
    if (!(now.get(claim.counter()) instanceof KeyState.Counter)) {
      return new Refusal.NotACounter(claim.counter());
    }
    long before = claims.getOrDefault(claim, 0L);
    Refusal refusal =
        before == 0
            ? leases.check(claim.counter(), new Tenure.Leased(claim.lease()), attachments())
            : null;
    if (refusal != null) {
      return refusal;
    }
    BigInteger sum = big(before).add(big(delta));
    if (sum.bitLength() >= Long.SIZE) {
      return new Refusal.LeaseFull(claim.lease());
    }
    Map<ModelLeases.Claim, Long> after = new HashMap<>(claims);
    after.put(claim, sum.longValueExact());
    after.values().removeIf(amount -> amount == 0);
    return move(claim.counter(), delta, after);
  }

  private @Nullable Refusal move(Key key, long delta, Map<ModelLeases.Claim, Long> after) {
    if (!(now.get(key) instanceof KeyState.Counter(long value, Bounds bounds))) {
      return new Refusal.NotACounter(key);
    }
    BigInteger sum = big(value).add(big(delta));
    BigInteger over = beyond(key, sum, bounds, after);
    if (over.signum() > 0) {
      return new Refusal.Bound(key, over.longValue(), value);
    }
    put(key, new KeyState.Counter(sum.longValueExact(), bounds));
    claims = after;
    return null;
  }

  /** How far the counter can get out of its bounds by the end of leases, of whichever it may be. */
  private static BigInteger beyond(
      Key key, BigInteger value, Bounds bounds, Map<ModelLeases.Claim, Long> claims) {
    BigInteger least = value;
    BigInteger most = value;
    for (Map.Entry<ModelLeases.Claim, Long> claim : claims.entrySet()) {
      if (claim.getKey().counter().equals(key)) {
        least = least.subtract(big(claim.getValue()).max(BigInteger.ZERO));
        most = most.subtract(big(claim.getValue()).min(BigInteger.ZERO));
      }
    }
    return most.subtract(big(bounds.high())).max(big(bounds.low()).subtract(least));
  }

  private @Nullable Refusal setCounter(Key key, long value, Bounds bounds) {
    if (beyond(key, big(value), bounds, claims).signum() > 0) {
      return new Refusal.OutOfBounds(key, value);
    }
    put(key, new KeyState.Counter(value, bounds));
    return null;
  }

  private void put(Key key, KeyState state) {
    now.compute(key, (_, _) -> state.exists() ? state : null);
    written.put(key, Tenure.FOREVER);
  }

  private void delete(Key key) {
    List<Allocation> freed = allocationsOf(key);
    now.remove(key);
    postponed.remove(key);
    free(freed);
    written.put(key, Tenure.FOREVER);
    claims = new HashMap<>(claims);
    claims.keySet().removeIf(claim -> claim.counter().equals(key));
  }

  private static BigInteger big(long number) {
    return BigInteger.valueOf(number);
  }
}
