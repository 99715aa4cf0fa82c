package dev.ordinal.chaos.history;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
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

  /** Returns whether {@code change} fits, apart from its demands. */
  boolean perform(SeenChange.OnPools change) {
    String key = change.key();
    SeenContent before = content(key);
    String text = textOf(before);
    return switch (change) {
      case SeenChange.Allocate _, SeenChange.Reallocate _ -> text != null;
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

  /** Gives {@code row}, which has a text, exactly these allocations. */
  void hold(String row, List<SeenAllocation> allocations) {
    replace(row, SeenContent.of(Objects.requireNonNull(textOf(content(row))), allocations));
  }

  /** It disappears again unless a row holds it next. */
  void createName(String key) {
    write(key, SeenAmounts.NONE, true);
  }

  /** Whether what {@code row} holds of {@code pool} is a reservation. */
  static boolean reserves(String row, String pool) {
    return row.startsWith(PoolJudge.WAITING) && pool.startsWith(PoolJudge.NODES);
  }

  SeenAmounts reservedOf(String pool) {
    return SeenAmounts.sum(
        keysIn(PoolJudge.KEYS).stream()
            .filter(row -> reserves(row, pool))
            .flatMap(row -> heldBy(row).stream())
            .filter(each -> each.pool().equals(pool))
            .toList());
  }

  private boolean holds(String row, String pool) {
    return heldBy(row).stream().anyMatch(each -> each.pool().equals(pool));
  }

  private SeenAmounts useOf(String pool) {
    return SeenAmounts.sum(heldOf(pool));
  }

  /** Writes or deletes any key, and the pools of the allocations that come or go. */
  void replace(String key, @Nullable SeenContent next) {
    List<SeenAllocation> changed = new ArrayList<>(heldBy(key));
    draft.put(key, next);
    List<SeenAllocation> added = new ArrayList<>(heldBy(key));
    changed.removeIf(added::remove);
    changed.addAll(added);
    for (SeenAllocation each : changed) {
      if (each.pool().startsWith(PoolJudge.NAMES) && heldOf(each.pool()).isEmpty()) {
        draft.put(each.pool(), null);
      } else if (content(each.pool()) instanceof SeenContent.Pool pool) {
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

  List<SeenAllocation> heldOf(String pool) {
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
