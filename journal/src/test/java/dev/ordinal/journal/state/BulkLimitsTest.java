package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Feature level 0.4 raises the limits of deletions, conditions and leases. Older logs keep theirs.
 */
final class BulkLimitsTest {
  private static final KeyRange ALL = KeyRange.under(Key.of("k"));
  private static final Operation DELETE = new Operation.DeleteRange(ALL, true);
  private static final long LEASE = 7;
  private static final Tenure LEASED = new Tenure.Leased(LEASE);

  private final MemoryStateStore store =
      new MemoryStateStore(Head.initial(1, Horizon.Limits.SMALL));
  private StateMachine machine = StateMachine.open(store);

  @Test
  void theLimitsRiseAtTheCommandThatRaisesTheLevel() {
    apply(raise(FeatureLevel.V0_3), new Command.GrantLease(LEASE, 1_000));
    apply(put(0, 4_096, 0, LEASED), put(5_000, 10_000, 0, Tenure.FOREVER));
    Condition written =
        new Condition(
            new Condition.EveryKey(ALL), Condition.Comparison.GREATER, new Condition.Writes(0));
    Command compare = conditional(new Step.Branch(List.of(written), List.of(), List.of()));
    Command attach = put(4_096, 4_097, 0, LEASED);

    assertThat(apply(attach, compare, conditional(DELETE), Commands.submit(DELETE)))
        .hasOnlyElementsOfType(Outcome.Refused.class);
    assertThat(apply(raise(FeatureLevel.V0_4), attach, compare, conditional(DELETE)))
        .endsWith(
            new Outcome.Evaluated(3, false, List.of(true)),
            new Outcome.Evaluated(4, true, List.of()));
    assertThat(store.recordsAfter(3, 1).getFirst().effects()).hasSize(9_097);
  }

  @Test
  void longKeysReachTheBoundInBytesFirstAlsoAfterARestart() {
    int fitting = Limits.BULK_KEY_BYTES_MAX / 2_048;
    apply(raise(FeatureLevel.V0_4), new Command.GrantLease(LEASE, 1_000));
    machine = StateMachine.open(store);
    assertThat(apply(put(0, fitting, 2_048, LEASED)))
        .hasOnlyElementsOfType(Outcome.Committed.class);

    assertThat(apply(put(fitting, fitting + 1, 0, LEASED))).asString().contains("LeaseFull");
    apply(put(fitting, fitting + 1, 0, Tenure.FOREVER));
    assertThat(apply(Commands.submit(DELETE))).asString().contains("RangeTooLarge");
    apply(Commands.submit(new Operation.Delete(key(fitting, 0), true)));
    apply(Commands.submit(DELETE));
    assertThat(store.existingIn(ALL, 1)).isEmpty();
  }

  @Test
  void whatEarlierLevelsCouldDeleteStaysDeletable() {
    apply(raise(FeatureLevel.V0_4), put(0, 3_100, 4_096, Tenure.FOREVER));

    assertThat(apply(Commands.submit(DELETE))).hasOnlyElementsOfType(Outcome.Committed.class);
  }

  private static Command raise(FeatureLevel level) {
    return new Command.Configure(new SettingsChange.RaiseLevel(level));
  }

  private static Command conditional(Step step) {
    return new Command.Submit(Transaction.conditional(List.of(step)));
  }

  private static Key key(int number, int bytesMin) {
    String name = "k" + number;
    return Key.of(name + "-".repeat(Math.max(0, bytesMin - name.length())));
  }

  private static Command put(int from, int until, int keyBytes, Tenure tenure) {
    return Commands.submit(
        IntStream.range(from, until)
            .mapToObj(i -> new Operation.Put(key(i, keyBytes), Value.of(""), true, tenure))
            .toArray(Operation[]::new));
  }

  private List<Outcome> apply(Command... commands) {
    long slot = store.head().slot().slot() + 1;
    Applied applied = machine.apply(slot, Commands.entryHash(slot), List.of(commands));
    store.write(applied.changes());
    return applied.outcomes();
  }
}
