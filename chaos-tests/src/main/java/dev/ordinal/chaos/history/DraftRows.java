package dev.ordinal.chaos.history;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A state with uncommitted writes. It sums the use of a pool from the rows, whenever it writes one.
 */
final class DraftRows {
  private final HistoryReplay state;
  private final NavigableMap<String, @Nullable SeenContent> draft;

  /** It writes into {@code draft}, where null is a deletion. */
  DraftRows(HistoryReplay state, NavigableMap<String, @Nullable SeenContent> draft) {
    this.state = state;
    this.draft = draft;
  }

  /** Returns whether {@code change} fits. */
  boolean perform(SeenChange.OnPools change) {
    String key = change.key();
    SeenContent before = content(key);
    return switch (change) {
      case SeenChange.Allocate row -> allocate(row);
      case SeenChange.CreatePool(_, SeenAmounts capacity) ->
          before == null && heldOf(key).isEmpty() && write(key, capacity, false);
      case SeenChange.ResizePool(_, SeenAmounts capacity) ->
          before instanceof SeenContent.Pool pool && write(key, capacity, pool.closed());
      case SeenChange.ClosePool(_, boolean closed) ->
          before instanceof SeenContent.Pool pool && write(key, pool.capacity(), closed);
    };
  }

  private boolean allocate(SeenChange.Allocate row) {
    List<SeenAllocation> had = new ArrayList<>(heldBy(row.key()));
    List<SeenAllocation> made = new ArrayList<>();
    replace(row.key(), new SeenContent.Text(row.text()));
    for (SeenDemand demand : row.demands()) {
      Optional<SeenAllocation> chosen =
          demand.pools().stream()
              .map(pool -> new SeenAllocation(pool, demand.amounts()))
              .filter(wanted -> admits(wanted, had))
              .findFirst();
      if (chosen.isEmpty()) {
        return false;
      }
      covering(chosen.get(), had).ifPresent(had::remove);
      made.add(chosen.get());
      replace(row.key(), SeenContent.of(row.text(), made));
    }
    return true;
  }

  /** A closed pool admits only what the row {@code had} of it. */
  private boolean admits(SeenAllocation wanted, List<SeenAllocation> had) {
    return content(wanted.pool()) instanceof SeenContent.Pool pool
        && pool.capacity().covers(SeenAmounts.sum(heldOf(wanted.pool())).plus(wanted.amounts()))
        && (!pool.closed() || covering(wanted, had).isPresent());
  }

  private static Optional<SeenAllocation> covering(
      SeenAllocation wanted, List<SeenAllocation> had) {
    return had.stream()
        .filter(
            each -> each.pool().equals(wanted.pool()) && each.amounts().covers(wanted.amounts()))
        .findFirst();
  }

  /** Writes or deletes any key, and the pools of its old and its new allocations. */
  void replace(String key, @Nullable SeenContent next) {
    List<SeenAllocation> changed = new ArrayList<>(heldBy(key));
    draft.put(key, next);
    changed.addAll(heldBy(key));
    for (SeenAllocation each : changed) {
      if (content(each.pool()) instanceof SeenContent.Pool pool) {
        boolean _ = write(each.pool(), pool.capacity(), pool.closed());
      }
    }
  }

  /** Returns whether {@code capacity} covers the use. */
  private boolean write(String key, SeenAmounts capacity, boolean closed) {
    List<SeenAllocation> held = heldOf(key);
    SeenAmounts used = SeenAmounts.sum(held);
    draft.put(key, new SeenContent.Pool(capacity, used, held.size(), closed));
    return capacity.covers(used);
  }

  /** Whether a row holds a part of a pool that is gone. */
  boolean hasOrphans() {
    return allocations().anyMatch(each -> !(content(each.pool()) instanceof SeenContent.Pool));
  }

  List<SeenAllocation> heldBy(String key) {
    SeenContent row = content(key);
    return row == null ? List.of() : row.held();
  }

  private List<SeenAllocation> heldOf(String pool) {
    return allocations().filter(each -> each.pool().equals(pool)).toList();
  }

  private Stream<SeenAllocation> allocations() {
    return keysIn(PoolJudge.KEYS).stream().flatMap(key -> heldBy(key).stream());
  }

  /** Those of the state and of the draft. Some may be deleted. */
  Set<String> keysIn(Range range) {
    Set<String> keys = new TreeSet<>(state.keysIn(range));
    keys.addAll(draft.subMap(range.from(), range.until()).keySet());
    return keys;
  }

  /** Null if {@code key} does not exist after the writes so far. */
  @Nullable SeenContent content(String key) {
    return draft.containsKey(key) ? draft.get(key) : state.content(key);
  }
}
