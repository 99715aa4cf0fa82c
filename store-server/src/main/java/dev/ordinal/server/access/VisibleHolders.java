package dev.ordinal.server.access;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Key;
import java.util.List;

/** Removes the holders that a caller may not read from the refusals of an outcome. */
public final class VisibleHolders {
  private VisibleHolders() {}

  public static Outcome in(Outcome outcome, Rights rights) {
    if (outcome instanceof Outcome.Committed(long order, List<GroupOutcome> groups)) {
      return new Outcome.Committed(order, in(groups, rights));
    }
    return outcome instanceof Outcome.Refused(List<GroupOutcome> groups, long order)
        ? new Outcome.Refused(in(groups, rights), order)
        : outcome;
  }

  private static List<GroupOutcome> in(List<GroupOutcome> groups, Rights rights) {
    return groups.stream().map(group -> in(group, rights)).toList();
  }

  private static GroupOutcome in(GroupOutcome group, Rights rights) {
    if (!(group instanceof GroupOutcome.Rejected(Refusal.OnPool refusal))) {
      return group;
    }
    List<Key> readable =
        refusal.holders().stream()
            .filter(row -> rights.allow(RequiredRight.of(Right.READ, row)))
            .toList();
    return new GroupOutcome.Rejected(refusal.withHolders(readable));
  }
}
