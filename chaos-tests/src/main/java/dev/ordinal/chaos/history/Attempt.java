package dev.ordinal.chaos.history;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One way to do something, tried on a state and what a transaction has done to it before. */
final class Attempt {
  private final HistoryReplay state;
  private final NavigableMap<String, @Nullable SeenContent> draft;
  private final Claims claims;
  private @Nullable String misfit;

  /**
   * What is given stays as it is.
   *
   * @param before by key, null where nothing is left
   */
  Attempt(
      HistoryReplay state,
      NavigableMap<String, @Nullable SeenContent> before,
      Claims claimed,
      Option option) {
    this.state = state;
    this.draft = new TreeMap<>(before);
    this.claims = claimed.copy();
    option.conditions().forEach(this::require);
    option.changes().forEach(this::perform);
  }

  /** Why it does not fit; null: it does. */
  @Nullable String misfit() {
    return misfit;
  }

  /** What was done before, and this. */
  NavigableMap<String, @Nullable SeenContent> draft() {
    return draft;
  }

  /** What is claimed then. */
  Claims claims() {
    return claims;
  }

  private void require(SeenGuard condition) {
    boolean exists = content(condition.key()) != null;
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
        state.keysIn(range).forEach(key -> draft.put(key, null));
        draft.subMap(range.from(), range.until()).replaceAll((key, content) -> null);
        claims.drop(range);
      }
      case SeenChange.Create(String key, SeenContent.Counter counter) -> {
        check(content(key) == null && counter.isWithinBounds(), change);
        draft.put(key, counter);
      }
      case SeenChange.Add(String key, long delta) -> move(key, delta, change);
      case SeenChange.Claim(String key, long delta, long lease) -> {
        claims.claim(key, lease, delta);
        move(key, delta, change);
      }
      case SeenChange.Gang _ -> throw new IllegalArgumentException("a gang in a gang: " + change);
    }
  }

  private void move(String key, long delta, SeenChange change) {
    if (content(key) instanceof SeenContent.Counter(long value, long low, long high)) {
      SeenContent.Counter moved = new SeenContent.Counter(value + delta, low, high);
      check(claims.fit(key, moved), change);
      draft.put(key, moved);
    } else {
      check(false, change);
    }
  }

  private void put(String key, String text, SeenChange change) {
    check(!(content(key) instanceof SeenContent.Counter), change);
    draft.put(key, new SeenContent.Text(text));
  }

  private @Nullable SeenContent content(String key) {
    return draft.containsKey(key) ? draft.get(key) : state.content(key);
  }

  /** What stands in the way first is what is told. */
  private void check(boolean fits, Object what) {
    if (!fits && misfit == null) {
      misfit = "no room for " + what;
    }
  }
}
