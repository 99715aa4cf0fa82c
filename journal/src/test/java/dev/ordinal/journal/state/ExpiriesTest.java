package dev.ordinal.journal.state;

import static dev.ordinal.journal.Commands.submit;
import static dev.ordinal.journal.state.PoolStore.raise;
import static dev.ordinal.journal.state.PoolStore.row;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.store.StateLoader;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows with a time to live, from feature level 0.10 on. The model covers small numbers of them. */
final class ExpiriesTest {
  private static final long DAY = 86_400_000;
  private static final long LAG = Clock.LAG_MILLIS_MAX;
  private static final Head INITIAL = Head.initial(1, Horizon.Limits.SMALL);
  private static final Command UPGRADE = raise(FeatureLevel.V0_10);
  private static final Key POOL = Key.of("pool");

  private StateStore store = RowStateStore.inMemory(INITIAL);
  private StateMachine machine = StateMachine.open(store);

  @Test
  void moreRowsThanLeasesTakeNoHeapAndEndInSmallSteps() {
    apply(UPGRADE);
    int rows = LeaseBounds.LEASES_MAX + 2_000;
    for (int from = 0; from < rows; from += 2_000) {
      commit(PoolStore.each(from, from + 2_000, i -> put(i, DAY - i)));
    }
    assertThat(machine.heapUse().leaseBytes()).isZero();
    assertThat(apply(new Command.GrantLease(1, DAY))).isInstanceOf(Outcome.LeaseGranted.class);

    AtomicInteger loaded = new AtomicInteger();
    machine =
        StateMachine.open(
            new OverStore(store) {
              @Override
              public List<Expiry> expiries(Expiry from, int max) {
                loaded.addAndGet(max);
                return super.expiries(from, max);
              }
            });
    assertThat(machine.timers().nextMillis()).isEqualTo(DAY - (rows - 1) + LAG);
    assertThat(loaded).hasValueLessThan(1_000);

    tick(LAG);
    tick(DAY);
    assertThat(count()).isEqualTo(rows - Expiries.ROWS_PER_TICK_MAX);
    assertThat(store.header(row(rows - 1))).as("the earliest").isNull();
    assertThat(store.leaseHeader(1)).as("a lease does not wait behind the rows").isNull();
    tick(0);
    assertThat(count()).isEqualTo(rows - 2 * Expiries.ROWS_PER_TICK_MAX);
  }

  @Test
  void aBacklogAndTheRowsThatBecomeDueBehindItShareEachTick() {
    apply(UPGRADE);
    int batch = Expiries.ROWS_PER_TICK_MAX;
    for (int from = 0; from < 4 * batch; from += batch / 2) {
      commit(PoolStore.each(from, from + batch / 2, i -> put(i, i < 3 * batch ? 100 : 300)));
    }
    commit(submit(put(-1, 200), put(-2, 301)));
    tick(LAG);
    tick(100);

    tick(100);
    assertThat(store.header(row(-1))).as("due behind the backlog").isNull();
    assertThat(count()).isEqualTo(2 * batch + 2);

    tick(100);
    assertThat(IntStream.range(3 * batch, 4 * batch).filter(i -> store.header(row(i)) == null))
        .hasSize(batch / 2);
    tick(0);
    tick(0);
    assertThat(store.existingIn(KeyRange.EVERYTHING, 9)).containsExactly(row(-2));
  }

  @Test
  void theTimeBeforeItsCommitDoesNotCountAgainstARow() {
    apply(UPGRADE);
    commit(submit(put(0, 5_000)));
    machine = StateMachine.open(store);
    tick(DAY); // An idle store has not ticked for long.
    tick(4_999);
    assertThat(count()).isOne();
    tick(1);
    assertThat(count()).isZero();
    assertThat(machine.timers().nextMillis()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void anExtensionKeepsTheValueAndTheAllocationsAndNeverShortens() {
    apply(UPGRADE);
    Demand demand = new Demand(Amounts.of("cpu=1"), List.of(POOL));
    commit(
        submit(
            new Operation.CreatePool(POOL, Amounts.of("cpu=1"), true),
            new Operation.Put(
                row(0), Value.of("job"), true, new Tenure.Limited(900), List.of(demand))));
    Version before = requireNonNull(store.latest(row(0)));
    tick(400);
    assertThat(remaining(0)).isEqualTo(500);

    commit(submit(extend(0, 2_000)), submit(extend(0, 10)));
    assertThat(remaining(0)).isEqualTo(2_000);
    assertThat(requireNonNull(store.latest(row(0))).state()).isEqualTo(before.state());
    tick(LAG);
    tick(1_999);
    assertThat(store.header(row(0))).isNotNull();
    tick(1);
    assertThat(requireNonNull(store.latest(POOL)).state().asValue())
        .isEqualTo(Value.of("cpu=0/1 allocations=0"));
  }

  @Test
  void onlyARowWithATimeToLiveCanBeExtended() {
    apply(UPGRADE);
    apply(new Command.GrantLease(1, DAY));
    commit(
        submit(
            new Operation.Put(row(0), Value.of(""), true),
            new Operation.Put(row(1), Value.of(""), true, new Tenure.Leased(1)),
            new Operation.CreatePool(row(2), Amounts.of("cpu=1"), true)));

    for (int i = 0; i <= 3; i++) {
      assertThat(((Outcome.Refused) apply(submit(extend(i, 1)))).groups())
          .containsExactly(new GroupOutcome.Rejected(new Refusal.GuardFailed(row(i))));
    }
  }

  @Test
  void theRowsOfAnEarlierLevelShowTheirDeadlinesAndCanBeExtended() {
    apply(raise(FeatureLevel.V0_9));
    commit(submit(put(0, 1_000), put(1, 1_000)));
    tick(0);
    tick(400);
    assertThat(machine.heapUse().leasesRatio()).isPositive();

    apply(UPGRADE);
    assertThat(machine.heapUse().leasesRatio()).isZero();
    assertThat(remaining(0)).isEqualTo(600);
    commit(submit(extend(1, 5_000)));
    tick(600);
    assertThat(store.header(row(0))).isNull();
    assertThat(remaining(1)).isEqualTo(4_400);
    assertThat(store.leases()).isEmpty();
  }

  @Test
  void aRestoredStateEndsItsRows(@TempDir Path folder) {
    apply(UPGRADE);
    commit(submit(put(0, 1_000), put(1, 9_000), new Operation.Put(row(2), Value.of(""), true)));
    try (StateLoader loader = new StateLoader(folder.resolve("state"))) {
      loader.addRows(store.scan(KeyRange.EVERYTHING, 1, new PageLimit(9, 1 << 20)).rows());
      loader.endRows();
      loader.seal(7, Beginnings.at(1, store.head()), List.of());
    }

    try (var restored =
        RocksStateStore.open(folder.resolve("state"), new StateOwner(7, 1), StateMemory.SMALL)) {
      store = restored;
      machine = StateMachine.open(store);
      tick(LAG);
      tick(1_000);
      assertThat(store.existingIn(KeyRange.EVERYTHING, 9)).containsExactly(row(1), row(2));
    }
  }

  /** The reference finds the expiries in its rows, and starts each slot without a cache. */
  @Test
  void noOutcomeDependsOnWhatIsCachedOrSaved() {
    Random random = new Random(1);
    StateStore reference = new MemoryStateStore(INITIAL);
    for (long slot = 1; slot <= 40; slot++) {
      List<Command> commands = new ArrayList<>(List.of(UPGRADE));
      for (int i = 0; i < 3; i++) {
        int from = random.nextInt(2_000);
        int ttlMax = random.nextBoolean() ? 500 : 9_000;
        commands.add(
            PoolStore.each(
                from,
                from + 1 + random.nextInt(400),
                row ->
                    random.nextInt(4) == 0
                        ? new Operation.Delete(row(row), true)
                        : put(row, 1 + random.nextInt(ttlMax))));
      }
      commands.add(random.nextInt(5), tickOf(random.nextInt(1_500)));
      var hash = Commands.entryHash(slot);
      store.write(machine.apply(slot, hash, commands).changes());
      StateMachine fresh = StateMachine.open(reference);
      reference.write(fresh.apply(slot, hash, commands).changes());

      assertThat(store.head()).isEqualTo(reference.head());
      assertThat(machine.timers()).isEqualTo(fresh.timers());
      assertThat(store.expiries(Expiry.FIRST, 700))
          .isEqualTo(reference.expiries(Expiry.FIRST, 700));
      if (random.nextInt(3) == 0) {
        long _ = store.flush();
      }
    }
  }

  private static Operation put(int row, long ttlMillis) {
    return new Operation.Put(row(row), Value.of(""), true, new Tenure.Limited(ttlMillis));
  }

  private static Operation extend(int row, long ttlMillis) {
    return new Operation.Extend(row(row), ttlMillis, true);
  }

  private long remaining(int row) {
    Version version = requireNonNull(store.latest(row(row)));
    return new SnapshotReader(store).deadlineMillis(version, InstantSource.fixed(Instant.EPOCH));
  }

  private long count() {
    return store.count(KeyRange.under(Key.of("row/")), store.head().order().order());
  }

  private Command tickOf(long millis) {
    return new Command.Tick(store.head().clock().mark(), millis, 0);
  }

  private void tick(long millis) {
    apply(tickOf(millis));
  }

  private void commit(Command... commands) {
    for (Command command : commands) {
      assertThat(apply(command)).isInstanceOf(Outcome.Committed.class);
    }
  }

  private Outcome apply(Command command) {
    long slot = store.head().slot().slot() + 1;
    Applied applied = machine.apply(slot, Commands.entryHash(slot), List.of(command));
    store.write(applied.changes());
    return applied.outcomes().getFirst();
  }
}
