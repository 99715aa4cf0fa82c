package dev.ordinal.cli.undo;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the differences of pools and allocations, and writes them in the order of their
 * dependencies. First rows free what they hold, then the pools change, then rows allocate, and last
 * they reserve, because a reservation blocks allocations. So a transaction can end after any write.
 */
public final class PoolChanges implements AutoCloseable {
  private static final int POOLS_A_READ = 256;
  private static final int PROBLEMS_SHOWN_MAX = 100;

  private final OrdinalClient client;
  private final Predicate<Key> isIncluded;
  private final Map<Key, PoolPlan> plans = new HashMap<>();

  /**
   * The use, without reservations, of each pool that is overcommitted in the state that is
   * restored.
   */
  private final Map<Key, Amounts> sourceUse = new HashMap<>();

  /** Null until a difference is held back. */
  private @Nullable DifferenceFile held;

  /**
   * {@code isIncluded} tells the pools that are reverted or imported. Only they get rows while
   * closed or reserved.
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
      Map<String, Long> use = pool.used().toMap();
      use.replaceAll((name, amount) -> amount - pool.reserved().get(name));
      sourceUse.put(key, Amounts.of(use));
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
        balances
            .computeIfAbsent(difference.key(), PoolBalance::new)
            .become(KeyContent.unlessName(difference.after()));
      }
    });
    balances.values().removeIf(PoolBalance::isOnlyFreed);
    List<String> problems = new ArrayList<>();
    for (List<Key> keys :
        balances.keySet().stream().gather(Gatherers.windowFixed(POOLS_A_READ)).toList()) {
      Map<Key, Row> present = client.snapshot().getAll(keys);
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
  private Optional<String> settle(Key pool, PoolBalance balance, @Nullable Row present) {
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
    forEach(each -> write(each, beforeAllocating(each), beforeReserving(each), writer));
    AtomicReference<GuardedWriter.Size> shared =
        new AtomicReference<>(new GuardedWriter.Size(0, 0));
    forEachReserving(
        true,
        (write, _) -> shared.accumulateAndGet(writer.sizeOf(write), GuardedWriter.Size::plus));
    writer.keepTogether(shared.get());
    forEachReserving(true, writer::addLast);
    forEachReserving(false, writer::addLast);
  }

  /** The last writes of the rows that reserve a pool together with other rows, or else alone. */
  private void forEachReserving(boolean isShared, BiConsumer<KeyWrite, KeyDifference> each)
      throws IOException {
    forEach(whole -> {
      if (KeyContent.reserves(whole.after())) {
        var last = new KeyDifference(whole.key(), beforeReserving(whole), whole.after());
        KeyWrite write = new KeyWrite(last, plans);
        if (write.sharesReservation() == isShared) {
          each.accept(write, whole);
        }
      }
    });
  }

  /** A moving row keeps its allocations until it gets the new ones, unless they are in the way. */
  private @Nullable KeyContent afterFreeing(KeyDifference difference) {
    KeyContent before = difference.before();
    List<Key> old = KeyContent.heldPools(before);
    if (old.isEmpty()) {
      return before;
    }
    if (!difference.isMove() || old.stream().anyMatch(this::isTight)) {
      return KeyContent.holding(difference.after(), List.of());
    }
    return KeyContent.reserves(before)
        ? KeyContent.holding(difference.after(), KeyContent.withoutReservations(before))
        : before;
  }

  private @Nullable KeyContent beforeAllocating(KeyDifference difference) {
    if (!difference.isOfPool()) {
      return afterFreeing(difference);
    }
    return KeyContent.allocations(difference.after()).isEmpty() ? difference.after() : null;
  }

  private static @Nullable KeyContent beforeReserving(KeyDifference difference) {
    KeyContent after = difference.after();
    return KeyContent.holding(after, KeyContent.withoutReservations(after));
  }

  private void write(
      KeyDifference whole,
      @Nullable KeyContent from,
      @Nullable KeyContent to,
      GuardedWriter writer) {
    KeyContent present = KeyContent.unlessName(from);
    KeyContent wanted = KeyContent.unlessName(to);
    if (isSame(present, wanted)) {
      return;
    }
    KeyWrite write = new KeyWrite(new KeyDifference(whole.key(), present, wanted), plans);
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
