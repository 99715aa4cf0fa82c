package dev.ordinal.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.LeaseView;
import dev.ordinal.server.quota.DiskSpace;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checks before the log cover every branch of a conditional transaction. */
class ConditionalAccessTest {
  private static final KeyRange RANGE = KeyRange.under(Key.of("range/"));
  private static final Value ONE = Value.of("1");

  @Test
  void conditionsNeedReadAndStepsNeedWriteAndTheirLeases() {
    Step inner =
        new Step.Branch(
            List.of(condition(new Condition.EveryKey(RANGE))),
            List.of(new Step.Update(Key.of("kept"), null, null)),
            List.of(new Step.Update(Key.of("moved"), null, new Tenure.Leased(4))));
    Step outer =
        new Step.Branch(
            List.of(condition(new Condition.OneKey(Key.of("read")))),
            List.of(leased("put", 5)),
            List.of(inner));

    TransactionNeeds found = TransactionNeeds.of(Transaction.conditional(List.of(outer)));

    assertThat(found.leases()).containsExactly(4L, 5L);
    assertThat(found.needs())
        .containsExactlyInAnyOrder(
            RequiredRight.of(Right.READ, Key.of("read")),
            new RequiredRight(Right.READ, RANGE),
            RequiredRight.of(Right.WRITE, Key.of("put")),
            RequiredRight.of(Right.WRITE, Key.of("kept")),
            RequiredRight.of(Right.WRITE, Key.of("moved")));
  }

  @Test
  void noStepWritesTheStoresKeys() {
    Key rule = Key.of(Reserved.RULE_PREFIX + "enforced");
    for (Step write : List.of(new Step.Update(rule, ONE, null), new Operation.Delete(rule, true))) {
      assertThat(StoreKeys.areWrittenBy(StoreKeys.skippedIn(otherwise(write)))).isTrue();
    }
    Transaction all = otherwise(new Operation.DeleteRange(KeyRange.EVERYTHING, true));
    assertThat(StoreKeys.areWrittenBy(all)).isTrue();
    assertThat(StoreKeys.skippedIn(all))
        .isEqualTo(
            otherwise(
                new Operation.DeleteRange(new KeyRange(Key.EMPTY, Reserved.ALL.start()), true),
                new Operation.DeleteRange(new KeyRange(Key.of("ordinal.access0"), null), true)));
  }

  @Test
  void theShareOfLeasesCountsTheLargerSideOfEachBranch() {
    Step timed = new Step.Update(Key.of("d"), null, new Tenure.Limited(1_000));
    Step branch =
        new Step.Branch(
            List.of(), List.of(leased("b", 1)), List.of(leased("c", 1), leased("e", 1), timed));

    assertThat(
            LeaseUse.of(Transaction.conditional(List.of(leased("a", 1), branch)), (_, _) -> false))
        .isEqualTo(new LeaseUse(0, 3, 3 * LeaseView.bytesOf(Key.of("a"))));
  }

  @Test
  void aFullStoreTakesItOnlyIfNoBranchAddsData() {
    Step delete = new Operation.Delete(Key.of("a"), true);
    assertThat(DiskSpace.isDelete(otherwise(delete))).isTrue();
    assertThat(DiskSpace.isDelete(otherwise(delete, new Step.Update(Key.of("b"), null, null))))
        .isFalse();
    assertThat(
            DiskSpace.isDelete(
                otherwise(
                    delete, new Operation.CreatePool(Key.of("b"), Amounts.of("cpu=1"), true))))
        .isFalse();
  }

  private static Transaction otherwise(Step... steps) {
    return Transaction.conditional(List.of(new Step.Branch(List.of(), List.of(), List.of(steps))));
  }

  private static Step leased(String key, long lease) {
    return new Operation.Put(Key.of(key), ONE, true, new Tenure.Leased(lease));
  }

  private static Condition condition(Condition.Scope scope) {
    return new Condition(scope, Condition.Comparison.EQUAL, new Condition.Writes(0));
  }
}
