package dev.ordinal.chaos.history;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One way to do something, tried on a state and what a transaction has done to it before. */
final class Attempt {
  private final DraftRows rows;
  private final NavigableMap<String, @Nullable SeenContent> draft;
  private final Claims claims;
  private final DraftDemands demands;
  private @Nullable String misfit;
  private boolean hasUnmetDemand;

  /**
   * What is given stays as it is.
   *
   * @param before by key, null where nothing is left
   * @param postpones whether this is the second try, which meets the demands at the end
   */
  Attempt(
      HistoryReplay state,
      NavigableMap<String, @Nullable SeenContent> before,
      Claims claimed,
      Option option,
      boolean postpones) {
    this.draft = new TreeMap<>(before);
    this.rows = new DraftRows(state, draft);
    this.claims = claimed.copy();
    this.demands = new DraftDemands(new DraftRows(state, before), rows, postpones, option);
    option.conditions().forEach(this::require);
    option.changes().forEach(this::perform);
    checkMet(demands.meetPostponed(PoolJudge.KEYS), "the postponed demands");
    check(!rows.hasOrphans(), "the allocations of a deleted pool");
  }

  /** Why it does not fit; null: it does. */
  @Nullable String misfit() {
    return misfit;
  }

  /** Whether the {@link #misfit} is that of a demand. */
  boolean hasUnmetDemand() {
    return hasUnmetDemand;
  }

  /** What was done before, and this. */
  NavigableMap<String, @Nullable SeenContent> draft() {
    return draft;
  }

  /** As in {@link Told.Committed}. */
  Map<String, List<String>> placements() {
    return demands.placements();
  }

  /** What is claimed then. */
  Claims claims() {
    return claims;
  }

  private void require(SeenGuard condition) {
    boolean exists = rows.content(condition.key()) != null;
    boolean holds =
        switch (condition) {
          case SeenGuard.Exists _ -> exists;
          case SeenGuard.Absent _ -> !exists;
        };
    check(holds, condition);
  }

  private void perform(SeenChange change) {
    switch (change) {
      case SeenChange.Put(String key, String text) -> put(key, text, change);
      case SeenChange.Attach(String key, String text, _) -> put(key, text, change);
      case SeenChange.Delete(Range range) -> {
        rows.keysIn(range).forEach(key -> rows.replace(key, null));
        claims.drop(range);
      }
      case SeenChange.Create(String key, SeenContent.Counter counter) -> {
        check(rows.content(key) == null && counter.isWithinBounds(), change);
        draft.put(key, counter);
      }
      case SeenChange.Add(String key, long delta) -> move(key, delta, change);
      case SeenChange.Claim(String key, long delta, long lease) -> {
        claims.claim(key, lease, delta);
        move(key, delta, change);
      }
      case SeenChange.Allocate row -> {
        put(row.key(), row.text(), change);
        place(row, PoolJudge.KEYS);
      }
      case SeenChange.Reallocate row -> {
        if (row.pools() != null) {
          checkMet(demands.meetPostponed(Range.of(row.key())), row);
        }
        place(row, Objects.requireNonNullElse(row.pools(), PoolJudge.KEYS));
      }
      case SeenChange.OnPools onPool -> check(rows.perform(onPool), change);
      case SeenChange.Gang _ -> throw new IllegalArgumentException("a gang in a gang: " + change);
    }
    demands.dropDeleted();
  }

  private void place(SeenChange.OnPools row, Range replaced) {
    check(rows.perform(row), row);
    if (misfit == null) {
      checkMet(demands.allocate(row.key(), row.demands(), replaced), row);
    }
  }

  private void checkMet(boolean isMet, Object what) {
    hasUnmetDemand |= !isMet && misfit == null;
    check(isMet, what);
  }

  private void move(String key, long delta, SeenChange change) {
    if (rows.content(key) instanceof SeenContent.Counter(long value, long low, long high)) {
      SeenContent.Counter moved = new SeenContent.Counter(value + delta, low, high);
      check(claims.fit(key, moved), change);
      draft.put(key, moved);
    } else {
      check(false, change);
    }
  }

  private void put(String key, String text, SeenChange change) {
    SeenContent before = rows.content(key);
    check(!(before instanceof SeenContent.Counter || before instanceof SeenContent.Pool), change);
    draft.put(key, SeenContent.of(text, rows.heldBy(key)));
  }

  /** What stands in the way first is what is told. */
  private void check(boolean fits, Object what) {
    if (!fits && misfit == null) {
      misfit = "no room for " + what;
    }
  }
}
