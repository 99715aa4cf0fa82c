package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.PoolRefusal.Problem;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.wire.PoolText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a placement service asks of pools while machines shrink and die, and tasks move. */
class PlacementIT {
  private static final Key A = Key.of("node/a");
  private static final Key B = Key.of("node/b");
  private static final Key GONE = Key.of("node/gone");
  private static final KeyRange TASKS = KeyRange.prefix("task/");
  private static final Value SPEC = Value.of("spec");

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  @AutoClose private final OrdinalClient client = OrdinalClient.connect(STORE.addresses());

  @BeforeEach
  void createMachines() {
    Amounts machine = Amounts.parse("cpu=64 gpu=4");
    commit(
        Transaction.blind()
            .deleteRange(KeyRange.all())
            .createPool(A, machine)
            .createPool(B, machine));
  }

  private static Key task(int number) {
    return Key.of("task/" + number);
  }

  private static Demand demand(String amounts, Key... pools) {
    return Demand.of(Amounts.parse(amounts), pools);
  }

  private static Transaction.Builder place(int task, Demand... demands) {
    return Transaction.blind().allocate(task(task), SPEC, demands);
  }

  private Outcome.Committed commit(Transaction.Builder transaction) {
    return client.commit(transaction.build()).orThrow();
  }

  private RefusalReason reason(Transaction.Builder transaction) {
    return ((Outcome.Refused) client.commit(transaction.build())).refusals().getFirst().reason();
  }

  private Problem problem(Transaction.Builder transaction) {
    return ((PoolRefusal) reason(transaction)).problem();
  }

  private Row row(Key key) {
    return client.snapshot().get(key).orElseThrow();
  }

  @Test
  void aMovedAndUpdatedRowEndsWithItsLease() {
    try (Lease lease = client.lease(Duration.ofHours(1))) {
      commit(Transaction.blind().allocate(task(1), SPEC, Tenure.leased(lease), demand("cpu=6", A)));

      var moved = commit(Transaction.blind().reallocate(task(1), demand("cpu=6", GONE, B)));
      assertThat(moved.poolOf(task(1))).contains(B);
      assertThat(row(task(1)).value()).isEqualTo(SPEC);
      commit(Transaction.blind().update(task(1), Value.of("running")));

      assertThat(row(task(1)).value().text()).isEqualTo("running");
      assertThat(row(B).pool().used()).hasToString("cpu=6");
    }
    assertThat(row(B).pool().allocations()).isZero();
    assertThat(reason(Transaction.blind().update(task(1), SPEC)))
        .isEqualTo(reason(Transaction.blind().reallocate(task(1))))
        .isEqualTo(new RefusalReason.GuardFailed(task(1)));
  }

  @Test
  void changingAPoolDoesNotConflictWithPlacements() {
    var done =
        client.transact(view -> {
          Pool model = view.get(B).orElseThrow().pool();
          commit(place(1, demand("cpu=1", A)));
          view.operation(Operation.resizePool(A, model.capacity()));
          view.setCapacity(A, "gpu", 5);
          view.operation(Operation.openPool(A));
          return model;
        });

    assertThat(done.attempts()).isOne();
    assertThat(row(A).pool()).hasToString("cpu=1/64 gpu=0/5 allocations=1");
  }

  @Test
  void aResizeStillConflictsIfItsBodyHasReadThePool() {
    var done =
        client.transact(view -> {
          Amounts capacity = view.get(A).orElseThrow().pool().capacity();
          if (capacity.get("gpu") == 4) {
            commit(Transaction.blind().setCapacity(A, "gpu", 2));
          }
          view.operation(Operation.resizePool(A, capacity.and("cpu", 32)));
          return capacity;
        });

    assertThat(done.attempts()).isEqualTo(2);
    assertThat(row(A).pool().capacity()).hasToString("cpu=32 gpu=2");
  }

  @Test
  void lostCapacityIsNotGivenAwayAgain() {
    IntStream.range(0, 4).forEach(task -> commit(place(task, demand("gpu=1", A))));

    commit(Transaction.blind().setCapacity(A, "gpu", 2).delete(task(3)));

    assertThat(problem(place(9, demand("gpu=1", A)))).isEqualTo(Problem.EXHAUSTED);
    commit(place(4, demand("cpu=1", A)));
    commit(place(5, demand("disk=7", A).forced()).closePool(A));
    Pool pool = row(A).pool();
    assertThat(pool).hasToString("cpu=1/64 disk=7/0 gpu=3/2 allocations=5 closed");
    assertThat(pool.isOvercommitted()).isTrue();
    assertThat(pool.dimensions()).containsExactly("cpu", "disk", "gpu");
    assertThat(client.watchPools(List.of(A)).awaitCurrent().join().pools()).containsEntry(A, pool);
    var closed = new PoolText.Settings(pool.labels(), true);
    assertThat(PoolText.write(pool.capacity(), pool.used(), pool.reserved(), 5, closed))
        .isEqualTo(row(A).value().text());
  }

  @Test
  void aDeadMachineIsClearedWhileAnotherMachinesTaskReports() {
    Value large = Value.of("x".repeat(30_000)); // The dead machine's rows need two pages.
    Transaction.Builder tasks = Transaction.blind();
    IntStream.range(0, 80)
        .forEach(n -> tasks.allocate(task(n), large, demand("cpu=1", n % 2 == 0 ? A : B)));
    commit(tasks);
    assertThat(client.holders(A, TASKS).map(Row::key))
        .hasSize(40)
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(client.holders(A, KeyRange.prefix("task/1"))).hasSize(5);

    var done =
        client.transact(view -> {
          Row dead = view.get(A).orElseThrow();
          commit(Transaction.blind().update(task(1), Value.of("running")));
          view.deleteHolders(A, TASKS);
          view.delete(A);
          return dead;
        });

    assertThat(done.attempts()).isOne();
    assertThat(client.snapshot().get(A)).isEmpty();
    assertThat(client.snapshot().scan(TASKS))
        .hasSize(40)
        .isEqualTo(client.holders(B, TASKS).toList());
  }

  @Test
  void aTaskTakesAMachineEightDistinctGpusAndFourQuotas() {
    List<Key> gpus =
        IntStream.range(0, 8).mapToObj(n -> Key.of("gpu/a/" + new UUID(0, n))).toList();
    List<Key> quotas = IntStream.range(0, 4).mapToObj(n -> Key.of("quota/" + n)).toList();
    Transaction.Builder pools = Transaction.blind();
    gpus.forEach(gpu -> pools.createPool(gpu, Amounts.parse("shares=1000 memory=80")));
    quotas.forEach(quota -> pools.createPool(quota, Amounts.of("cpu", 64)));
    commit(pools);

    var placed =
        commit(
            place(
                1,
                demand("cpu=4", A),
                Demand.of(Amounts.parse("shares=500 memory=40"), gpus).distinct(8),
                Demand.of(Amounts.of("cpu", 4), quotas).distinct(4)));

    assertThat(placed.placements().get(task(1)))
        .hasSize(13)
        .startsWith(A)
        .containsSequence(gpus)
        .containsSequence(quotas);
  }

  @Test
  void onePoolCanNameEightGpusByUuid() {
    Amounts machine = Amounts.of("cpu", 64);
    for (int n = 0; n < 8; n++) {
      String gpu = "GPU-" + new UUID(0, n);
      machine = machine.and(gpu + "/shares", 1000).and(gpu + "/memory", 80L << 30);
    }

    commit(
        Transaction.blind().resizePool(A, machine).allocate(task(1), SPEC, Demand.of(machine, A)));

    assertThat(row(A).pool().used()).isEqualTo(machine);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefusalNamesTheRowAndCountsTheCandidates(boolean unary) {
    commit(place(1, demand("gpu=4", A)).closePool(B));
    try (OrdinalClient own = OrdinalClient.builder(STORE.addresses()).unary(unary).build()) {
      Outcome full = own.commit(place(2, demand("cpu=1", A), demand("gpu=2", GONE, B, A)).build());
      Outcome inUse = own.commit(Transaction.blind().delete(A).build());

      PoolRefusal why = full.poolRefusal(0).orElseThrow();
      var unmet = new PoolRefusal.UnmetDemand(task(2), 1, 0, 1, 0, 0, 1, 1, 4, 0);
      assertThat(why)
          .isEqualTo(
              new PoolRefusal(Problem.EXHAUSTED, A, "gpu", 2, 0, Optional.of(unmet), List.of()));
      assertThatThrownBy(full::orThrow).hasMessageContainingAll("task/2", "gpu");
      assertThat(inUse.poolRefusal(0).orElseThrow().holders()).containsExactly(task(1));
    }
  }

  @Test
  void theProblemsOfPoolsHaveReasons() {
    commit(place(1, demand("cpu=3", A)));

    assertThat(problem(place(2, demand("cpu=1", GONE)))).isEqualTo(Problem.MISSING);
    assertThat(problem(Transaction.blind().delete(A))).isEqualTo(Problem.IN_USE);
    assertThat(problem(Transaction.blind().resizePool(A, Amounts.NONE)))
        .isEqualTo(Problem.BELOW_USE);
    Outcome overflow = client.commit(place(2, demand("cpu=" + Long.MAX_VALUE, A).forced()).build());
    assertThat(overflow.poolRefusal(0).orElseThrow().problem()).isEqualTo(Problem.TOO_LARGE);
  }
}
