package dev.ordinal.server.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import java.util.List;
import org.junit.jupiter.api.Test;

class HolderGateTest {
  private static final Key POOL = Key.of("node");
  private static final Key TASK = Key.of("task");

  @Test
  void onlyWhatMayDeleteAPoolOrItsHoldersWaitsForTheIndex() {
    Operation range = new Operation.DeleteRange(KeyRange.EVERYTHING, true);

    assertThat(waits(new Operation.DeleteHolders(POOL, KeyRange.EVERYTHING))).isTrue();
    assertThat(waits(new Operation.Delete(POOL, true))).isTrue();
    assertThat(waits(range)).isTrue();
    assertThat(waits(new Operation.Delete(TASK, true))).isFalse();
    assertThat(waits(new Operation.SetCapacity(POOL, "cpu", 1))).isFalse();
    assertThat(HolderGate.mayListHolders(Transaction.conditional(List.of(range)), _ -> true))
        .isFalse();
  }

  private static boolean waits(Operation operation) {
    return HolderGate.mayListHolders(Transaction.blind(List.of(operation)), POOL::equals);
  }
}
