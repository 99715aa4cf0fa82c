package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.SessionChange;
import dev.ordinal.journal.transaction.Key;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DeltaTest {
  private final Delta delta = new Delta();

  @Test
  void thePlacementsOfAnOutcomeCountUntilItIsForgotten() {
    Placement placement = new Placement(Key.of("k".repeat(1_000)), List.of(Key.of("pool")));
    GroupOutcome group = new GroupOutcome.Accepted(0, Collections.nCopies(1_000, placement));

    add(new SessionChange.Recorded(1, 1, new Outcome.Refused(List.of(group), 0)));
    assertThat(delta.bytes()).isGreaterThan(1_000_000);

    add(new SessionChange.Forgotten(1, 1));
    assertThat(delta.bytes()).isZero();
  }

  private void add(SessionChange change) {
    delta.add(new Changes(RandomSlots.INITIAL, List.of(), List.of(change), List.of(), Map.of()));
  }
}
