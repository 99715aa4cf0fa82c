package dev.ordinal.chaos.history;

import dev.ordinal.chaos.history.JournalEntry.Effect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What ends by itself, and when at the earliest. A lease lives for its whole time from each sign of
 * life that the store agreed to; that was after its client had begun to give it.
 */
final class Tenures {
  /**
   * What ends together.
   *
   * @param lease with which it ends; 0: with none
   * @param notBefore nobody can know of the end any earlier
   */
  private record Term(String name, long lease, long notBefore) {}

  /** Of each lease; of one that is not listed nothing is known. */
  private final Map<Long, Long> notBefore = new HashMap<>();

  private final NavigableMap<String, Term> byKey = new TreeMap<>();

  Tenures(List<LeaseCall> calls) {
    for (LeaseCall call : calls) {
      if (call.time() > 0) {
        notBefore.merge(call.lease(), call.span().began() + call.time(), Math::max);
      }
    }
    for (LeaseCall call : calls) {
      if (call.time() == 0) {
        notBefore.merge(call.lease(), call.span().began(), Math::min);
      }
    }
  }

  /** What {@code entry} holds ends as {@code commit} wants, null if nobody sent it. */
  void apply(JournalEntry entry, SeenOperation.@Nullable Commit commit) {
    for (Effect effect : entry.effects()) {
      if (commit == null || !keepsTenure(commit, effect.key())) {
        byKey.remove(effect.key());
      }
      long owned = effect.content() == null ? 0 : StoreRows.lease(effect.key());
      if (owned != 0) {
        byKey.put(effect.key(), leased(owned));
      }
    }
    if (commit != null) {
      tenuresOf(commit).forEach((key, tenure) -> byKey.put(key, term(tenure, commit)));
    }
  }

  /** No transaction of a history writes a row both in part and as a whole. */
  private static boolean keepsTenure(SeenOperation.Commit commit, String key) {
    return commit.transaction().changes().stream()
        .anyMatch(change -> change instanceof SeenChange.Partial row && row.key().equals(key));
  }

  private static Map<String, SeenTenure> tenuresOf(SeenOperation.Commit commit) {
    Map<String, SeenTenure> tenures = new TreeMap<>();
    for (SeenChange change : commit.transaction().changes()) {
      if (change instanceof SeenChange.Attach(String key, _, SeenTenure tenure)) {
        tenures.put(key, tenure);
      } else if (change instanceof SeenChange.Allocate row && row.tenure() != null) {
        tenures.put(row.key(), row.tenure());
      }
    }
    return tenures;
  }

  private Term term(SeenTenure tenure, SeenOperation.Commit commit) {
    return switch (tenure) {
      case SeenTenure.Leased(long lease) -> leased(lease);
      case SeenTenure.Limited(long time) ->
          new Term(
              "%d of %s".formatted(time, commit.transaction().id()),
              0,
              commit.span().began() + time);
    };
  }

  private Term leased(long lease) {
    return new Term("lease " + lease, lease, notBefore(lease));
  }

  private long notBefore(long lease) {
    return notBefore.getOrDefault(lease, Long.MIN_VALUE);
  }

  /**
   * Why the store could not delete what {@code entry} says, which somebody knew at {@code known};
   * null: it could.
   */
  @Nullable String objection(JournalEntry entry, long known) {
    Set<String> ended = entry.effects().stream().map(Effect::key).collect(Collectors.toSet());
    for (Effect effect : entry.effects()) {
      if (effect.content() != null) {
        continue;
      }
      Term term = byKey.get(effect.key());
      if (term == null) {
        return effect + " does not end by itself";
      }
      if (known < term.notBefore()) {
        return "%s ended before %d, somebody knew at %d".formatted(term, term.notBefore(), known);
      }
      for (Map.Entry<String, Term> other : byKey.entrySet()) {
        if (other.getValue().equals(term) && !ended.contains(other.getKey())) {
          return "%s ended for %s, not for %s".formatted(term, effect.key(), other.getKey());
        }
      }
    }
    return null;
  }

  /** Those that have ended if {@code entry} is right, as far as keys tell. */
  Set<Long> leasesEndedBy(JournalEntry entry) {
    Set<Long> leases = new TreeSet<>();
    for (Effect effect : entry.effects()) {
      Term term = byKey.get(effect.key());
      if (term != null && term.lease() != 0) {
        leases.add(term.lease());
      }
    }
    return leases;
  }

  /** Whether {@code refused} may have come too late for a lease that it needs. */
  boolean mayBeOverFor(SeenOperation.Commit refused) {
    return tenuresOf(refused).values().stream()
        .anyMatch(tenure ->
            tenure instanceof SeenTenure.Leased(long lease)
                && notBefore(lease) <= refused.span().ended());
  }
}
