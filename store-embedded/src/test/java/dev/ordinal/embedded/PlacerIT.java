package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Affinity;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.MachineDemand;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Strategy;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The results and the options of a call that need not wait, on four machines with 8 CPUs each. */
class PlacerIT extends PlacerFixture {
  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  PlacerIT() {
    super(STORE);
  }

  /** The machines 0 and 1 are in the zone a, and the others in b. Only 3 is a spot machine. */
  @BeforeEach
  void createMachines() {
    commitEach(
        4, (cluster, i) -> cluster.createPool(node(i), cpu(8), Map.of("zone", i < 2 ? "a" : "b")));
    commit(Transaction.blind().labelPool(node(3), Map.of("spot", "yes")));
  }

  private List<Long> allocations() {
    return IntStream.range(0, 4).mapToObj(i -> pool(node(i)).allocations()).toList();
  }

  @Test
  void callsThatArriveTogetherShareTransactions() {
    List<PlacementResult> results = results(1_000, i -> task("t" + i, 0));

    assertThat(results).allMatch(PlacementResult::isPlaced);
    assertThat(results.stream().map(PlacementResult::order).distinct()).hasSizeLessThan(500);
    assertThat(placer.pending()).isZero();
  }

  @Test
  void itTellsAFullClusterFromATaskThatNeverFitsOrExists() {
    placeAll(4, i -> task("t" + i, 7));
    createQuota(0);

    assertThat(placer.place(task("more", 2)).join())
        .matches(PlacementResult::isFull)
        .hasToString("does not fit now: no machine has cpu=2 free for task/more");
    assertThat(placer.place(task("more", 2), PlacementWait.upTo(Duration.ofMillis(1))).join())
        .matches(PlacementResult::isFull);
    assertThat(
            List.of(
                placer.place(task("huge", 9), RESERVING),
                placer.place(task("picky", 1).where(_ -> false), PATIENT),
                placer.place(task("nowhere", 1).on(), PATIENT),
                placer.place(task("abroad", 1).matching("zone=c"), PATIENT),
                placer.place(charged(task("poor", 1)), PATIENT),
                placer.place(task("gpu", 1).alsoOnMachine(GPU), PATIENT),
                placer.placeGang(tasks(5, i -> task("g" + i, 5)), RESERVING)))
        .allSatisfy(each -> assertThat(each.join()).matches(PlacementResult::neverFits));
    assertThat(placer.place(task("t0", 1)).join()).matches(PlacementResult::exists);
    assertThat(placer.place(task("t0", 7)).join()).matches(PlacementResult::exists);
    assertThat(placer.place(task("job", 1).require(Guard.exists(Key.of("job/1")))).join())
        .matches(result -> result.status() == PlacementResult.Status.REFUSED)
        .asString()
        .startsWith("refused: ")
        .contains("job/1");
  }

  @Test
  void aGangNeverFitsIfItsTasksTogetherExceedAQuotaOrTheNames() {
    createQuota(6);
    Demand charge = Demand.of(cpu(4), QUOTA);

    assertThat(gang(2, task -> task.also(charge)))
        .matches(PlacementResult::neverFits)
        .asString()
        .contains("quota");
    assertThat(gang(3, task -> task.also(Demand.exclusive(Key.of("rack/1"), Key.of("rack/2")))))
        .matches(PlacementResult::neverFits)
        .asString()
        .contains("rack/1");
    assertThat(
            gang(
                2,
                task ->
                    task.alsoOnMachine(MachineDemand.names("port/{name}"))
                        .also(Demand.exclusive(Key.of("rack/1")))))
        .matches(PlacementResult::neverFits);
    place(task("first", 1).also(charge));
    assertThat(placer.place(task("second", 1).also(charge)).join())
        .matches(PlacementResult::isFull);
  }

  private PlacementResult gang(int size, UnaryOperator<PlacementRequest> options) {
    return placer.placeGang(tasks(size, i -> options.apply(task("g" + i, 1))), PATIENT).join();
  }

  @Test
  void aResultNamesTheSizeAndTheSelectorAndAClosedMachineIsOnlyFull() {
    commit(Transaction.blind().closePool(node(0)));
    PlacementRequest misspelt =
        PlacementRequest.of(Key.of("t"), Value.of(""), Amounts.of("cpus", 1));

    assertThat(placer.place(task("t", 9).matching("zone=a")).join())
        .asString()
        .startsWith("never fits: task/t needs cpu=9")
        .contains("zone=a");
    assertThat(placer.place(misspelt).join()).asString().startsWith("never fits: t needs cpus=1");
    assertThat(placer.place(task("t", 1).on(node(0))).join()).matches(PlacementResult::isFull);
  }

  @Test
  void aPartialMoveCannotChargeAPoolOutsideItsRangeAgain() {
    createQuota(6);
    place(charged(task("t", 1)));
    Transaction move =
        Transaction.blind()
            .reallocate(
                Key.of("task/t"),
                KeyRange.prefix("node/"),
                Demand.of(cpu(1), node(1)),
                Demand.of(cpu(1), QUOTA))
            .build();

    assertThat(client.commit(move))
        .isInstanceOf(Outcome.Invalid.class)
        .asString()
        .contains("the candidate quota is outside");
    assertThat(pool(QUOTA).allocations()).isEqualTo(1);
  }

  @Test
  void competitorsTakeEachJobFromItsQueueOnce() {
    commitEach(30, (queue, i) -> queue.put(Key.of("job/" + i), Value.of("")));
    List<CompletableFuture<PlacementResult>> calls = new ArrayList<>();

    for (Placer scheduler : List.of(placer, competitor())) {
      for (int i = 0; i < 30; i++) {
        Key job = Key.of("job/" + i);
        PlacementRequest task = task("t" + i, 1).require(Guard.exists(job));
        calls.add(scheduler.place(task.writing(Operation.delete(job))));
      }
    }

    assertThat(calls.stream().map(CompletableFuture::join))
        .allMatch(result -> result.isPlaced() || result.exists());
    assertThat(calls.stream().filter(each -> each.join().isPlaced())).hasSize(30);
    assertThat(keys("job/")).isEmpty();
  }

  @Test
  void callsThatAreRefusedDoNotMakeTheClusterLookFull() {
    placeAll(3, i -> task("old/" + i, 8));

    List<PlacementResult> results =
        results(9, i -> i < 8 ? task("t" + i, 8).require(Guard.exists(node(9))) : task("last", 8));

    assertThat(results.getLast().isPlaced()).isTrue();
  }

  @Test
  void aFaultyCallFailsAlone() {
    Key forbidden = Key.of("ordinal.access/rule/enforced");
    var results =
        new ArrayList<>(
            submit(
                8,
                PlacementWait.NONE,
                i ->
                    switch (i) {
                      case 2 -> task("throws", 1).rankedBy((_, _) -> Double.parseDouble("rank"));
                      case 4 -> task("malformed", 1).matching("zone==");
                      case 5 -> task("invalid", 1).also(Demand.exclusive(forbidden));
                      default -> task("t" + i, 1);
                    }));

    assertThatThrownBy(results.remove(5)::join).hasCauseInstanceOf(OrdinalException.class);
    assertThatThrownBy(results.remove(4)::join)
        .cause()
        .isInstanceOfSatisfying(
            OrdinalException.class,
            failure -> assertThat(failure.kind()).isEqualTo(OrdinalException.Kind.INVALID))
        .hasMessageContaining("zone==");
    assertThatThrownBy(results.remove(2)::join).hasCauseInstanceOf(NumberFormatException.class);
    assertThat(results).allSatisfy(each -> assertThat(each.join().isPlaced()).isTrue());
  }

  @Test
  void selectorsAndNamedMachinesAllHold() {
    assertThat(place(task("a", 1).matching("zone=b").matching("!spot"))).isEqualTo(node(2));
    assertThat(place(task("b", 1).matching("spot"))).isEqualTo(node(3));
    assertThat(place(task("c", 1).matching("zone!=a|c").on(node(1), node(2)))).isEqualTo(node(2));
    assertThat(place(task("d", 1).on(node(0), node(1)).on(node(1), node(2)))).isEqualTo(node(1));
    assertThat(place(task("e", 1).on(node(0), node(1)).where(key -> !key.equals(node(1)))))
        .isEqualTo(node(0));
  }

  @Test
  void packingFillsOneMachineAfterTheOther() {
    placeAll(12, i -> task("t" + i, 1).strategy(Strategy.pack()));

    assertThat(allocations()).containsExactlyInAnyOrder(8L, 4L, 0L, 0L);
  }

  @Test
  void spreadingFillsAllMachinesEvenly() {
    placeAll(12, i -> task("t" + i, 1).strategy(Strategy.spread()));

    assertThat(allocations()).containsOnly(3L);
  }

  @Test
  void aStrategyCanCompareOneDimension() {
    commitEach(4, (cluster, i) -> cluster.setCapacity(node(i), "disk", 10 + i));
    place(task("busy", 6).on(node(3)));

    assertThat(place(task("a", 1).strategy(Strategy.pack("disk")))).isEqualTo(node(0));
    assertThat(place(task("b", 1).strategy(Strategy.spread("disk")))).isEqualTo(node(3));
  }

  @Test
  void spreadingOverALabelEvensOutItsValues() {
    commit(Transaction.blind().labelPool(node(2), Map.of("zone", "a")));

    placeAll(12, i -> task("t" + i, 1).strategy(Strategy.spreadOver("zone")));

    assertThat(allocations()).containsExactly(2L, 2L, 2L, 6L);
  }

  @Test
  void aGangStaysTogetherOrApart() {
    assertThat(machinesOf(3, 4, Affinity.together("zone")).stream().map(this::zone).distinct())
        .hasSize(1);
    assertThat(machinesOf(2, 1, Affinity.apart("zone")).stream().map(this::zone))
        .containsExactlyInAnyOrder("a", "b");
    assertThat(machinesOf(4, 2, Affinity.sameMachine()).stream().distinct()).hasSize(1);
    assertThat(machinesOf(4, 1, Affinity.differentMachines())).doesNotHaveDuplicates();
    assertThat(
            placer
                .placeGang(tasks(3, i -> task("g" + i, 1)), Affinity.apart("zone"), PATIENT)
                .join())
        .matches(PlacementResult::neverFits);
  }

  /** The strategy of each gang works against its affinity. */
  private List<Key> machinesOf(int count, int cpus, Affinity affinity) {
    Strategy strategy = affinity.isTogether() ? Strategy.spread() : Strategy.pack();
    List<PlacementRequest> gang = tasks(count, i -> task("g" + i, cpus).strategy(strategy));
    PlacementResult result = placer.placeGang(gang, affinity, PlacementWait.NONE).join();
    assertThat(result.placements()).hasSize(count);
    commit(Transaction.blind().deleteRange(KeyRange.prefix("task/")));
    return result.placements().values().stream().map(List::getFirst).toList();
  }

  private String zone(Key machine) {
    return pool(machine).labels().getOrDefault("zone", "");
  }

  @Test
  void aResultListsTheMachineTheQuotaTheDevicesAndTheNames() {
    createQuota(8);
    createGpus(2, 2);
    MachineDemand ports = MachineDemand.names("port/{name}/1", "port/{name}/2", "port/{name}/3");
    place(task("first", 1).on(node(1)).alsoOnMachine(ports));
    place(task("second", 1).on(node(0)).alsoOnMachine(GPU));

    PlacementRequest task =
        charged(task("t", 1)).alsoOnMachine(GPU.distinct(2)).alsoOnMachine(ports.distinct(2));
    PlacementResult result = placer.place(task).join();

    assertThat(result).hasToString("placed task/t on node/1");
    assertThat(result.row()).contains(task.key());
    assertThat(result.placements().get(task.key()))
        .map(Key::text)
        .containsExactly("node/1", "quota", "gpu/1/0", "gpu/1/1", "port/1/2", "port/1/3");
  }

  @Test
  void aRowUnderItsMachineIsPlacedOnceAndEndedByTheTasksKey() {
    PlacementRequest web =
        task("web", 1)
            .under("run/{name}/")
            .valueTemplate("{\"on\": \"{machine}\", \"in\": \"{label:zone}\", \"raw\": \"{{x}\"}");

    PlacementResult result = placer.place(web.on(node(2))).join();

    assertThat(result.rows()).isEqualTo(Map.of(web.key(), Key.of("run/2/task/web")));
    assertThat(row("run/2/task/web").value().text())
        .isEqualTo("{\"on\": \"node/2\", \"in\": \"b\", \"raw\": \"{x}\"}");
    assertThat(competitor().place(web.on(node(0))).join()).matches(PlacementResult::exists);
    commit(Transaction.blind().deleteHolders(web.key(), KeyRange.prefix("run/")));
    assertThat(place(web.on(node(0)))).isEqualTo(node(0));
    assertThat(keys("run/")).containsExactly(Key.of("run/0/task/web"));
  }

  @Test
  void aPlacerWithoutPrefixesChoosesAmongAllPools() {
    createGpus(1, 1);
    PlacementRequest task = PlacementRequest.of(Key.of("task/t"), Value.of(""), WHOLE_GPU);

    assertThat(client.placer(List.of()).place(task).join()).hasToString("placed task/t on gpu/0/0");
  }

  @Test
  void aPlainValueIsNoTemplate() {
    place(PlacementRequest.of(Key.of("task/t"), Value.of("{name}"), cpu(1)));

    assertThat(row("task/t").value().text()).isEqualTo("{name}");
  }

  @Test
  void aRowEndsWithItsLeaseOrItsTimeToLive() {
    Lease lease = client.lease(Duration.ofHours(1));
    PlacementRequest leased = task("leased", 1).tenure(Tenure.leased(lease));
    place(leased);
    place(task("brief", 1).tenure(Tenure.limited(Duration.ofMillis(1))));

    lease.close();

    await().until(() -> keys("task/").isEmpty());
    assertThat(placer.place(leased).join().status()).isEqualTo(PlacementResult.Status.REFUSED);
  }

  @Test
  void itObeysTheFilterAndTheRankingAndCountsItsOwnTasks() {
    placeAll(
        6,
        i ->
            task("t" + i, 1)
                .where(machine -> !machine.equals(node(0)))
                .rankedBy((_, pool) -> -pool.free("cpu")));

    assertThat(allocations()).containsExactly(0L, 2L, 2L, 2L);
  }

  @Test
  void aRankingChoosesAmongTheMachinesOfTheSelector() {
    commitEach(40, (cluster, i) -> cluster.createPool(node(10 + i), cpu(1)));
    commit(Transaction.blind().setCapacity(node(2), "cpu", 7));

    placeAll(7, i -> task("t" + i, 1).matching("zone").rankedBy((_, pool) -> pool.free("cpu")));

    assertThat(allocations()).containsExactly(0L, 0L, 7L, 0L);
  }

  @Test
  void aFilterSeesAMachineThatWasJustCreated() {
    for (int i = 10; i < 15; i++) {
      commit(Transaction.blind().createPool(node(i), cpu(1)));
      assertThat(place(task("t" + i, 1).where(node(i)::equals))).isEqualTo(node(i));
    }
  }

  /** A stream remembers only 64 lists. */
  @Test
  void manyDifferentLongListsOfMachinesStayApart() {
    commitEach(20, (cluster, i) -> cluster.createPool(Key.of("node/small" + i), Amounts.NONE));
    commitEach(100, (cluster, i) -> cluster.createPool(node(100 + i), cpu(3)));

    IntFunction<PlacementRequest> picky =
        i -> task("t" + i, 1).where(key -> key.text().contains("small") || key.equals(target(i)));
    List<Key> targets = IntStream.range(0, 300).mapToObj(PlacerIT::target).toList();

    assertThat(results(300, picky)).map(each -> each.machine().orElseThrow()).isEqualTo(targets);
    commit(Transaction.blind().deleteRange(KeyRange.prefix("task/")));
    assertThat(placer.placeGang(tasks(300, picky), PlacementWait.NONE).join().placements().values())
        .map(List::getFirst)
        .isEqualTo(targets);
  }

  /** Each list comes twice in a row, and once more when it has been displaced. */
  private static Key target(int call) {
    return node(100 + (call < 200 ? call / 2 : call - 200));
  }

  @Test
  void aCallWithoutFunctionsDoesNotOvertakeOneWithThem() {
    placeAll(3, i -> task("old/" + i, 8));

    List<PlacementResult> results =
        results(2, i -> i == 0 ? task("first", 8).where(_ -> true) : task("second", 8));

    assertThat(results).map(PlacementResult::isPlaced).containsExactly(true, false);
  }

  @Test
  void aGangIsPackedTightlyIfItsRankingFindsNoPlace() {
    commit(Transaction.blind().delete(node(2)).delete(node(3)).resizePool(node(1), cpu(6)));
    PlacementRequest first = task("g0", 6).rankedBy((_, pool) -> -pool.free("cpu"));

    var gang = placer.placeGang(List.of(first, task("g1", 4), task("g2", 4)), PlacementWait.NONE);

    assertThat(gang.join().machine()).contains(node(1));
  }
}
