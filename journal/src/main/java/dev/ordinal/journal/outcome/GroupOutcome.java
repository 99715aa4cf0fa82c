package dev.ordinal.journal.outcome;

import java.util.List;

/** The result of one group. */
public sealed interface GroupOutcome {
  /** The alternative with this index was taken. */
  record Accepted(int alternative, List<Placement> placements) implements GroupOutcome {
    public Accepted {
      placements = List.copyOf(placements);
    }
  }

  record Rejected(Refusal refusal) implements GroupOutcome {}

  /** The group was not validated, because the precheck refused the transaction for other groups. */
  record NotJudged() implements GroupOutcome {}
}
