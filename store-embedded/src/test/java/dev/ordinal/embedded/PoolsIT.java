package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Change;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.PoolRefusal.Problem;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resource pools, as a program uses them. */
class PoolsIT {
  private static final Key A = Key.of("node/a");
  private static final Key B = Key.of("node/b");
  private static final Key QUOTA = Key.of("quota");
  private static final Key TASK = Key.of("task/1");
  private static final Key OTHER = Key.of("task/2");
  private static final Value ROW = Value.of("web");

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  @AutoClose private final OrdinalClient client = OrdinalClient.connect(STORE.addresses());

  @BeforeEach
  void createPools() {
    commit(
        Transaction.blind()
            .deleteRange(KeyRange.all())
            .createPool(A, cpu(4).and("gpu", 1))
            .createPool(B, cpu(4))
            .createPool(QUOTA, cpu(5)));
  }

  private static Amounts cpu(long amount) {
    return Amounts.of("cpu", amount);
  }

  private static Transaction.Builder place(Key task, long cpu, Key... pools) {
    return Transaction.blind().allocate(task, ROW, Demand.of(cpu(cpu), pools));
  }

  private Outcome.Committed commit(Transaction.Builder transaction) {
    return client.commit(transaction.build()).orThrow();
  }

  @Test
  void rowsAndWatchesShowTheLabelsOfAPool() {
    Key node = Key.of("node/c");
    commit(Transaction.blind().createPool(node, cpu(4), Map.of("zone", "a", "spot", "yes")));
    try (PoolWatch watch = client.watchPools(List.of(Key.of("node/")))) {
      assertThat(watch.awaitCurrent().join().pools().get(node))
          .hasToString("cpu=0/4 allocations=0 label:spot:yes label:zone:a");

      commit(Transaction.blind().labelPool(node, Map.of("zone", "b", "rack", "7")));
      var last = commit(place(TASK, 1, node).unlabelPool(node, "spot", "absent").closePool(node));

      Pool pool = client.snapshot().get(node).orElseThrow().pool();
      assertThat(pool.labels()).containsExactly(Map.entry("rack", "7"), Map.entry("zone", "b"));
      assertThat(pool).hasToString("cpu=1/4 allocations=1 label:rack:7 label:zone:b closed");
      assertThat(watch.awaitOrder(last.order()).join().pools()).containsEntry(node, pool);
    }
  }

  @Test
  void labellingDoesNotConflictAndNeedsAPool() {
    var before = client.snapshot();
    commit(place(TASK, 1, A));
    Map<String, String> zone = Map.of("zone", "a");

    commit(Transaction.reading(before.history(), before.order()).labelPool(A, zone));

    assertThat(client.commit(Transaction.blind().labelPool(TASK, zone).build()).poolRefusal(0))
        .map(PoolRefusal::problem)
        .contains(PoolRefusal.Problem.MISSING);
    assertThatThrownBy(() -> Transaction.blind().labelPool(A, Map.of("zone", "a b")))
        .hasMessageContainingAll("the value of the label zone", "'a b'");
  }

  private PoolRefusal refusal(Transaction.Builder transaction) {
    return client.commit(transaction.build()).poolRefusal(0).orElseThrow();
  }

  private Row row(Key key) {
    return client.snapshot().get(key).orElseThrow();
  }

  private long used(Key pool) {
    return row(pool).pool().used().get("cpu");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFirstPoolWithTheAmountsIsTakenAndNamed(boolean unary) {
    try (OrdinalClient own = OrdinalClient.builder(STORE.addresses()).unary(unary).build()) {
      assertThat(own.commit(place(TASK, 3, A, B).build()).orThrow().poolOf(TASK)).contains(A);
      assertThat(own.commit(place(OTHER, 3, A, B).build()).orThrow().poolOf(OTHER)).contains(B);
      Outcome third = own.commit(place(Key.of("task/3"), 3, A, B).build());

      assertThat(third.poolRefusal(0).orElseThrow())
          .extracting(
              PoolRefusal::problem,
              PoolRefusal::key,
              PoolRefusal::dimension,
              PoolRefusal::shortfall,
              PoolRefusal::present)
          .containsExactly(Problem.EXHAUSTED, A, "cpu", 2L, 1L);
      assertThatThrownBy(third::orThrow).hasMessageContaining("is free in node/a");
      assertThat(row(OTHER).allocations())
          .containsExactly(new Allocation(B, cpu(3), Allocation.Kind.ORDINARY));
      assertThat(row(OTHER).value()).isEqualTo(ROW);
      assertThat(row(A).value().text()).isEqualTo("cpu=3/4 gpu=0/1 allocations=1");
    }
  }

  @Test
  void aPutKeepsTheAllocationAndThePastKeepsBoth() {
    OrderId placed = commit(place(TASK, 3, A)).order();
    commit(Transaction.blind().put(TASK, Value.of("running")));
    assertThat(row(TASK).allocations())
        .containsExactly(new Allocation(A, cpu(3), Allocation.Kind.ORDINARY));

    commit(Transaction.blind().allocate(TASK, Value.of("done")));

    assertThat(row(TASK).allocations()).isEmpty();
    assertThat(used(A)).isZero();
    Snapshot past = client.snapshot(Consistency.at(placed));
    assertThat(past.get(A).orElseThrow().pool().free()).isEqualTo(cpu(1).and("gpu", 1));
    assertThat(past.get(TASK).orElseThrow().allocations()).hasSize(1);
  }

  @Test
  void whateverDeletesTheRowFreesIt() {
    commit(place(TASK, 4, A));
    commit(Transaction.blind().delete(TASK));
    commit(place(OTHER, 4, A));
    commit(Transaction.blind().deleteRange(KeyRange.prefix("task/")));
    try (Lease lease = client.lease(Duration.ofMinutes(5))) {
      commit(
          Transaction.blind()
              .allocate(TASK, ROW, new Tenure.Leased(lease.id()), Demand.of(cpu(4), A)));
    }
    commit(Transaction.blind().allocate(OTHER, ROW, new Tenure.Limited(1), Demand.of(cpu(4), A)));

    await().until(() -> row(A).pool().allocations() == 0);
    assertThat(used(A)).isZero();
  }

  @Test
  void aRowShowsItsDeadlineAndKeepsItsAllocationsWhenThatIsExtended() {
    Tenure day = Tenure.limited(Duration.ofDays(1));
    Instant began = Instant.now();
    commit(Transaction.blind().allocate(TASK, ROW, day, Demand.of(cpu(4), A)));
    try (Mirror mirror = client.mirror(List.of(Key.of("task/")))) {
      await().until(() -> mirror.view().get(TASK).isPresent());
      assertThat(List.of(row(TASK), mirror.view().get(TASK).orElseThrow()))
          .allMatch(row -> daysLeft(began, row) == 1);

      commit(Transaction.blind().extend(TASK, Duration.ofDays(30)));
      await().until(() -> mirror.view().get(TASK).equals(Optional.of(row(TASK))));
      assertThat(List.of(row(TASK), mirror.view().get(TASK).orElseThrow()))
          .allMatch(row -> daysLeft(began, row) == 30 && row.value().equals(ROW));
    }
    assertThat(used(A)).isEqualTo(4);
    assertThat(row(A).deadline()).isEmpty();
  }

  private static long daysLeft(Instant now, Row row) {
    return Duration.between(now, row.deadline().orElseThrow()).plusHours(12).toDays();
  }

  @Test
  void aRowMovesAndKeepsItsPartOfAClosedQuota() {
    Demand quota = Demand.of(cpu(3), QUOTA);
    commit(Transaction.blind().allocate(TASK, ROW, Demand.of(cpu(3), A), quota).closePool(QUOTA));

    var moved = commit(Transaction.blind().allocate(TASK, ROW, Demand.of(cpu(3), B), quota));

    assertThat(moved.placements()).isEqualTo(Map.of(TASK, List.of(B, QUOTA)));
    assertThat(List.of(used(A), used(B), used(QUOTA))).containsExactly(0L, 3L, 3L);
    assertThat(refusal(place(TASK, 4, QUOTA)).problem()).isEqualTo(Problem.CLOSED);
    assertThat(refusal(place(OTHER, 1, QUOTA)).problem()).isEqualTo(Problem.CLOSED);
    commit(Transaction.blind().openPool(QUOTA));
    commit(place(OTHER, 1, QUOTA));
  }

  @Test
  void aGangIsAtomic() {
    Demand three = Demand.of(cpu(3), A);
    Group gang = Group.builder().allocate(TASK, ROW, three).allocate(OTHER, ROW, three).build();
    Group alone = Group.builder().allocate(OTHER, ROW, three).build();

    var outcome = commit(Transaction.blind().policy(Policy.incremental()).group(gang).group(alone));

    assertThat(outcome.placements()).containsOnlyKeys(OTHER);
    assertThat(outcome.poolRefusal(0)).isPresent();
    assertThat(outcome.poolRefusal(1)).isEmpty();
    assertThat(used(A)).isEqualTo(3);
  }

  @Test
  void onlyAReaderOfThePoolConflicts() {
    commit(place(TASK, 1, A));
    Snapshot stale = client.snapshot();
    assertThat(stale.get(TASK)).isPresent();
    commit(place(OTHER, 1, A));

    commit(
        Transaction.reading(stale)
            .delete(TASK)
            .allocate(Key.of("third"), ROW, Demand.of(cpu(1), A)));

    assertThat(client.commit(Transaction.reading(stale).read(A).build()).isCommitted()).isFalse();
  }

  @Test
  void nothingBreaksTheSum() {
    commit(place(TASK, 3, A));

    assertThat(refusal(Transaction.blind().put(A, ROW)).problem()).isEqualTo(Problem.OVERWRITTEN);
    assertThat(refusal(Transaction.blind().delete(A)).problem()).isEqualTo(Problem.IN_USE);
    assertThat(refusal(Transaction.blind().delete(A).createPool(A, cpu(9)).delete(TASK)).problem())
        .isEqualTo(Problem.IN_USE);
    assertThat(refusal(Transaction.blind().createPool(A, cpu(9))).problem())
        .isEqualTo(Problem.KEY_EXISTS);
    assertThat(refusal(Transaction.blind().resizePool(A, cpu(2))))
        .isEqualTo(new PoolRefusal(Problem.BELOW_USE, A, "cpu", 1, 3, Optional.empty(), List.of()));
    assertThat(refusal(place(OTHER, 1, TASK)).problem()).isEqualTo(Problem.MISSING);
    commit(Transaction.blind().put(OTHER, row(TASK).value()).resizePool(A, cpu(3)));
    assertThat(row(A).pool()).hasToString("cpu=3/3 allocations=1");
    commit(Transaction.blind().delete(A).delete(TASK));
  }

  @Test
  void aMirrorOfKeysHasPoolsAndAllocationsButNoValues() {
    commit(place(TASK, 1, A));
    Mirror mirror = client.mirrorKeys(List.of());
    mirror.awaitLoaded().join();

    Mirror.View view = mirror.awaitOrder(commit(place(OTHER, 1, A)).order()).join();

    assertThat(view.get(A).orElseThrow().pool()).isEqualTo(row(A).pool());
    assertThat(view.get(B).orElseThrow().pool().fits(cpu(4))).isTrue();
    assertThat(view.scan(KeyRange.prefix("task/")))
        .hasSize(2)
        .allSatisfy(task -> {
          assertThat(task.allocations())
              .containsExactly(new Allocation(A, cpu(1), Allocation.Kind.ORDINARY));
          assertThatThrownBy(task::value).hasMessageContaining("only keys were asked for");
        });
  }

  @Test
  void aTransactionCannotDecideOnValuesThatWereLeftOut() {
    Mirror mirror = client.mirrorKeys(List.of());

    assertThatThrownBy(() -> client.transact(mirror, view -> view.get(TASK)))
        .hasMessageContaining("a mirror of keys");
  }

  @Test
  void aSubscriptionToKeysTellsAPutFromADeletion() throws InterruptedException {
    BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
    Snapshot now = client.snapshot();
    client.subscribeKeys(
        now.history(), now.order(), List.of(TASK), each -> changes.addAll(each.changes()));

    commit(place(TASK, 1, A));
    commit(Transaction.blind().delete(TASK));

    Row allocated = Objects.requireNonNull(changes.take().row());
    assertThat(allocated.allocations()).hasSize(1);
    assertThat(allocated.hasContent()).isFalse();
    assertThat(changes.take().isDeletion()).isTrue();
  }
}
