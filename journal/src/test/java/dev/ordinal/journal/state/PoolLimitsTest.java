package dev.ordinal.journal.state;

import static dev.ordinal.journal.state.PoolStore.TTL_MILLIS;
import static dev.ordinal.journal.state.PoolStore.each;
import static dev.ordinal.journal.state.PoolStore.raise;
import static dev.ordinal.journal.state.PoolStore.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolStatus;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordSize;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each limit of pools admits its maximum, and refuses one more. The store is at feature level 0.7.
 */
final class PoolLimitsTest {
  private static final Key POOL = Key.of("pool");
  private static final Amounts ONE = Amounts.of("n=1");
  private static final Value EMPTY = Value.of("");
  private static final Tenure FIRST = new Tenure.Leased(1);
  private static final Tenure SECOND = new Tenure.Leased(2);

  private static final int ROW_ALLOCATIONS = 4;

  /** This many rows with all their demands fill a lease. */
  private static final int LEASE_ROWS = Limits.LEASE_ALLOCATIONS_MAX / ROW_ALLOCATIONS;

  /** An allocation of {@link #ONE} of this pool has 256 bytes. */
  private static final Key LONG_POOL = Key.of("p".repeat(253));

  /** The allocations of this many rows on that pool fill a transaction. */
  private static final int FULL_ROWS = Limits.POOL_WRITE_BYTES_MAX / (256 * ROW_ALLOCATIONS);

  private final PoolStore store = new PoolStore();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullLeaseTakesNoFurtherAllocationUntilOneLeaves(boolean restarts) {
    begin();
    store.commit(allocate(0, LEASE_ROWS, POOL, FIRST));
    store.commit(Commands.submit(allocation(-1, SECOND, demands(1, POOL))));
    store.restartIf(restarts);

    assertThat(
            List.of(
                Commands.submit(allocation(-1, FIRST, demands(1, POOL))),
                Commands.submit(put(-1, FIRST)),
                conditional(new Step.Update(row(-1), null, FIRST))))
        .allSatisfy(more -> assertThat(store.refusalOf(more)).isEqualTo(leaseFull(-1)));
    store.commit(allocate(0, 2, POOL, FIRST));
    store.commit(Commands.submit(put(0, FIRST), put(-2, FIRST)));

    int next = LEASE_ROWS;
    for (Operation leaving :
        List.of(
            new Operation.Delete(row(0), true),
            put(1, SECOND),
            put(2, Tenure.FOREVER),
            allocation(3, FIRST, List.of()))) {
      store.restartIf(restarts);
      store.commit(Commands.submit(leaving), allocate(next, next + 1, POOL, FIRST));
      assertThat(store.refusalOf(Commands.submit(put(-1, FIRST)))).isEqualTo(leaseFull(-1));
      next++;
    }
  }

  @Test
  void aTimeToLiveHasTheLimitOfALease() {
    Tenure limited = new Tenure.Limited(TTL_MILLIS);
    begin();

    assertThat(store.refusalOf(allocate(0, LEASE_ROWS + 1, POOL, limited)))
        .isEqualTo(leaseFull(LEASE_ROWS));
    store.commit(allocate(0, LEASE_ROWS, POOL, limited));
    store.tick();
    store.tick();
    assertThat(store.allocationsOf(POOL)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, false, 0", "1, false, 8", "0, true, 0", "1, true, 8"})
  void oneTickFreesNoMoreThanOneLeaseMayHold(int excessRows, boolean restarts, long left) {
    begin();
    store.commit(allocate(0, LEASE_ROWS - 1, POOL, FIRST));
    store.commit(allocate(LEASE_ROWS - 1, LEASE_ROWS + excessRows, POOL, SECOND));
    store.tick();
    store.restartIf(restarts);

    store.tick();
    assertThat(store.allocationsOf(POOL)).isEqualTo(left);
    store.tick();
    assertThat(store.allocationsOf(POOL)).isZero();
  }

  @Test
  void theEndOfAFullLeaseOnTheLargestPoolsKeepsToTheLimitOfATransaction() {
    Amounts most =
        Amounts.of(
            IntStream.range(0, 16)
                .mapToObj(i -> i + "=" + Long.MAX_VALUE)
                .collect(Collectors.joining(" ")));
    Key key = Key.of("p".repeat(480 - most.text().length));
    KeyState largest =
        new KeyState.Pool(
            ResourcePool.of(most, most, Long.MAX_VALUE, new PoolStatus(true, false, Amounts.NONE)));

    assertThat(Limits.LEASE_ALLOCATIONS_MAX * RecordSize.ofPools(key, largest))
        .isLessThanOrEqualTo(Limits.POOL_WRITE_BYTES_MAX);
  }

  @Test
  void shortPutsCountTheAllocationsThatTheyKeepForTheirTransactionAndSlot() {
    begin();
    store.commit(allocate(0, 10, LONG_POOL, Tenure.FOREVER));
    store.commit(allocate(10, FULL_ROWS + 1, LONG_POOL, Tenure.FOREVER));
    Step[] updates =
        IntStream.rangeClosed(0, FULL_ROWS)
            .mapToObj(i -> new Step.Update(row(i), EMPTY, null))
            .toArray(Step[]::new);

    assertThat(store.refusalOf(rewrite(FULL_ROWS + 1))).isEqualTo(tooManyChanges(FULL_ROWS));
    assertThat(store.refusalOf(conditional(updates))).isEqualTo(tooManyChanges(FULL_ROWS));
    assertThat(store.apply(rewrite(FULL_ROWS), rewrite(1), rewrite(1)))
        .hasExactlyElementsOfTypes(
            Outcome.Committed.class, Outcome.Committed.class, Outcome.SlotFull.class);
    store.commit(rewrite(1));
  }

  @Test
  void aRevocationWaitsForASlotThatMayStillChangePools() {
    begin();
    store.commit(allocate(0, 10, LONG_POOL, Tenure.FOREVER));
    store.commit(allocate(10, FULL_ROWS, LONG_POOL, Tenure.FOREVER));
    store.commit(allocate(-1, 0, POOL, FIRST));
    Command revoke = new Command.RevokeLease(1);

    assertThat(store.apply(rewrite(FULL_ROWS), rewrite(1), revoke))
        .endsWith(new Outcome.SlotFull());
    store.apply(revoke);
    assertThat(store.allocationsOf(POOL)).isZero();
  }

  @Test
  void aRangeCountsThePoolsThatItFrees() {
    IntFunction<Key> pool = i -> Key.of((10_000 + i) + "p".repeat(470));
    int fitting = Limits.POOL_WRITE_BYTES_MAX / (475 + "n=0/1 allocations=0".length());
    begin();
    for (int from = 0; from <= fitting; from += 3_000) {
      int until = Math.min(from + 3_000, fitting + 1);
      store.commit(each(from, until, i -> new Operation.CreatePool(pool.apply(i), ONE, true)));
      store.commit(
          each(from, until, i -> allocation(i, Tenure.FOREVER, demands(1, pool.apply(i)))));
    }

    assertThat(store.refusalOf(Commands.submit(deleteRows(fitting + 1))))
        .isEqualTo(tooManyChanges(fitting));
    store.commit(Commands.submit(deleteRows(fitting)));
    assertThat(store.allocationsOf(pool.apply(fitting - 1))).isZero();
    assertThat(store.allocationsOf(pool.apply(fitting))).isOne();
  }

  @Test
  void aHugeDeletionMayNotAlsoFreeAPool() {
    IntFunction<Operation> longKey =
        i -> new Operation.Put(Key.of(row(i) + "k".repeat(4_000)), EMPTY, true, Tenure.FOREVER);
    begin();
    store.commit(allocate(0, 1, POOL, Tenure.FOREVER));
    for (int from = 0; from < 3_600; from += 900) {
      store.commit(each(from, from + 900, longKey));
    }
    Command all = Commands.submit(deleteRows(3_600));

    assertThat(store.refusalOf(all))
        .isInstanceOfSatisfying(
            Refusal.OnPool.class,
            refusal -> assertThat(refusal.problem()).isEqualTo(PoolProblem.TOO_MANY_CHANGES));
    store.commit(Commands.submit(deleteRows(1)), all);
  }

  /** A long undo log has each pool only once. */
  @Test
  void refusedAlternativesThatFreedManyRowsLeaveTheirPoolsAsTheyWere() {
    begin();
    store.commit(
        allocate(0, 500, POOL, Tenure.FOREVER), allocate(500, 510, LONG_POOL, Tenure.FOREVER));
    Group refused = Group.of(deleteRows(509), new Operation.Delete(LONG_POOL, true));
    List<Group> groups =
        List.of(
            Group.of(new Operation.Delete(row(500), true)),
            refused,
            refused,
            Group.of(deleteRows(1)));

    store.commit(
        new Command.Submit(
            new Transaction(Origin.NONE, null, Mode.KEYS, Policy.INCREMENTAL, groups, List.of())));

    assertThat(store.allocationsOf(POOL)).isEqualTo(499L * ROW_ALLOCATIONS);
    assertThat(store.allocationsOf(LONG_POOL)).isEqualTo(9L * ROW_ALLOCATIONS);
  }

  @Test
  void theDecoderEnforcesTheLimitsOfOneCommand() {
    IntFunction<Key> keyOfPool = bytes -> Key.of("p".repeat(bytes - ONE.text().length));
    String poolBytes = "bytes of the key and the capacity of a pool";

    assertLimit(
        "allocations of one row",
        Limits.DEMANDS_MAX,
        count -> Commands.submit(allocation(0, FIRST, demands(count, POOL))));
    assertLimit(
        "candidates",
        Limits.CANDIDATES_MAX,
        count ->
            Commands.submit(
                allocation(0, FIRST, demands(1, POOL)),
                allocation(
                    1, FIRST, List.of(new Demand(ONE, Collections.nCopies(count - 1, POOL))))));
    assertLimit(
        "key bytes",
        Limits.STANDARD.keyBytesMax(),
        bytes -> allocate(0, 1, Key.of("p".repeat(bytes)), FIRST));
    assertLimit(
        poolBytes,
        Limits.POOL_BYTES_MAX,
        bytes -> Commands.submit(new Operation.CreatePool(keyOfPool.apply(bytes), ONE, true)));
    assertLimit(
        poolBytes,
        Limits.POOL_BYTES_MAX,
        bytes -> conditional(new Operation.ChangePool(keyOfPool.apply(bytes), ONE, null, true)));
  }

  private static void assertLimit(String what, int max, IntFunction<Command> sized) {
    assertThat(CommandCodec.decode(CommandEncoder.encode(sized.apply(max))))
        .as(what)
        .isInstanceOf(Command.Submit.class);
    assertThat(CommandCodec.decode(CommandEncoder.encode(sized.apply(max + 1))))
        .isEqualTo(new Command.Malformed(new Limits.Breach(what, max + 1L, max)));
  }

  private void begin() {
    store.apply(
        raise(FeatureLevel.V0_7),
        new Command.GrantLease(1, TTL_MILLIS),
        new Command.GrantLease(2, TTL_MILLIS));
    store.commit(Commands.submit(create(POOL), create(LONG_POOL)));
  }

  private static Operation create(Key pool) {
    return new Operation.CreatePool(pool, Amounts.of("n=1000000"), true);
  }

  private static List<Demand> demands(int count, Key pool) {
    return Collections.nCopies(count, new Demand(ONE, List.of(pool)));
  }

  private static Operation allocation(int row, Tenure tenure, List<Demand> demands) {
    return new Operation.Put(row(row), EMPTY, true, tenure, demands);
  }

  private static Operation put(int row, Tenure tenure) {
    return new Operation.Put(row(row), EMPTY, true, tenure);
  }

  private static Operation deleteRows(int until) {
    return new Operation.DeleteRange(new KeyRange(row(0), row(until)), true);
  }

  /** Each row gets as many allocations as it may have. */
  private static Command allocate(int from, int until, Key pool, Tenure tenure) {
    return each(from, until, i -> allocation(i, tenure, demands(ROW_ALLOCATIONS, pool)));
  }

  private static Command rewrite(int until) {
    return each(0, until, i -> put(i, Tenure.FOREVER));
  }

  private static Command conditional(Step... steps) {
    return new Command.Submit(Transaction.conditional(List.of(steps)));
  }

  private static Refusal leaseFull(int row) {
    return new Refusal.OnPool(
        row(row), PoolProblem.LEASE_FULL, "", 0, Limits.LEASE_ALLOCATIONS_MAX);
  }

  private static Refusal tooManyChanges(int row) {
    return new Refusal.OnPool(
        row(row), PoolProblem.TOO_MANY_CHANGES, "", 0, Limits.POOL_WRITE_BYTES_MAX);
  }
}
