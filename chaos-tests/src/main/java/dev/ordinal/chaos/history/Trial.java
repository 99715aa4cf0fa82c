package dev.ordinal.chaos.history;

import dev.ordinal.chaos.history.JournalEntry.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One transaction tried on a state, which stays as it is. */
final class Trial {
  private final HistoryReplay state;
  private final List<Integer> ways = new ArrayList<>();
  private final Map<String, List<String>> placements = new TreeMap<>();
  private NavigableMap<String, @Nullable SeenContent> draft = new TreeMap<>();
  private Claims claims;
  private final @Nullable String misfit;

  /** What stood in the way last. */
  private @Nullable String obstacle;

  /** {@code claimed}: before it; stays as it is. */
  Trial(HistoryReplay state, Claims claimed, SeenTransaction transaction) {
    this.state = state;
    this.claims = claimed;
    SeenChange.Gang gang = transaction.gang();
    if (gang == null) {
      perform(List.of(new Option(transaction.conditions(), transaction.changes())));
    } else {
      gang.members().forEach(this::perform);
    }
    long done = ways.stream().filter(way -> way != Told.Committed.NOT_DONE).count();
    String changed = state.changedSince(transaction.reading());
    boolean enough = done >= (gang == null ? 1 : gang.least());
    this.misfit = changed != null || enough ? changed : obstacle;
  }

  /** Does one thing in the first of {@code options} that fits, if one does. */
  private void perform(List<Option> options) {
    for (int way = 0; way < options.size(); way++) {
      Attempt attempt = new Attempt(state, draft, claims, options.get(way), false);
      if (attempt.hasUnmetDemand()) {
        attempt = new Attempt(state, draft, claims, options.get(way), true);
      }
      if (attempt.misfit() == null) {
        draft = attempt.draft();
        claims = attempt.claims();
        ways.add(way);
        placements.putAll(attempt.placements());
        return;
      }
      obstacle = attempt.misfit();
    }
    ways.add(Told.Committed.NOT_DONE);
  }

  /** Why it does not fit; null: it does. */
  @Nullable String misfit() {
    return misfit;
  }

  /** What its client must be told, if it fits and gets {@code order}. */
  Told.Committed outcome(long order) {
    return new Told.Committed(order, ways, placements);
  }

  /** What is claimed after it, if it fits. */
  Claims claims() {
    return claims;
  }

  /** What it does, if it fits; deleting what is not there is nothing. */
  List<Effect> effects() {
    List<Effect> effects = new ArrayList<>();
    for (Map.Entry<String, @Nullable SeenContent> write : draft.entrySet()) {
      if (write.getValue() != null || state.content(write.getKey()) != null) {
        effects.add(new Effect(write.getKey(), write.getValue()));
      }
    }
    return effects;
  }
}
