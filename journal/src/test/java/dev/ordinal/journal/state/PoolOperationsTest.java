package dev.ordinal.journal.state;

import static dev.ordinal.journal.Commands.submit;
import static dev.ordinal.journal.state.PoolStore.TTL_MILLIS;
import static dev.ordinal.journal.state.PoolStore.each;
import static dev.ordinal.journal.state.PoolStore.raise;
import static dev.ordinal.journal.state.PoolStore.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolStatus;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pools at feature level 0.8: examples, and the sizes that the model does not reach. */
final class PoolOperationsTest {
  private static final Key NODE = Key.of("node");
  private static final Key OTHER = Key.of("other");
  private static final Value RUNNING = Value.of("running");
  private static final Tenure LEASED = new Tenure.Leased(1);
  private static final Tenure TIMED = new Tenure.Limited(TTL_MILLIS);

  private final PoolStore store = new PoolStore();

  @BeforeEach
  void begin() {
    store.apply(raise(FeatureLevel.V0_8), new Command.GrantLease(1, TTL_MILLIS));
    commit(create(NODE, "cpu=100000 gpu=4"), create(OTHER, "cpu=100000 gpu=8"));
  }

  @Test
  void anOvercommittedPoolAdmitsOnlyWhatTakesNothingMoreOfThatDimension() {
    commit(place(0, demand("gpu=4", NODE)), new Operation.SetCapacity(NODE, "gpu", 2));
    commit(move(0, demand("cpu=1 gpu=3", NODE)));

    assertThat(store.pool(NODE)).hasToString("cpu=1/100000 gpu=3/3 allocations=1 capacity:gpu:2");
    assertThat(refusalOf(place(1, demand("gpu=1", NODE))).text())
        .contains("it needs gpu, but none is free in node");
  }

  @Test
  void aRefusedGangNamesItsRowAndWhatTheGangHasTaken() {
    Demand large = demand("gpu=8", Key.of("gone"), OTHER, NODE);

    assertThat(
            refusalOf(
                    place(0, demand("gpu=4", OTHER, NODE)), place(1, demand("cpu=1", NODE), large))
                .text())
        .isEqualTo(
            "demand 1 of row/20001 is not met: it needs 8 gpu, but only 4 is free in other after"
                + " this transaction took 4 (candidates: 2 exhausted, 1 missing)");
  }

  @Test
  void aRefusalShowsTheEndOfALongKey() {
    assertThat(refusalOf(place(0, demand("n=1", Key.of("h".repeat(900) + "/gpu7")))).text())
        .contains("h...h", "h/gpu7 is not a pool")
        .hasSizeLessThan(300);
  }

  @Test
  void aPoolCannotGrowBeyondItsLimits() {
    Key wide = Key.of("wide");
    commit(create(wide, dimensions(Amounts.DIMENSIONS_MAX, 1)), create(largePool(0), "n=1"));

    for (Key pool : List.of(wide, largePool(0))) {
      Refusal tooLarge = new Refusal.OnPool(pool, PoolProblem.TOO_LARGE);
      assertThat(refusalOf(new Operation.SetCapacity(pool, "gpu", 1))).isEqualTo(tooLarge);
      assertThat(
              refusalOf(
                  place(0, new Demand(Amounts.of("gpu=1"), List.of(pool), Demand.Kind.FORCED, 1))))
          .isEqualTo(tooLarge);
    }
  }

  @Test
  void theLargestPoolStaysBelow8KiB() {
    String used =
        dimensions(Amounts.DIMENSIONS_MAX, Long.MAX_VALUE).replace("=", "n".repeat(28) + "=");
    ResourcePool pool =
        ResourcePool.of(
            Amounts.of(""),
            Amounts.of(used),
            Long.MAX_VALUE,
            new PoolStatus(true, false, Amounts.NONE));

    assertThat(pool.capacity().text()).hasSizeGreaterThan(Limits.POOL_BYTES_MAX);
    assertThat(pool.text()).hasSize(pool.textBytes()).hasSizeLessThan(8 << 10);
  }

  @Test
  void aFullLeaseCanReplaceARowButNotGrow() {
    store.commit(each(0, Limits.LEASE_ALLOCATIONS_MAX / 16, i -> holding(i, LEASED, 16)));
    commit(holding(-1, LEASED, 16), new Operation.Delete(row(0), true));
    Operation grow =
        new Operation.Reallocate(row(1), Collections.nCopies(17, demand("cpu=1", NODE)), true);

    assertThat(List.of(refusalOf(grow), refusalOf(holding(0, LEASED, 1))))
        .extracting(Refusal.OnPool::problem)
        .containsOnly(PoolProblem.LEASE_FULL);
    commit(grow, move(2));
  }

  @Test
  void rowsWithATimeToLiveShareNoLimitAndKeepTheirDeadline() {
    store.commit(each(0, 1_025, i -> holding(i, TIMED, 4)));
    store.tick();
    commit(
        move(0, demand("cpu=1", OTHER)), new Operation.UpdateValue(row(1), Value.of("done"), true));
    assertThat(store.stateOf(row(0)).asValue()).isEqualTo(RUNNING);

    store.tick();
    assertThat(store.allocationsOf(NODE)).as("the part for the next tick").isEqualTo(4_092);
    store.tick();

    assertThat(store.allocationsOf(NODE) + store.allocationsOf(OTHER)).isZero();
  }

  @Test
  void aLeaseOnLargePoolsEndsAloneAndInOneRecord() {
    int rows = 70;
    int each = Limits.DEMANDS_MAX;
    store.commit(each(0, rows, i -> holding(i, TIMED, 0)));
    commit(holding(-1, LEASED, 1));
    for (int i = 0; i < rows; i++) {
      List<Key> pools =
          IntStream.range(each * i, each * (i + 1))
              .mapToObj(PoolOperationsTest::largePool)
              .toList();
      store.commit(each(0, each, at -> create(pools.get(at), "n=1")));
      commit(move(i, new Demand(Amounts.of("n=1"), pools, Demand.Kind.ORDINARY, each)));
    }
    long before = store.view().head().order().order();

    store.tick();
    store.tick();

    assertThat(store.allocationsOf(NODE)).isOne();
    assertThat(store.view().head().order().order()).isEqualTo(before + 1);
    assertThat(IntStream.range(0, rows * each))
        .allMatch(i -> store.allocationsOf(largePool(i)) == 0);
  }

  @Test
  void movedValuesCountTowardsTheSizeOfTheRecord() {
    store.commit(each(0, 4, i -> new Operation.Put(row(i), Value.wrap(new byte[1 << 20]), true)));
    Demand demand = demand("cpu=1", NODE);

    assertThat(store.refusalOf(each(0, 4, i -> move(i, demand))))
        .isEqualTo(
            new Refusal.OnPool(
                row(3), PoolProblem.TOO_MANY_CHANGES, "", 0, Limits.POOL_WRITE_BYTES_MAX));
    store.commit(each(0, 3, i -> move(i, demand)));
  }

  @Test
  void manyPagesOfHoldersFollowTheEarlierWritesOfTheSlotAndTheTransaction() {
    store.commit(each(0, 1_500, i -> place(i, demand("cpu=1", NODE))));
    Operation delete = new Operation.Delete(NODE, true);

    List<Outcome> outcomes =
        store.apply(
            each(0, 600, i -> move(i, demand("cpu=1", OTHER))),
            submit(delete),
            each(2_000, 2_300, i -> place(i, demand("cpu=1", NODE))),
            submit(
                move(0, demand("cpu=1", NODE)),
                move(700),
                delete,
                new Operation.DeleteHolders(NODE, KeyRange.EVERYTHING)));

    assertThat(outcomes.get(1).toString())
        .contains(List.of(row(600), row(601), row(602)).toString());
    assertThat(store.view().latest(NODE)).isNull();
    assertThat(store.view().existingIn(KeyRange.under(Key.of("row/")), 2_000))
        .hasSize(600)
        .startsWith(row(1))
        .endsWith(row(599), row(700));
  }

  private static String dimensions(int count, long amount) {
    return IntStream.range(0, count)
        .mapToObj(i -> i + "=" + amount)
        .collect(Collectors.joining(" "));
  }

  /** With the capacity {@code n=1}, it has as many bytes as a pool may. */
  private static Key largePool(int number) {
    return Key.of((10_000 + number) + "p".repeat(Limits.POOL_BYTES_MAX - 8));
  }

  private static Operation create(Key pool, String capacity) {
    return new Operation.CreatePool(pool, Amounts.of(capacity), true);
  }

  private static Demand demand(String amounts, Key... pools) {
    return new Demand(Amounts.of(amounts), List.of(pools));
  }

  private static Operation place(int row, Demand... demands) {
    return new Operation.Put(row(row), RUNNING, true, Tenure.FOREVER, List.of(demands));
  }

  private static Operation holding(int row, Tenure tenure, int allocations) {
    return new Operation.Put(
        row(row), RUNNING, true, tenure, Collections.nCopies(allocations, demand("cpu=1", NODE)));
  }

  private static Operation move(int row, Demand... demands) {
    return new Operation.Reallocate(row(row), List.of(demands), true);
  }

  private void commit(Operation... operations) {
    store.commit(submit(operations));
  }

  private Refusal.OnPool refusalOf(Operation... operations) {
    return (Refusal.OnPool) store.refusalOf(submit(operations));
  }
}
