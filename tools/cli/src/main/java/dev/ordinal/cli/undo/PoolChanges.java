package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.LeasedRow;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Pool;
import dev.ordinal.client.StoredValues;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the differences of pools and allocations, and writes them in the order of their
 * dependencies. First rows free what they hold, then the pools change, and then rows allocate. So a
 * transaction can end after any write.
 */
public final class PoolChanges implements AutoCloseable {
  private static final int POOLS_A_READ = 256;
  private static final int PROBLEMS_SHOWN_MAX = 100;

  private final OrdinalClient client;
  private final Predicate<Key> isIncluded;
  private final Map<Key, PoolPlan> plans = new HashMap<>();

  /** The use of each pool that is overcommitted in the state that is restored. */
  private final Map<Key, Amounts> sourceUse = new HashMap<>();

  /** Null until a difference is held back. */
  private @Nullable DifferenceFile held;

  /**
   * {@code isIncluded} tells the pools that are reverted or imported. Only they get rows while
   * closed.
   */
  public PoolChanges(OrdinalClient client, Predicate<Key> isIncluded) {
    this.client = client;
    this.isIncluded = isIncluded;
  }

  /** Keeps the differences that change a pool, and passes all others on to {@code each}. */
  public Consumer<KeyDifference> holdingBack(Consumer<KeyDifference> each) {
    return difference -> {
      if (difference.isOfPool() || difference.changesAllocations()) {
        hold(difference);
      } else {
        each.accept(difference);
      }
    };
  }

  private void hold(KeyDifference difference) {
    try {
      if (held == null) {
        held = new DifferenceFile();
      }
      held.add(difference);
    } catch (IOException e) {
      throw new GuardedWriter.Stopped(
          "cannot write a temporary file (%s); make room in %s"
              .formatted(e, System.getProperty("java.io.tmpdir")));
    }
  }

  /**
   * Notes what {@code key} holds in the state that is restored, even if it needs no write. A pool
   * may become as overcommitted as it is there.
   */
  public void noteSource(Key key, @Nullable KeyContent source) {
    Pool pool = KeyContent.pool(source);
    if (pool != null && pool.isOvercommitted()) {
      sourceUse.put(key, pool.used());
    } else {
      sourceUse.remove(key);
    }
  }

  /** Drops the difference of {@code key}, if one is held back. */
  void forget(Key key) {
    if (held != null) {
      held.remove(key);
    }
  }

  private void forEach(Consumer<KeyDifference> each) throws IOException {
    if (held != null) {
      held.forEach(each);
    }
  }

  /** Throws {@link GuardedWriter.Stopped} unless the store's pools allow all the differences. */
  public void check() throws IOException {
    Map<Key, PoolBalance> balances = new TreeMap<>();
    forEach(difference -> {
      for (Key pool : new KeyWrite(difference).pools()) {
        balances.computeIfAbsent(pool, PoolBalance::new).add(difference);
      }
      if (difference.isOfPool()) {
        balances.computeIfAbsent(difference.key(), PoolBalance::new).become(difference.after());
      }
    });
    balances.values().removeIf(PoolBalance::isOnlyFreed);
    List<String> problems = new ArrayList<>();
    for (List<Key> keys :
        balances.keySet().stream().gather(Gatherers.windowFixed(POOLS_A_READ)).toList()) {
      Map<Key, LeasedRow> present = client.snapshot().getAllWithLeases(keys);
      for (Key key : keys) {
        PoolBalance balance = Objects.requireNonNull(balances.get(key));
        settle(key, balance, present.get(key)).ifPresent(problems::add);
      }
    }
    if (!problems.isEmpty()) {
      throw new GuardedWriter.Stopped(listed(problems));
    }
  }

  private static String listed(List<String> problems) {
    int shown = Math.min(problems.size(), PROBLEMS_SHOWN_MAX);
    int more = problems.size() - shown;
    return String.join(". Also, ", problems.subList(0, shown))
        + (more == 0 ? "" : ". %,d more pools have problems".formatted(more));
  }

  /** Plans the changes of a pool, or returns what prevents them. */
  private Optional<String> settle(Key pool, PoolBalance balance, @Nullable LeasedRow present) {
    balance.startFrom(KeyContent.of(present), sourceUse.getOrDefault(pool, Amounts.NONE));
    Optional<String> problem = balance.problem(isIncluded.test(pool));
    if (problem.isEmpty()) {
      plans.put(pool, balance.plan());
    }
    return problem;
  }

  private boolean isTight(Key pool) {
    return plans.getOrDefault(pool, PoolPlan.UNREAD).isTight();
  }

  /** Checks the differences, and then queues them. Throws as {@link GuardedWriter#add} does. */
  public void writeTo(GuardedWriter writer) throws IOException {
    check();
    forEach(each -> write(each, each.before(), afterFreeing(each), writer));
    forEach(each -> write(each, afterFreeing(each), beforeAllocating(each), writer));
    forEach(each -> write(each, beforeAllocating(each), each.after(), writer));
  }

  /** A moving row keeps its allocations until it gets the new ones, unless they are in the way. */
  private @Nullable KeyContent afterFreeing(KeyDifference difference) {
    List<Allocation> old = KeyContent.allocations(difference.before());
    if (old.isEmpty()
        || (difference.isMove() && old.stream().map(Allocation::pool).noneMatch(this::isTight))) {
      return difference.before();
    }
    return withoutAllocations(difference.after());
  }

  private @Nullable KeyContent beforeAllocating(KeyDifference difference) {
    if (!difference.isOfPool()) {
      return afterFreeing(difference);
    }
    return KeyContent.allocations(difference.after()).isEmpty() ? difference.after() : null;
  }

  private static @Nullable KeyContent withoutAllocations(@Nullable KeyContent side) {
    return side != null && side.content() instanceof Value value && value.pool().isEmpty()
        ? KeyContent.permanent(StoredValues.holding(value, List.of()))
        : side;
  }

  private void write(
      KeyDifference whole,
      @Nullable KeyContent from,
      @Nullable KeyContent to,
      GuardedWriter writer) {
    if (isSame(from, to)) {
      return;
    }
    KeyWrite write = new KeyWrite(new KeyDifference(whole.key(), from, to), plans);
    if (isSame(to, whole.after())) {
      writer.addLast(write, whole);
    } else {
      writer.addPart(write);
    }
  }

  private static boolean isSame(@Nullable KeyContent one, @Nullable KeyContent other) {
    return one == null ? other == null : one.isSameAs(other);
  }

  @Override
  public void close() throws IOException {
    if (held != null) {
      held.close();
    }
  }
}
