package dev.ordinal.chaos.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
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
    String text = textOf(before);
    return switch (change) {
      case SeenChange.Allocate row -> allocate(key, row.text(), row.demands());
      case SeenChange.Reallocate(_, List<SeenDemand> demands) ->
          text != null && allocate(key, text, demands);
      case SeenChange.Update update -> {
        draft.put(key, SeenContent.of(update.text(), heldBy(key)));
        yield text != null;
      }
      case SeenChange.DeleteHolders(_, Range rows) -> {
        keysIn(rows).stream().filter(row -> holds(row, key)).forEach(row -> replace(row, null));
        yield true;
      }
      case SeenChange.CreatePool(_, SeenAmounts capacity) -> {
        write(key, capacity, false);
        yield before == null && heldOf(key).isEmpty();
      }
      case SeenChange.ResizePool(_, SeenAmounts capacity) ->
          before instanceof SeenContent.Pool old
              && capacity.covers(old.capacity().min(useOf(key)))
              && ifPool(key, pool -> write(key, capacity, pool.closed()));
      case SeenChange.SetCapacity(_, String dimension, long amount) ->
          ifPool(key, pool -> write(key, pool.capacity().with(dimension, amount), pool.closed()));
      case SeenChange.ClosePool(_, boolean closed) ->
          ifPool(key, pool -> write(key, pool.capacity(), closed));
    };
  }

  private static @Nullable String textOf(@Nullable SeenContent content) {
    return switch (content) {
      case null -> null;
      case SeenContent.Text(String text) -> text;
      case SeenContent.Allocated(String text, _) -> text;
      case SeenContent.Pool _, SeenContent.Counter _ -> null;
    };
  }

  /** Returns whether {@code key} is a pool. */
  private boolean ifPool(String key, Consumer<SeenContent.Pool> change) {
    if (content(key) instanceof SeenContent.Pool pool) {
      change.accept(pool);
      return true;
    }
    return false;
  }

  private boolean allocate(String key, String text, List<SeenDemand> demands) {
    Map<String, SeenAmounts> earlierUse = new TreeMap<>();
    heldBy(key).forEach(each -> earlierUse.put(each.pool(), useOf(each.pool())));
    List<SeenAllocation> made = new ArrayList<>();
    replace(key, new SeenContent.Text(text));
    for (SeenDemand demand : demands) {
      Stream<String> fitting =
          demand.pools().stream()
              .filter(pool -> admits(pool, demand.amounts(), earlierUse.get(pool)));
      Stream<String> forced =
          demand.pools().stream()
              .filter(pool -> demand.forced() && content(pool) instanceof SeenContent.Pool);
      List<String> chosen =
          Stream.concat(fitting, forced).distinct().limit(demand.distinct()).toList();
      if (chosen.size() < demand.distinct()) {
        return false;
      }
      chosen.forEach(pool -> made.add(new SeenAllocation(pool, demand.amounts())));
      replace(key, SeenContent.of(text, made));
    }
    return true;
  }

  /**
   * A row may always take back what it had, even from a closed or overcommitted pool.
   *
   * @param earlierUse of the pool, before the row freed its part; null if the row had none
   */
  private boolean admits(String key, SeenAmounts wanted, @Nullable SeenAmounts earlierUse) {
    if (!(content(key) instanceof SeenContent.Pool pool)) {
      return false;
    }
    SeenAmounts needed = useOf(key).plus(wanted).inDimensionsOf(wanted);
    if (earlierUse == null) {
      return !pool.closed() && pool.capacity().covers(needed);
    }
    return (pool.closed() ? earlierUse : earlierUse.max(pool.capacity())).covers(needed);
  }

  private boolean holds(String row, String pool) {
    return heldBy(row).stream().anyMatch(each -> each.pool().equals(pool));
  }

  private SeenAmounts useOf(String pool) {
    return SeenAmounts.sum(heldOf(pool));
  }

  /** Writes or deletes any key, and the pools of its old and its new allocations. */
  void replace(String key, @Nullable SeenContent next) {
    List<SeenAllocation> changed = new ArrayList<>(heldBy(key));
    draft.put(key, next);
    changed.addAll(heldBy(key));
    for (SeenAllocation each : changed) {
      if (content(each.pool()) instanceof SeenContent.Pool pool) {
        write(each.pool(), pool.capacity(), pool.closed());
      }
    }
  }

  private void write(String key, SeenAmounts capacity, boolean closed) {
    List<SeenAllocation> held = heldOf(key);
    SeenAmounts used = SeenAmounts.sum(held);
    draft.put(key, new SeenContent.Pool(capacity, used, held.size(), closed));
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
