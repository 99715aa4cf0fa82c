package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Operation.LabelPool.Change;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The labels of pools: examples, and the sizes that the model does not reach. */
final class PoolLabelsTest {
  private static final Key NODE = Key.of("node");

  private final PoolStore store = new PoolStore();

  @BeforeEach
  void begin() {
    store.apply(PoolStore.raise(FeatureLevel.V0_10));
    store.commit(submit(create(NODE)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void labelsOutliveEveryOtherChangeOfTheirPool(boolean restarts) {
    Demand all = new Demand(Amounts.of("cpu=8"), List.of(NODE), Demand.Kind.RESERVING, 1);
    for (Operation each :
        List.of(
            label(NODE, new Change("zone", "a"), new Change("spot", "yes"), new Change("r", "7")),
            place(0),
            new Operation.Put(Key.of("w"), Value.of(""), true, new Tenure.Limited(9), List.of(all)),
            label(NODE, new Change("zone", "b"), new Change("spot", null), new Change("x", null)),
            new Operation.SetCapacity(NODE, "gpu", 1),
            new Operation.ChangePool(NODE, Amounts.of("cpu=8"), true, true))) {
      store.commit(submit(each));
      store.restartIf(restarts);
    }

    assertThat(store.pool(NODE))
        .hasToString(
            "cpu=9/9 allocations=2 capacity:cpu:8 reserved:cpu:8 label:r:7 label:zone:b closed");
  }

  @Test
  void aLabelIsFoundOnlyByItsWholeName() {
    PoolLabels labels = PoolLabels.of(Map.of("a", "zone", "zone", "a", "zones", "b"));

    assertThat(List.of("a", "zone", "zones")).map(labels::get).containsExactly("zone", "a", "b");
    assertThat(List.of("", "zon", "label", "b", "zone:a")).map(labels::get).containsOnlyNulls();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "a:b", "a=b", "ä"})
  void whatCouldBeMistakenInThePoolsTextIsInvalid(String wrong) {
    assertThatIllegalArgumentException().isThrownBy(() -> new Change(wrong, null));
    assertThatIllegalArgumentException().isThrownBy(() -> new Change("zone", wrong));
  }

  @Test
  void aPoolWithTheMostLabelsCanOnlyExchangeThem() {
    Change[] most =
        IntStream.range(0, PoolLabels.COUNT_MAX)
            .mapToObj(i -> new Change("n" + i, "v"))
            .toArray(Change[]::new);
    store.commit(submit(label(NODE, most)));

    assertThat(store.refusalOf(submit(label(NODE, new Change("more", "v")))))
        .isEqualTo(new Refusal.OnPool(NODE, PoolProblem.TOO_LARGE));
    store.commit(submit(label(NODE, new Change("more", "v"), new Change("n0", null))));
  }

  @Test
  void labelsAndCapacityShareTheBytesOfAPool() {
    Key large = Key.of("p".repeat(Limits.POOL_BYTES_MAX - "cpu=8 label:a:b".length()));
    store.commit(submit(create(large), label(large, new Change("a", "b"))));

    assertThat(
            List.of(
                label(large, new Change("a", "bb")),
                new Operation.SetCapacity(large, "cpu", 10),
                new Operation.ChangePool(large, Amounts.of("cpu=10"), null, true)))
        .map(each -> store.refusalOf(submit(each)))
        .containsOnly(new Refusal.OnPool(large, PoolProblem.TOO_LARGE));
  }

  private static Command submit(Operation... operations) {
    return new Command.Submit(Transaction.blind(List.of(operations)));
  }

  private static Operation create(Key pool) {
    return new Operation.CreatePool(pool, Amounts.of("cpu=8"), true);
  }

  private static Operation label(Key pool, Change... changes) {
    return new Operation.LabelPool(pool, List.of(changes));
  }

  private static Operation place(int row) {
    List<Demand> one = List.of(new Demand(Amounts.of("cpu=1"), List.of(NODE)));
    return new Operation.Put(PoolStore.row(row), Value.of(""), true, Tenure.FOREVER, one);
  }
}
