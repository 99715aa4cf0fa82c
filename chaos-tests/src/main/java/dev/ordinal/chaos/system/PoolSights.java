package dev.ordinal.chaos.system;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Follows the journal, and finds the {@link RareEvent}s of resource pools. */
final class PoolSights {
  /** The last write of each row that has allocations. */
  private final Map<Key, Effect> holders = new TreeMap<>();

  /** Returns the events of the next record. */
  List<RareEvent> in(JournalRecord record, boolean isExpiry) {
    List<RareEvent> events = new ArrayList<>();
    for (Effect effect : record.effects()) {
      if (effect.state() instanceof KeyState.Pool(var pool)
          && IntStream.range(0, pool.dimensions()).anyMatch(i -> pool.used(i) > pool.capacity(i))) {
        events.add(RareEvent.OVERCOMMITTED);
      }
      Effect before =
          effect.state().allocations().isEmpty()
              ? holders.remove(effect.key())
              : holders.put(effect.key(), effect);
      if (before != null && isExpiry) {
        events.add(
            before.lease() < 0 ? RareEvent.FREED_BY_A_TIME_TO_LIVE : RareEvent.FREED_BY_A_LEASE);
      } else if (before != null) {
        eventOf(before.state().allocations().getFirst().pool(), effect.state(), record)
            .ifPresent(events::add);
      }
    }
    return events;
  }

  /** {@code row} had its first allocation in {@code pool}. */
  private static Optional<RareEvent> eventOf(Key pool, KeyState row, JournalRecord record) {
    Optional<Effect> onPool =
        record.effects().stream().filter(effect -> effect.key().equals(pool)).findAny();
    if (onPool.isEmpty()) {
      return Optional.of(RareEvent.ALLOCATION_KEPT);
    }
    if (!row.exists()) {
      return Optional.of(
          onPool.get().state().exists() ? RareEvent.FREED_BY_A_DELETION : RareEvent.POOL_DRAINED);
    }
    return row.allocations().stream()
        .findFirst()
        .filter(first -> !first.pool().equals(pool))
        .map(_ -> RareEvent.MOVED);
  }
}
