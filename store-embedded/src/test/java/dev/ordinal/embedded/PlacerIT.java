package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The one call that places a task, on four machines with 8 CPUs each. */
class PlacerIT {
  private static final List<Key> NODES = List.of(Key.of("node/"));
  private static final PlacementWait PATIENT = PlacementWait.upTo(Duration.ofMinutes(10));
  private static final PlacementWait RESERVING = PATIENT.reserving(Key.of("reservation/"));

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  private final List<AutoCloseable> opened = new ArrayList<>();
  private final OrdinalClient client = STORE.client();
  private Placer placer;

  @BeforeEach
  void createMachines() {
    Transaction.Builder cluster = Transaction.blind().deleteRange(KeyRange.all());
    IntStream.range(0, 4).forEach(i -> cluster.createPool(node(i), cpu(8)));
    commit(cluster);
    placer = open(client.placer(NODES));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  @Test
  void itObeysTheFilterAndTheRankingAndCountsItsOwnTasks() {
    List<PlacementResult> spread =
        placeAll(
            6,
            i ->
                task("t" + i, 1)
                    .where(machine -> !machine.equals(node(0)))
                    .rankedBy((_, pool) -> -pool.free("cpu")));

    assertThat(spread).allMatch(PlacementResult::isPlaced);
    assertThat(IntStream.range(0, 4).mapToLong(i -> pool(node(i)).allocations()))
        .containsExactly(0L, 2L, 2L, 2L);
  }

  @Test
  void callsThatArriveTogetherShareATransaction() {
    CompletableFuture<List<CompletableFuture<PlacementResult>>> later = new CompletableFuture<>();
    PlacementRequest first =
        task("first", 1)
            .where(_ -> {
              if (!later.isDone()) {
                later.complete(submit(20, i -> task("t" + i, 1)));
              }
              return true;
            });
    var _ = placer.place(first).join();

    assertThat(later.join().stream().map(each -> each.join().order()).distinct()).hasSize(1);
    assertThat(placer.pending()).isZero();
  }

  @Test
  void itTellsAFullClusterFromATaskThatNeverFitsOrExists() {
    assertThat(placeAll(4, i -> task("t" + i, 7))).allMatch(PlacementResult::isPlaced);
    commit(Transaction.blind().createPool(Key.of("quota"), cpu(0)));
    List<PlacementRequest> fiveHalves =
        IntStream.range(0, 5).mapToObj(i -> task("g" + i, 5)).toList();

    assertThat(placer.place(task("more", 2)).join())
        .matches(PlacementResult::isFull)
        .hasToString("does not fit now: no machine has cpu=2 free for task/more");
    assertThat(placer.place(task("more", 2), PlacementWait.upTo(Duration.ofMillis(1))).join())
        .matches(PlacementResult::isFull);
    assertThat(
            List.of(
                placer.place(task("huge", 9), RESERVING),
                placer.place(task("picky", 1).where(_ -> false), PATIENT),
                placer.place(task("poor", 1).also(Demand.of(cpu(1), Key.of("quota"))), PATIENT),
                placer.place(
                    task("gpu", 1).alsoOnMachine(key -> Demand.of(cpu(1), gpuOf(key))), PATIENT),
                placer.placeGang(fiveHalves, RESERVING)))
        .allSatisfy(each -> assertThat(each.join()).matches(PlacementResult::neverFits));
    assertThat(placer.place(task("t0", 1)).join()).matches(PlacementResult::exists);
    assertThat(placer.place(task("t0", 7)).join()).matches(PlacementResult::exists);
    assertThat(placer.place(task("job", 1).require(Guard.exists(Key.of("job")))).join())
        .hasToString("refused: a guard on job does not hold, or the row to change is missing");
  }

  @Test
  void aGangNeverFitsIfItsTasksTogetherExceedAQuotaOrTheNames() {
    commit(Transaction.blind().createPool(Key.of("quota"), cpu(6)));
    Demand charge = Demand.of(cpu(4), Key.of("quota"));
    Key rack = Key.of("rack/1");

    assertThat(gang(2, task -> task.also(charge)))
        .hasToString("never fits: together, the demands on quota exceed its capacity of 6 cpu");
    assertThat(gang(3, task -> task.also(Demand.exclusive(rack, Key.of("rack/2")))))
        .hasToString(
            "never fits: 3 different names are needed, but the demands list only 2,"
                + " such as rack/1");
    assertThat(
            gang(
                2,
                task ->
                    task.alsoOnMachine(node -> Demand.exclusive(Key.of("port/" + node)))
                        .alsoOnMachine(_ -> Demand.exclusive(rack))))
        .matches(PlacementResult::neverFits);
    assertThat(placer.place(task("first", 1).also(charge)).join())
        .matches(PlacementResult::isPlaced);
    assertThat(placer.place(task("second", 1).also(charge)).join())
        .matches(PlacementResult::isFull);
  }

  private PlacementResult gang(int size, UnaryOperator<PlacementRequest> options) {
    List<PlacementRequest> tasks =
        IntStream.range(0, size).mapToObj(i -> options.apply(task("g" + i, 1))).toList();
    return placer.placeGang(tasks, PATIENT).join();
  }

  @Test
  void aResultNamesTheFilterTheDimensionOrTheClosedMachine() {
    commit(Transaction.blind().closePool(node(0)));

    assertThat(placer.place(task("t", 9).where(node(1)::equals)).join())
        .hasToString(
            "never fits: task/t needs cpu=9, but the eligible machines (1 of 4)"
                + " have capacity for 0");
    assertThat(
            placer
                .place(PlacementRequest.of(Key.of("t"), Value.of(""), Amounts.of("cpus", 1)))
                .join())
        .hasToString("never fits: t needs cpus=1, but no machine has any cpus");
    assertThat(placer.place(task("t", 1).where(node(0)::equals)).join())
        .hasToString(
            "does not fit now: no machine has cpu=1 free for task/t"
                + " (machines: 4, closed: 1, reserved: 0)");
  }

  @Test
  void aPartialMoveCannotChargeAPoolOutsideItsRangeAgain() {
    Key quota = Key.of("quota");
    commit(Transaction.blind().createPool(quota, cpu(6)));
    Demand charge = Demand.of(cpu(1), quota);
    var _ = placer.place(task("t", 1).also(charge)).join();
    Transaction move =
        Transaction.blind()
            .reallocate(
                Key.of("task/t"), KeyRange.prefix("node/"), Demand.of(cpu(1), node(1)), charge)
            .build();

    assertThat(client.commit(move))
        .isInstanceOf(Outcome.Invalid.class)
        .asString()
        .contains("the candidate quota is outside");
    assertThat(pool(quota).allocations()).isEqualTo(1);
  }

  @Test
  void competitorsTakeEachJobFromItsQueueOnce() {
    Transaction.Builder queue = Transaction.blind();
    IntStream.range(0, 30).forEach(i -> queue.put(Key.of("job/" + i), Value.of("")));
    commit(queue);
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
  void aWaitEndsWhenAMachineOrAQuotaIsFreed() {
    commit(Transaction.blind().createPool(Key.of("quota"), cpu(1)));
    Demand charge = Demand.of(cpu(1), Key.of("quota"));
    assertThat(placeAll(4, i -> task("t" + i, 7))).allMatch(PlacementResult::isPlaced);
    assertThat(placer.place(task("charged", 0).also(charge)).join().isPlaced()).isTrue();
    var large = placer.place(task("large", 8), PATIENT);
    var overQuota = placer.place(task("second", 0).also(charge), PATIENT);
    assertThat(placer.place(task("probe", 0).also(charge)).join().isFull()).isTrue();

    Key freed = row("task/t2").allocations().getFirst().pool();
    commit(Transaction.blind().delete(Key.of("task/t2")).delete(Key.of("task/charged")));

    assertThat(large.join().machine()).contains(freed);
    assertThat(overQuota.join().isPlaced()).isTrue();
  }

  @Test
  void namesKeepTasksApartWithinAGangAndAcrossSchedulers() {
    IntFunction<PlacementRequest> web =
        i -> task("web" + i, 1).alsoOnMachine(node -> Demand.exclusive(Key.of("port/" + node)));
    Placer other = competitor();

    PlacementResult pair = placer.placeGang(List.of(web.apply(0), web.apply(1)), PATIENT).join();
    List<Boolean> rest =
        IntStream.range(2, 5).mapToObj(i -> other.place(web.apply(i)).join().isPlaced()).toList();
    var waiting = other.place(web.apply(5), PATIENT);
    commit(Transaction.blind().delete(Key.of("task/web0")));

    assertThat(rest).containsExactly(true, true, false);
    assertThat(waiting.join().machine()).isEqualTo(pair.machine());
  }

  @Test
  void aGangStartsAsSoonAsTheTasksOnItsMachinesHaveEndedAlthoughFourSchedulersKeepTheClusterFull() {
    List<Placer> schedulers = IntStream.range(0, 4).mapToObj(_ -> competitor()).toList();
    assertThat(placeAll(32, i -> task("old/" + i, 1))).allMatch(PlacementResult::isPlaced);
    for (int i = 0; i < 200; i++) {
      var _ = schedulers.get(i % 4).place(task("small/" + i, 1), PATIENT);
    }

    var gang = placer.placeGang(List.of(task("g0", 8), task("g1", 8)), RESERVING);
    awaitPools(pools -> pools.stream().filter(Pool::isReserved).count() == 2);
    for (int i = 0; i < 32; i++) {
      commit(Transaction.blind().delete(Key.of("task/old/" + i)));
    }

    assertThat(gang.join().placements().values()).hasSize(2).doesNotHaveDuplicates();
    awaitPools(
        pools -> pools.stream().allMatch(pool -> pool.free("cpu") == 0 && !pool.isReserved()));
    assertThat(keys("task/small/")).hasSize(16);
    assertThat(keys("reservation/")).isEmpty();
  }

  @Test
  void twoGangsThatNeedTheSameMachinesTakeTurns() {
    assertThat(placeAll(4, i -> task("old/" + i, 5))).allMatch(PlacementResult::isPlaced);
    List<CompletableFuture<PlacementResult>> gangs = new ArrayList<>();
    for (String name : List.of("a/", "b/")) {
      var members = IntStream.range(0, 3).mapToObj(i -> task(name + i, 8)).toList();
      gangs.add(competitor().placeGang(members, RESERVING));
    }
    awaitPools(pools -> pools.stream().filter(Pool::isReserved).count() == 3);

    commit(Transaction.blind().deleteRange(KeyRange.prefix("task/old/")));
    var first = (PlacementResult) CompletableFuture.anyOf(gangs.get(0), gangs.get(1)).join();
    first.placements().keySet().forEach(task -> commit(Transaction.blind().delete(task)));

    assertThat(gangs).allSatisfy(each -> assertThat(each.join().isPlaced()).isTrue());
  }

  @Test
  void aGangCombinesAReservedMachineWithOneThatBecomesFree() {
    assertThat(placeAll(4, i -> task("old/" + i, 5).where(node(i)::equals)))
        .allMatch(PlacementResult::isPlaced);
    var gang = placer.placeGang(List.of(task("g0", 8), task("g1", 8)), RESERVING);
    awaitPools(pools -> pools.stream().filter(Pool::isReserved).count() == 2);

    for (boolean isReserved : List.of(true, false)) {
      int chosen =
          IntStream.range(0, 4)
              .filter(i -> pool(node(i)).isReserved() == isReserved)
              .min()
              .orElseThrow();
      commit(Transaction.blind().delete(Key.of("task/old/" + chosen)));
    }

    assertThat(gang.join().isPlaced()).isTrue();
  }

  @Test
  void aGangIsPackedTightlyIfItsRankingFindsNoPlace() {
    commit(Transaction.blind().delete(node(2)).delete(node(3)).resizePool(node(1), cpu(6)));
    PlacementRequest first = task("g0", 6).rankedBy((_, pool) -> -pool.free("cpu"));

    var gang = placer.placeGang(List.of(first, task("g1", 4), task("g2", 4)), PlacementWait.NONE);

    assertThat(gang.join().machine()).contains(node(1));
  }

  @Test
  void callsThatAreRefusedDoNotMakeTheClusterLookFull() {
    assertThat(placeAll(3, i -> task("old/" + i, 8))).allMatch(PlacementResult::isPlaced);

    List<PlacementResult> results =
        placeAll(9, i -> i < 8 ? task("t" + i, 8).require(Guard.exists(node(9))) : task("last", 8));

    assertThat(results.getLast().isPlaced()).isTrue();
  }

  @Test
  void aReservationLeavesAMachineThatIsClosed() {
    assertThat(placeAll(4, i -> task("old/" + i, 5))).allMatch(PlacementResult::isPlaced);
    var large = placer.place(task("large", 8), RESERVING);
    awaitPools(pools -> pools.stream().anyMatch(Pool::isReserved));
    Row reservation = row("reservation/task/large");
    Key first = reservation.allocations().getFirst().pool();
    assertThat(reservation.demands().getFirst().isReserving()).isTrue();
    assertThat(pool(first)).hasToString("cpu=13/8 allocations=2 reserved:cpu:8");
    assertThat(pool(first).isOvercommitted()).isFalse();

    commit(Transaction.blind().closePool(first));
    awaitPools(pools -> pools.stream().anyMatch(pool -> pool.isReserved() && !pool.isClosed()));
    commit(Transaction.blind().deleteRange(KeyRange.prefix("task/old/")));

    assertThat(large.join().machine().orElseThrow()).isNotEqualTo(first);
  }

  @Test
  void theMachinesAreUsedAgainWhenTheOwnerOfAReservationIsGone() {
    assertThat(placeAll(4, i -> task("old/" + i, 5))).allMatch(PlacementResult::isPlaced);
    OrdinalClient owner = OrdinalClient.connect(STORE.addresses());
    var members = IntStream.range(0, 4).mapToObj(i -> task("g" + i, 8)).toList();
    var gang = open(owner.placer(NODES)).placeGang(members, RESERVING);
    awaitPools(pools -> pools.stream().allMatch(Pool::isReserved));
    var small = placer.place(task("small", 1), PATIENT);

    owner.close();

    assertThat(small.join().isPlaced()).isTrue();
    assertThatThrownBy(gang::join).hasMessageContaining("closed");
  }

  @Test
  void cancellingLeavesNeitherAReservationNorATask() {
    assertThat(placeAll(4, i -> task("old/" + i, 5))).allMatch(PlacementResult::isPlaced);
    var large = placer.place(task("large", 8), RESERVING);
    awaitPools(pools -> pools.stream().anyMatch(Pool::isReserved));
    CompletableFuture<CompletableFuture<PlacementResult>> small = new CompletableFuture<>();
    // It is cancelled while it is being planned, so the store still places it.
    small.complete(placer.place(task("small", 1).where(_ -> small.join().cancel(false))));

    large.cancel(false);
    assertThatThrownBy(() -> small.join().join()).isInstanceOf(RuntimeException.class);
    placer.close();

    assertThat(keys("reservation/")).isEmpty();
    assertThat(keys("task/")).hasSize(4);
    assertThat(placer.pending()).isZero();
    assertThatThrownBy(() -> placer.place(task("late", 1)).join()).hasMessageContaining("closed");
  }

  @Test
  void aFaultyCallFailsAlone() {
    Key forbidden = Key.of("ordinal.access/rule/enforced");
    var results =
        submit(
            8,
            i ->
                switch (i) {
                  case 2 -> task("throws", 1).rankedBy((_, _) -> Double.parseDouble("rank"));
                  case 5 -> task("invalid", 1).also(Demand.exclusive(forbidden));
                  default -> task("t" + i, 1);
                });

    assertThatThrownBy(results.remove(5)::join).hasCauseInstanceOf(NotCommittedException.class);
    assertThatThrownBy(results.remove(2)::join).hasCauseInstanceOf(NumberFormatException.class);
    assertThat(results).allSatisfy(each -> assertThat(each.join().isPlaced()).isTrue());
  }

  private Placer competitor() {
    return open(open(OrdinalClient.connect(STORE.addresses())).placer(NODES));
  }

  private <T extends AutoCloseable> T open(T resource) {
    opened.add(resource);
    return resource;
  }

  private List<CompletableFuture<PlacementResult>> submit(
      int count, IntFunction<PlacementRequest> tasks) {
    return new ArrayList<>(IntStream.range(0, count).mapToObj(tasks).map(placer::place).toList());
  }

  private List<PlacementResult> placeAll(int count, IntFunction<PlacementRequest> tasks) {
    return submit(count, tasks).stream().map(CompletableFuture::join).toList();
  }

  private void awaitPools(Predicate<Collection<Pool>> wanted) {
    try (PoolWatch watch = client.watchPools(NODES, Duration.ZERO)) {
      PoolWatch.View view = watch.awaitCurrent().join();
      while (!wanted.test(view.pools().values())) {
        view = watch.awaitOrder(OrderId.of(view.order().value() + 1)).join();
      }
    }
  }

  private static Key node(int number) {
    return Key.of("node/" + number);
  }

  private static Key gpuOf(Key machine) {
    return Key.of("gpu/" + machine);
  }

  private static Amounts cpu(int cpus) {
    return Amounts.of("cpu", cpus);
  }

  private static PlacementRequest task(String name, int cpus) {
    return PlacementRequest.of(Key.of("task/" + name), Value.of("spec"), cpu(cpus));
  }

  private Row row(String key) {
    return client.snapshot().get(Key.of(key)).orElseThrow();
  }

  private Pool pool(Key key) {
    return client.snapshot().get(key).orElseThrow().pool();
  }

  private List<Key> keys(String prefix) {
    return client.snapshot().scan(KeyRange.prefix(prefix)).map(Row::key).toList();
  }

  private void commit(Transaction.Builder transaction) {
    var _ = client.commit(transaction.build()).orThrow();
  }
}
