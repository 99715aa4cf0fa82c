package dev.ordinal.placer;

import static dev.ordinal.placer.queue.Answer.Status.PLACED;
import static dev.ordinal.placer.rig.Wish.RESERVATIONS;
import static dev.ordinal.placer.rig.Wish.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.rig.Caller;
import dev.ordinal.placer.rig.Leader;
import dev.ordinal.placer.rig.Store;
import dev.ordinal.placer.rig.Wish;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Where a reservation stays, and when it moves. */
class ReservationTest {
  private final Store store = new Store();
  private final Leader leader = new Leader(store);
  private final Caller caller = leader.connect("");

  private static final int SMALL_TASKS = 4;

  private final Map<String, Deque<String>> running = new HashMap<>();
  private int started;

  /** Fills a machine of 8 CPUs with tasks of 2. */
  private void createBusy(String machine, String... labels) {
    store.createPool(machine, "cpu=8", labels);
    IntStream.range(0, SMALL_TASKS).forEach(_ -> start(machine));
  }

  private void start(String machine) {
    String row = "small/" + started++;
    Demand demand = new Demand(Amounts.of("cpu=2"), List.of(Key.of(machine)));
    if (store.attempt(
        new Operation.Put(Key.of(row), Value.of(""), true, Tenure.FOREVER, List.of(demand)))) {
      running.computeIfAbsent(machine, _ -> new ArrayDeque<>()).add(row);
    }
  }

  /** Ends the oldest task, and another scheduler tries to replace it at once. */
  private void turn(String machine) {
    Stream.ofNullable(running.getOrDefault(machine, new ArrayDeque<>()).poll())
        .forEach(store::delete);
    start(machine);
  }

  private long reserveBesideAService(Wish wish) {
    store.createPool("node/service", "cpu=8", "zone=a");
    store.allocate("service", "cpu=1", "node/service");
    long call = caller.place(wish.reserving());
    leader.settle();
    assertThat(store.poolsOf(RESERVATIONS + "task/large")).containsExactly("node/service");
    return call;
  }

  @Test
  void itMovesAwayFromAServiceThatNeverEnds() {
    createBusy("node/busy");
    long call = reserveBesideAService(task("task/large", "cpu=8"));

    for (int second = 0; second < 30 && caller.status(call) == null; second++) {
      turn("node/busy");
      leader.pass(1_000);
    }

    assertThat(store.poolsOf("task/large")).containsExactly("node/busy");
    assertThat(store.rows(RESERVATIONS)).isEmpty();
  }

  @Test
  void itMovesToAnotherDeviceOfItsOnlyMachine() {
    store.createPool("node/only", "cpu=8");
    assertLeavesTheServiceFor(
        task("task/large", "cpu=1").also("cpu=8", 1, List.of("device/{name}/")));
  }

  @Test
  void itMovesToAnotherCandidateOfASharedDemand() {
    store.createPool("node/only", "cpu=8");
    assertLeavesTheServiceFor(
        task("task/large", "cpu=1").also("cpu=8", 1, List.of("device/only/0", "device/only/1")));
  }

  private void assertLeavesTheServiceFor(Wish wish) {
    store.createPool("device/only/0", "cpu=8");
    store.allocate("service", "cpu=1", "device/only/0");
    createBusy("device/only/1");
    long call = caller.place(wish.reserving());
    leader.settle();
    assertThat(store.poolsOf(RESERVATIONS + "task/large")).contains("device/only/0");

    for (int second = 0; second < 30 && caller.status(call) == null; second++) {
      turn("device/only/1");
      leader.pass(1_000);
    }

    assertThat(store.poolsOf("task/large")).containsExactly("node/only", "device/only/1");
  }

  @Test
  void itFindsItsWayAmongManyMachinesThatItMayNotUse() {
    createBusy("node/busy", "zone=a");
    store.createMachines(100, "cpu=2");
    List<String> unusable = IntStream.range(0, 100).mapToObj(i -> "node/" + i).toList();
    unusable.forEach(this::start);
    long call = reserveBesideAService(task("task/large", "cpu=8").matching("zone=a"));

    for (int second = 0; second < 30 && caller.status(call) == null; second++) {
      turn("node/busy");
      unusable.forEach(this::turn);
      leader.pass(1_000);
    }

    assertThat(store.poolsOf("task/large")).containsExactly("node/busy");
  }

  @Test
  void itStaysBesideLongTasksWhileNoOtherMachineDoesBetter() {
    createBusy("node/a");
    createBusy("node/b");
    long call = caller.place(task("task/large", "cpu=8").reserving());
    leader.settle();
    List<String> reserved = store.poolsOf(RESERVATIONS + "task/large");

    for (int i = 0; i < SMALL_TASKS; i++) {
      leader.pass(60_000);
      assertThat(store.poolsOf(RESERVATIONS + "task/large")).isEqualTo(reserved).hasSize(1);
      turn("node/a");
      turn("node/b");
    }
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
    assertThat(store.poolsOf("task/large")).isEqualTo(reserved);
  }

  @Test
  void aGangUsesOneReservedMachineForAllItsTasks() {
    store.createPool("node/a", "cpu=8");
    store.createPool("node/b", "cpu=8");
    store.allocate("old/a", "cpu=5", "node/a");
    store.allocate("old/b", "cpu=5", "node/b");
    long call = caller.place(task("task/mpi", "cpu=4").reserving().gang(2));
    leader.settle();

    store.delete("old/a");
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
  }

  @Test
  void aLostReservationIsMadeAgain() {
    reserveBesideAService(task("task/large", "cpu=8"));

    store.delete(RESERVATIONS + "task/large");
    leader.settle();

    assertThat(store.poolsOf(RESERVATIONS + "task/large")).containsExactly("node/service");
  }

  @Test
  void anotherRowWithItsKeyIsLeftAlone() {
    createBusy("node/a");
    store.put(RESERVATIONS + "task/large", "foreign");
    caller.place(task("task/large", "cpu=8").reserving());
    leader.settle();
    assertThat(store.rows(RESERVATIONS).values())
        .containsExactly(new KeyState.Stored(Value.of("foreign")));
    assertThat(leader.placer.list(KeyRange.EVERYTHING, 1).entries().getFirst().lacks())
        .contains("reserves nothing while another row has its key");

    store.delete(RESERVATIONS + "task/large");
    leader.settle();

    assertThat(store.poolsOf(RESERVATIONS + "task/large")).containsExactly("node/a");
  }
}
