package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Label;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which kinds of outcomes occurred: a test that cannot reach them proves nothing about them. */
public final class JournalCoverage {
  private final Set<String> seen = new TreeSet<>();

  public void saw(Outcome outcome) {
    seen.add(outcome.getClass().getSimpleName());
    switch (outcome) {
      case Outcome.Committed committed -> saw(committed.groups(), "partly committed");
      case Outcome.Refused refused -> saw(refused.groups(), "refused in part");
      case Outcome.Evaluated(_, boolean changed, List<Boolean> path) -> {
        seen.add(changed ? "conditional with changes" : "conditional without changes");
        if (path.contains(true) && path.contains(false)) {
          seen.add("both then and otherwise");
        }
      }
      case Outcome.LeaseExists none -> {}
      case Outcome.TooOld none -> {}
      case Outcome.OutOfRange none -> {}
      case Outcome.SessionUnknown none -> {}
      case Outcome.SequenceForgotten none -> {}
      case Outcome.Malformed(String reason) -> seen.add(reason);
      case Outcome.SessionOpened none -> {}
      case Outcome.SessionClosed none -> {}
      case Outcome.LeaseGranted none -> {}
      case Outcome.LeasesFull none -> {}
      case Outcome.LeaseUnknown none -> {}
      case Outcome.LeaseRevoked none -> {}
      case Outcome.KeptAlive none -> {}
      case Outcome.ClockMarked none -> {}
      case Outcome.RulesChanged none -> {}
      case Outcome.TickOutdated none -> {}
      case Outcome.Retains none -> {}
      case Outcome.SlotFull none -> {}
      case Outcome.HoldRefused refused -> seen.add("hold refused: " + refused.reason());
    }
  }

  private void saw(List<GroupOutcome> groups, String mixed) {
    boolean accepted = false;
    boolean rejected = false;
    for (GroupOutcome group : groups) {
      switch (group) {
        case GroupOutcome.Accepted(int alternative, _) -> {
          accepted = true;
          seen.add(alternative == 0 ? "first alternative" : "later alternative");
        }
        case GroupOutcome.Rejected(Refusal refusal) -> {
          rejected = true;
          seen.add(
              refusal instanceof Refusal.OnPool onPool
                  ? onPool.problem().name()
                  : refusal.getClass().getSimpleName());
        }
        case GroupOutcome.NotJudged() -> seen.add("not judged");
      }
    }
    if (accepted && rejected) {
      seen.add(mixed);
    }
  }

  /** Notes what {@code record} has done to allocations. */
  public void saw(JournalRecord record, ModelJournal model) {
    Map<Key, KeyState> before = model.state(record.order() - 1);
    boolean isExpiry = record.labels().contains(new Label("cause", "lease-ended"));
    for (Effect effect : record.effects()) {
      if (isExpiry && Expiry.isDeadline(model.lease(effect.key(), effect.priorOrder()))) {
        seen.add("ended by its deadline");
      }
      if (effect.state() instanceof KeyState.Pool(var pool)
          && pool.allocations() > 0
          && !pool.labels().equals(PoolLabels.NONE)) {
        seen.add("allocated in a labelled pool");
      }
      for (Allocation had : before.getOrDefault(effect.key(), KeyState.DELETED).allocations()) {
        if (had.kind() != Allocation.Kind.ORDINARY && !effect.state().exists()) {
          seen.add(had.kind() + " ended");
        } else if (isExpiry) {
          seen.add(
              model.lease(effect.key(), effect.priorOrder()) < 0
                  ? "freed by a time to live"
                  : "freed by a lease");
        } else {
          seen.add(fateOf(had, effect.state(), model.effects(record.order()).get(had.pool())));
        }
      }
    }
  }

  /** {@code written} is the new state of the pool's key, or null if that was not written. */
  private static String fateOf(Allocation had, KeyState row, @Nullable KeyState written) {
    ModelPool pool = ModelPool.of(written);
    if (pool == null) {
      return written == null ? "kept by a put" : "deleted with its pool";
    }
    if (row.allocations().stream().anyMatch(each -> each.pool().equals(had.pool()))) {
      if (written instanceof KeyState.Pool(var state) && state.isOvercommitted()) {
        return "renewed in an overcommitted pool";
      }
      return pool.closed() ? "renewed in a closed pool" : "renewed";
    }
    if (row.allocations().isEmpty()) {
      return row.exists() ? "freed by its row" : "freed by a deletion";
    }
    return "moved";
  }

  /** What runs with pools must reach. Other tests have the three problems of size. */
  public Set<String> missingOfPools() {
    Set<String> missing =
        new TreeSet<>(
            List.of(
                "RESERVATION ended",
                "NAME ended",
                "allocated in a labelled pool",
                "renewed in an overcommitted pool",
                "freed by a time to live",
                "ended by its deadline",
                "freed by a lease",
                "freed by a deletion",
                "freed by its row",
                "kept by a put",
                "deleted with its pool",
                "renewed",
                "renewed in a closed pool",
                "moved"));
    Stream.of(PoolProblem.values())
        .filter(each -> each != PoolProblem.LEASE_FULL && each != PoolProblem.TOO_MANY_CHANGES)
        .filter(each -> each != PoolProblem.ROW_FULL)
        .forEach(each -> missing.add(each.name()));
    missing.removeAll(seen);
    return missing;
  }

  /** Notes something else that has to occur. */
  public void saw(String what) {
    seen.add(what);
  }

  public Set<String> missing() {
    Set<String> missing = new TreeSet<>();
    for (Class<?> kind : Outcome.class.getPermittedSubclasses()) {
      missing.add(kind.getSimpleName());
    }
    for (Class<?> kind : Refusal.class.getPermittedSubclasses()) {
      if (kind.isInterface()) {
        for (Class<?> conflict : kind.getPermittedSubclasses()) {
          missing.add(conflict.getSimpleName());
        }
      } else if (kind != Refusal.OnPool.class) {
        missing.add(kind.getSimpleName());
      }
    }
    missing.addAll(
        List.of(
            "first alternative",
            "later alternative",
            "partly committed",
            "refused in part",
            "repeat answered",
            "committed in mode AFTER_PREVIOUS",
            "conditional with changes",
            "conditional without changes",
            "both then and otherwise",
            "foregone",
            "hold refused: BELOW_FLOOR",
            "hold refused: BEYOND_HEAD",
            "floor moved",
            "collected",
            "replayed",
            "keys of a lease deleted",
            "a claim taken back"));
    missing.removeAll(seen);
    return missing;
  }
}
