package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.internal.wire.PoolState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a {@link Placer}: the pools of a view, plus the machines' shares and the names
 * that the next transaction is planned to take. It has no threads and does no I/O.
 */
final class Machines {
  private final List<Key> keys = new ArrayList<>();
  private final List<PoolState> pools = new ArrayList<>();
  private final Map<Key, Integer> positions = new HashMap<>();
  private final Set<Key> plannedNames = new HashSet<>();

  /** Undoes what is planned, from the last entry to the first. */
  private final List<Runnable> undo = new ArrayList<>();

  private Set<Key> improved = new LinkedHashSet<>();
  private PoolWatch.View view;

  Machines(PoolWatch.View view) {
    this.view = view;
    load();
  }

  private void load() {
    keys.clear();
    pools.clear();
    positions.clear();
    view.pools()
        .forEach((key, pool) -> {
          if (isMachine(pool)) {
            positions.put(key, keys.size());
            keys.add(key);
            pools.add((PoolState) pool);
          }
        });
  }

  private static boolean isMachine(@Nullable Pool pool) {
    return pool != null && !pool.isName();
  }

  /** Forgets what is planned, and continues from {@code next}. */
  void follow(PoolWatch.View next) {
    forgetPlansAfter(0);
    boolean hasOtherKeys = false;
    for (PoolWatch.Change change :
        next.equals(view) ? List.<PoolWatch.Change>of() : next.changesSince(view)) {
      hasOtherKeys |= isMachine(change.before()) != isMachine(change.after());
      apply(change.key(), change.after());
    }
    view = next;
    if (hasOtherKeys) {
      load();
    }
  }

  private void apply(Key key, @Nullable Pool after) {
    if (after == null || after.isName()) {
      improved.remove(key);
      return;
    }
    PoolState next = (PoolState) after;
    Integer position = positions.get(key);
    if (position == null || next.hasImprovedOn(pools.set(position, next))) {
      improved.add(key);
    }
  }

  /** The order ID of its view. */
  OrderId order() {
    return view.order();
  }

  int size() {
    return keys.size();
  }

  Key key(int position) {
    return keys.get(position);
  }

  PoolState pool(int position) {
    return pools.get(position);
  }

  @Nullable Pool find(Key key) {
    Integer position = positions.get(key);
    return position == null ? null : pools.get(position);
  }

  /** For a message: how many machines are closed or reserved. Empty if none is. */
  String unusable() {
    long closed = pools.stream().filter(Pool::isClosed).count();
    long reserved = pools.stream().filter(Pool::isReserved).count();
    return closed + reserved == 0
        ? ""
        : " (machines: %d, closed: %d, reserved: %d)".formatted(size(), closed, reserved);
  }

  /** Returns and forgets the machines on which a waiting task may have got a chance. */
  Set<Key> takeImproved() {
    Set<Key> taken = improved;
    improved = new LinkedHashSet<>();
    return taken;
  }

  /** Makes {@link #takeImproved} return {@code machine} again. */
  void reconsider(Key machine) {
    improved.add(machine);
  }

  /** Plans that a machine becomes {@code next}. */
  void plan(int position, PoolState next) {
    PoolState before = pools.set(position, next);
    undo.add(() -> pools.set(position, before));
  }

  void planEndOfReservation(Key machine) {
    int position = Objects.requireNonNull(positions.get(machine));
    plan(position, pool(position).withoutReservation());
  }

  void planName(Key name) {
    if (plannedNames.add(name)) {
      undo.add(() -> plannedNames.remove(name));
    }
  }

  boolean isPlanned(Key name) {
    return plannedNames.contains(name);
  }

  /** How many changes are planned. */
  int plans() {
    return undo.size();
  }

  /** Keeps only the first {@code count} of its {@link #plans}. */
  void forgetPlansAfter(int count) {
    while (undo.size() > count) {
      undo.remove(undo.size() - 1).run();
    }
  }
}
