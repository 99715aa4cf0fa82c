package dev.ordinal.journal.state;

import static dev.ordinal.journal.Commands.submit;
import static dev.ordinal.journal.state.PoolStore.TTL_MILLIS;
import static dev.ordinal.journal.state.PoolStore.raise;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pools at feature level 0.9: reservations, names, partial moves, and the whole effect. */
final class PoolWaitingTest {
  private static final Tenure LEASED = new Tenure.Leased(1);
  private static final KeyRange NODES = KeyRange.under(Key.of("node/"));

  private final PoolStore store = new PoolStore();

  @BeforeEach
  void begin() {
    store.apply(raise(FeatureLevel.V0_9), new Command.GrantLease(1, TTL_MILLIS));
    commit(create("node/a"), create("node/b"), create("quota"));
  }

  @Test
  void nothingOvertakesAReservationAndItStartsOnlyWhenItsCapacityIsFree() {
    commit(place("s1", cpu(3, "node/a")), place("s2", cpu(3, "node/a")));
    commit(reserve("wait", 7, "node/a"));
    Operation[] start = {delete("wait"), place("large", cpu(7, "node/a"))};

    assertThat(pool("node/a")).isEqualTo("cpu=13/13 allocations=3 capacity:cpu:8 reserved:cpu:7");
    assertThat(refusal(place("s3", cpu(1, "node/a"))))
        .endsWith("none is free in node/a, which has a reservation (candidates: 1 reserved)");
    assertThat(refusal(delete("s1"), place("s3", cpu(3, "node/a")))).contains("has a reservation");
    commit(place("s1", cpu(3, "node/a")), delete("s2"));
    assertThat(refusal(start)).contains("it needs 7 cpu, but only 5 is free in node/a");
    assertThat(refusal(place("wait", cpu(7, "node/a")))).contains("only 5 is free");

    commit(delete("s1"), place("beside", cpu(1, "node/a")));
    commit(start);
    assertThat(pool("node/a")).isEqualTo("cpu=8/8 allocations=2");
  }

  @Test
  void aPoolIsReservedForOneGangAtATimeAndOnlyWithinItsCapacity() {
    commit(reserve("g1", 4, "node/a"), reserve("g2", 4, "node/a"));

    assertThat(refusal(reserve("h1", 1, "node/b"), reserve("h2", 1, "node/a")))
        .contains("node/a has another reservation");
    assertThat(refusal(reserve("h1", 5, "node/b"), reserve("h2", 5, "node/b"))).contains("h2");
    assertThat(refusal(reserve("h1", 9, "node/b"))).contains("has a capacity of only 8");
    assertThat(pool("node/b")).isEqualTo("cpu=0/8 allocations=0");
    commit(reserve("g1", 4, "node/a"), reserve("g2", 4, "node/a"));
  }

  @Test
  void aGangCanStartAlthoughALaterOneWaitsForWhatItHolds() {
    commit(put("first", LEASED, reserving(8, "node/a"), cpu(8, "quota")));
    commit(reserve("second", 8, "quota"));

    commit(delete("first"), place("task", cpu(8, "node/a"), cpu(8, "quota")));
  }

  @Test
  void endingAReservationElsewhereDoesNotHelpToOvertakeOne() {
    commit(place("old", cpu(8, "node/a")), reserve("wait", 8, "node/a"));
    commit(reserve("own", 1, "node/b"));

    assertThat(refusal(delete("own"), delete("old"), place("new", cpu(8, "node/a"))))
        .contains("has a reservation");
  }

  @Test
  void aSuccessorMustFitWithoutTheVictimThatIsChargedAgain() {
    commit(place("victim", cpu(4, "node/a")), close("node/a"));
    Demand stopping = new Demand(Amounts.of("cpu=4"), keys("node/a"), Demand.Kind.FORCED, 1);

    assertThat(refusal(place("victim"), place("next", cpu(4, "node/a")), place("victim", stopping)))
        .contains("is closed");
  }

  @Test
  void theNamesThatADeletionFreesCountTowardsItsSize() {
    for (int row = 0; row < 70; row++) {
      String prefix = "n".repeat(2_000) + row + "/";
      List<Key> names = IntStream.range(0, 32).mapToObj(i -> Key.of(prefix + i)).toList();
      commit(place("task/" + row, new Demand(Amounts.NONE, names, Demand.Kind.EXCLUSIVE, 32)));
    }

    assertThat(refusal(new Operation.DeleteRange(KeyRange.under(Key.of("task/")), true)))
        .contains("split it");
  }

  @Test
  void aReservationAlwaysEnds() {
    commit(reserve("wait", 8, "node/a"));

    assertThat(
            List.of(
                place("other", reserving(1, "node/b")),
                new Operation.Put(Key.of("wait"), Value.of("v"), true)))
        .allSatisfy(each -> assertThat(refusal(each)).contains("a reservation without an end"));
    store.tick();
    store.tick();
    assertThat(pool("node/a")).isEqualTo("cpu=0/8 allocations=0");
  }

  @Test
  void aNameExistsOnlyWhileOneRowHoldsIt() {
    commit(place("web", names("port/80", "port/81")), place("api", names("port/80", "port/81")));

    assertThat(pool("port/81")).isEqualTo("allocations=1 exclusive closed");
    assertThat(refusal(place("db", names("port/80")))).contains("port/80 is taken");
    assertThat(refusal(place("db", names("db")))).contains("db is taken");
    assertThat(refusal(place("db", cpu(1, "port/80")))).contains("port/80 is not a pool");
    assertThat(refusal(delete("port/80"))).contains("for example by web");
    commit(place("web", names("port/81")), place("api", names("port/80")));
    commit(delete("web"));
    assertThat(store.view().existingIn(KeyRange.under(Key.of("port/")), 9))
        .containsExactly(Key.of("port/80"));
    commit(put("api", LEASED, names("port/80")));
    store.apply(new Command.RevokeLease(1));
    assertThat(store.view().latest(Key.of("port/80"))).isNull();
  }

  @Test
  void aPartialMoveKeepsTheOtherAllocationsWithinTheLimitOfARow() {
    commit(place("task", cpu(4, "node/a"), cpu(4, "quota")));
    commit(move("task", cpu(4, "node/b")));

    assertThat(poolsOf("task")).containsExactly("node/b", "quota");
    Demand[] many = Collections.nCopies(32, cpu(0, "node/a")).toArray(Demand[]::new);
    assertThat(store.refusalOf(submit(move("task", many))))
        .isEqualTo(new Refusal.OnPool(Key.of("task"), PoolProblem.ROW_FULL, "", 0, 32));
  }

  @Test
  void twoOperationsSwapTasksEvenOnAClosedAndAnOvercommittedMachine() {
    commit(place("one", cpu(8, "node/a")), place("two", cpu(8, "node/b")));
    commit(close("node/a"), new Operation.SetCapacity(Key.of("node/b"), "cpu", 2));

    commit(move("one", cpu(8, "node/b")), move("two", cpu(8, "node/a")));

    assertThat(poolsOf("one")).containsExactly("node/b");
    assertThat(refusal(move("two", cpu(9, "node/b")), move("one", cpu(8, "node/a"))))
        .contains("node/b has a capacity of only 2");
  }

  @Test
  void aMigrationMayLeaveADrainedMachine() {
    commit(place("guest", cpu(8, "node/a")), close("node/a"));

    commit(place("guest", cpu(8, "node/b")), place("migration", cpu(8, "node/a")));
    assertThat(refusal(place("new", cpu(0, "node/a")))).contains("is closed");
  }

  @Test
  void aCandidateThatFitsWinsOverOneThatTheRowHolds() {
    Operation task = place("task", cpu(4, "node/a", "node/b"));
    commit(task, close("node/a"));

    commit(task);
    assertThat(poolsOf("task")).containsExactly("node/b");
    commit(close("node/b"), task);
    assertThat(poolsOf("task")).containsExactly("node/b");
  }

  @Test
  void aRefusalNamesAnOvercommitmentAndAnUnknownDimension() {
    commit(place("task", cpu(8, "node/a")), new Operation.SetCapacity(Key.of("node/a"), "cpu", 6));

    assertThat(refusal(place("more", cpu(1, "node/a"))))
        .contains("it needs 1 cpu, but node/a is overcommitted by 2");
    assertThat(refusal(place("more", new Demand(Amounts.of("CPU=1"), keys("node/b")))))
        .endsWith("node/b has no capacity in a dimension of that name (candidates: 1 too small)");
  }

  private static Operation create(String pool) {
    return new Operation.CreatePool(Key.of(pool), Amounts.of("cpu=8"), true);
  }

  private static Operation close(String pool) {
    return new Operation.ChangePool(Key.of(pool), null, true, true);
  }

  private static Operation delete(String row) {
    return new Operation.Delete(Key.of(row), true);
  }

  private static List<Key> keys(String... keys) {
    return Stream.of(keys).map(Key::of).toList();
  }

  private static Demand cpu(int cpus, String... pools) {
    return new Demand(Amounts.of("cpu=" + cpus), keys(pools));
  }

  private static Demand reserving(int cpus, String pool) {
    return new Demand(Amounts.of("cpu=" + cpus), keys(pool), Demand.Kind.RESERVING, 1);
  }

  private static Demand names(String... names) {
    return new Demand(Amounts.NONE, keys(names), Demand.Kind.EXCLUSIVE, 1);
  }

  private static Operation put(String row, Tenure tenure, Demand... demands) {
    return new Operation.Put(Key.of(row), Value.of("v"), true, tenure, List.of(demands));
  }

  private static Operation place(String row, Demand... demands) {
    return put(row, Tenure.FOREVER, demands);
  }

  private static Operation reserve(String row, int cpus, String pool) {
    return put(row, LEASED, reserving(cpus, pool));
  }

  private static Operation move(String row, Demand... demands) {
    return new Operation.Reallocate(Key.of(row), List.of(demands), NODES, true);
  }

  private String pool(String key) {
    return store.pool(Key.of(key)).toString();
  }

  private List<String> poolsOf(String row) {
    return store.stateOf(Key.of(row)).allocations().stream()
        .map(Allocation::pool)
        .map(Key::describe)
        .toList();
  }

  private void commit(Operation... operations) {
    store.commit(submit(operations));
  }

  private String refusal(Operation... operations) {
    return store.refusalOf(submit(operations)).text();
  }
}
