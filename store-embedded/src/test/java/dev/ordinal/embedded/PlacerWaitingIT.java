package dev.ordinal.embedded;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.MachineDemand;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.WaitingCall;
import dev.ordinal.client.admin.WaitingCalls;
import dev.ordinal.proto.store.v1.Needs;
import dev.ordinal.proto.store.v1.Opening;
import dev.ordinal.proto.store.v1.PlaceAnswer;
import dev.ordinal.proto.store.v1.PlaceCall;
import dev.ordinal.proto.store.v1.PlaceFrame;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.proto.store.v1.PlaceTask;
import dev.ordinal.proto.store.v1.PlacerGrpc;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that wait: their order, their reservations, and their ends. */
class PlacerWaitingIT extends PlacerFixture {
  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  PlacerWaitingIT() {
    super(STORE);
  }

  /** Four machines with 8 CPUs, each with the task of its number. */
  private void occupyMachines(int cpus) {
    createMachines(4, 8);
    placeAll(4, i -> task("old/" + i, cpus).on(node(i)));
  }

  private void endOldTasks() {
    commit(Transaction.blind().deleteRange(KeyRange.prefix("task/old/")));
  }

  private void awaitReserved(int machines) {
    awaitPools(pools -> pools.stream().filter(Pool::isReserved).count() == machines);
  }

  @Test
  void aWaitEndsWhenAMachineOrAQuotaIsFreed() {
    occupyMachines(7);
    createQuota(1);
    Demand charge = Demand.of(cpu(1), QUOTA);
    place(task("charged", 0).also(charge));
    var large = placer.place(task("large", 8), PATIENT);
    var overQuota = placer.place(task("second", 0).also(charge), PATIENT);
    assertThat(placer.place(task("probe", 0).also(charge)).join().isFull()).isTrue();

    end("old/2");
    end("charged");

    assertThat(large.join().machine()).contains(node(2));
    assertThat(overQuota.join().isPlaced()).isTrue();
  }

  @Test
  void theCallsOfAllClientsGetCapacityByPriorityAndThenByArrival() {
    occupyMachines(8);
    List<Placer> clients = List.of(placer, competitor());
    int[] priorities = {0, -1, 0, 5};
    List<CompletableFuture<PlacementResult>> calls = new ArrayList<>();
    for (int i = 0; i < priorities.length; i++) {
      calls.add(clients.get(i % 2).place(task("t" + i, 8), PATIENT.priority(priorities[i])));
      awaitWaiting(i + 1);
    }

    assertThat(waiting().calls())
        .map(call -> call.position() + " " + call.key() + " " + call.priority())
        .containsExactly("1 task/t3 5", "2 task/t0 0", "3 task/t2 0", "4 task/t1 -1");
    int[] order = {3, 0, 2, 1};
    for (int i = 0; i < order.length; i++) {
      end("old/" + i);
      assertThat(calls.get(order[i]).join().machine()).contains(node(i));
    }
  }

  @Test
  void theListingSelectsCallsAndSaysWhatTheyLackAndHaveReserved() {
    occupyMachines(5);
    createQuota(1);
    place(charged(task("charged", 1)).on(node(3)));
    var _ = placer.placeGang(tasks(2, i -> task("gang/" + i, 8).on(node(i))), RESERVING);
    var _ = submit(3, PATIENT, i -> charged(task("poor/" + i, 1)));
    awaitWaiting(4);
    await().until(() -> !waiting().calls().getFirst().reserved().isEmpty());

    WaitingCall gang = waiting().calls().getFirst();
    assertThat(gang.tasks()).isEqualTo(2);
    assertThat(gang.reserved()).containsExactlyInAnyOrder(node(0), node(1));
    assertThat(gang.remaining()).isPositive().isLessThanOrEqualTo(PATIENT.time());
    WaitingCalls poor = client.admin().waitingCalls(Key.of("task/poor/"), 2);
    assertThat(poor.total()).isEqualTo(3);
    assertThat(poor.calls()).map(WaitingCall::position).containsExactly(2L, 3L);
    assertThat(poor.calls().getFirst().lacks()).contains("quota");
  }

  @Test
  void aWaitEndsWhenItsKeyAppearsOrItsGuardFails() {
    occupyMachines(8);
    Key job = Key.of("job/1");
    commit(Transaction.blind().put(job, Value.of("")));
    var taken = placer.place(task("taken", 1), RESERVING);
    var guarded = placer.place(task("guarded", 1).require(Guard.exists(job)), PATIENT);
    awaitWaiting(2);

    commit(Transaction.blind().put(Key.of("task/taken"), Value.of("")).delete(job));

    assertThat(taken.join()).matches(PlacementResult::exists);
    assertThat(guarded.join().status()).isEqualTo(PlacementResult.Status.REFUSED);
  }

  @Test
  void aWaitEndsWithALeaseThatItNamesThoughThatLeaseHasNoKeys() {
    occupyMachines(8);
    Lease lease = client.lease(Duration.ofHours(1));
    var leased = placer.place(task("leased", 1).tenure(Tenure.leased(lease)), PATIENT);
    awaitWaiting(1);

    lease.close();

    assertThat(leased.join().status()).isEqualTo(PlacementResult.Status.REFUSED);
  }

  @Test
  void aWaitingFilterIsAskedAboutNewMachines() {
    occupyMachines(8);
    var picky = placer.place(task("picky", 1).where(key -> !key.equals(node(4))), PATIENT);
    var faulty =
        placer.place(
            task("faulty", 1).where(key -> 1 / (key.equals(node(4)) ? 0 : 1) > 0), PATIENT);
    awaitWaiting(2);

    commit(Transaction.blind().createPool(node(4), cpu(8)));
    assertThatThrownBy(faulty::join).hasCauseInstanceOf(ArithmeticException.class);
    awaitWaiting(1);
    commit(Transaction.blind().createPool(node(5), cpu(8)));

    assertThat(picky.join().machine()).contains(node(5));
  }

  @Test
  void namesKeepTasksApartWithinAGangAndAcrossSchedulers() {
    createMachines(4, 8);
    IntFunction<PlacementRequest> web =
        i -> task("web" + i, 1).alsoOnMachine(MachineDemand.names("port/{machine}"));
    Placer other = competitor();

    PlacementResult pair = placer.placeGang(tasks(2, web), PATIENT).join();
    List<Boolean> rest =
        IntStream.range(2, 5).mapToObj(i -> other.place(web.apply(i)).join().isPlaced()).toList();
    var waiting = other.place(web.apply(5), PATIENT);
    end("web0");

    assertThat(rest).containsExactly(true, true, false);
    assertThat(waiting.join().machine()).isEqualTo(pair.machine());
  }

  @Test
  void aGangStartsAsSoonAsTheTasksOnItsMachinesHaveEndedAlthoughFourSchedulersKeepTheClusterFull() {
    createMachines(4, 8);
    List<Placer> schedulers = IntStream.range(0, 4).mapToObj(_ -> competitor()).toList();
    placeAll(32, i -> task("old/" + i, 1));
    for (int i = 0; i < 200; i++) {
      var _ = schedulers.get(i % 4).place(task("small/" + i, 1), PATIENT);
    }

    var gang = placer.placeGang(List.of(task("g0", 8), task("g1", 8)), RESERVING);
    awaitReserved(2);
    IntStream.range(0, 32).forEach(i -> end("old/" + i));

    assertThat(gang.join().placements().values()).hasSize(2).doesNotHaveDuplicates();
    awaitPools(
        pools -> pools.stream().allMatch(pool -> pool.free("cpu") == 0 && !pool.isReserved()));
    assertThat(keys("task/small/")).hasSize(16);
    assertThat(keys("reservation/")).isEmpty();
  }

  @Test
  void twoGangsThatNeedTheSameMachinesTakeTurns() {
    occupyMachines(5);
    var first = competitor().placeGang(tasks(3, i -> task("a/" + i, 8)), RESERVING);
    awaitReserved(3);
    var second = competitor().placeGang(tasks(3, i -> task("b/" + i, 8)), RESERVING);
    awaitWaiting(2);

    endOldTasks();
    first.join().rows().values().forEach(task -> commit(Transaction.blind().delete(task)));

    assertThat(List.of(first.join(), second.join())).allMatch(PlacementResult::isPlaced);
  }

  @Test
  void aGangCombinesAReservedMachineWithOneThatBecomesFree() {
    occupyMachines(5);
    var gang = placer.placeGang(List.of(task("g0", 8), task("g1", 8)), RESERVING);
    awaitReserved(2);

    Map<Boolean, List<Integer>> byReservation =
        IntStream.range(0, 4)
            .boxed()
            .collect(Collectors.partitioningBy(i -> pool(node(i)).isReserved()));
    byReservation.values().forEach(machines -> end("old/" + machines.getFirst()));

    assertThat(gang.join().isPlaced()).isTrue();
  }

  @Test
  void aReservationLeavesAMachineThatIsClosed() {
    occupyMachines(5);
    var large = placer.place(task("large", 8), RESERVING);
    awaitReservation("large");
    Row reservation = row("reservation/task/large");
    Key first = reservation.allocations().getFirst().pool();
    assertThat(reservation.demands().getFirst().isReserving()).isTrue();
    assertThat(pool(first)).hasToString("cpu=13/8 allocations=2 reserved:cpu:8");
    assertThat(pool(first).isOvercommitted()).isFalse();

    commit(Transaction.blind().closePool(first));
    awaitPools(pools -> pools.stream().anyMatch(pool -> pool.isReserved() && !pool.isClosed()));
    endOldTasks();

    assertThat(large.join().machine().orElseThrow()).isNotEqualTo(first);
  }

  @Test
  void aReservationYieldsOnlyToAHigherPriority() {
    createMachines(1, 8);
    place(task("old", 5));
    var _ = placer.place(task("large", 8), RESERVING);
    awaitReservation("large");

    assertThat(placer.place(task("equal", 1)).join()).matches(PlacementResult::isFull);
    assertThat(placer.place(task("higher", 1), PlacementWait.NONE.priority(1)).join())
        .matches(PlacementResult::isPlaced);
  }

  /** Small tasks keep two of four units busy in turns, and the large task needs all four. */
  @ParameterizedTest
  @ValueSource(strings = {"cpu", "gpu", "quota", "port"})
  void noLaterTaskOvertakesAReservingOneWhateverItLacks(String lacking) {
    createMachines(1, lacking.equals("cpu") ? 4 : 64);
    createGpus(1, 1);
    createQuota(4);
    place(needing(lacking, "small", 1));
    var large = placer.place(needing(lacking, "large", 4), RESERVING);
    awaitReservation("large");

    assertThat(results(20, i -> needing(lacking, "later" + i, 1)))
        .allMatch(PlacementResult::isFull);
    end("small");

    assertThat(large.join()).matches(PlacementResult::isPlaced);
  }

  private static PlacementRequest needing(String what, String name, int units) {
    PlacementRequest task = task(name, units);
    String[] ports = IntStream.range(0, 4).mapToObj(i -> "port/{name}/" + i).toArray(String[]::new);
    return switch (what) {
      case "gpu" ->
          task.alsoOnMachine(
              MachineDemand.devices("gpu/{name}/0", Amounts.of("shares", 250L * units)));
      case "quota" -> charged(task);
      case "port" -> task.alsoOnMachine(MachineDemand.names(ports).distinct(units));
      default -> task;
    };
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void preemptionWorksBesideTheReservationOfAnUnimportantTask(int cpus) {
    createMachines(1, 8);
    Key victim = Key.of("task/victim");
    place(task("victim", 8));
    var _ = placer.place(task("batch", 1), RESERVING);
    awaitReservation("batch");

    var urgent = placer.place(task("urgent", cpus).on(node(0)), RESERVING.priority(10));
    awaitReservation("urgent");
    commit(
        Transaction.blind().put(victim, Value.of("stopping"), Tenure.limited(Duration.ofHours(1))));
    assertThat(placer.place(task("probe", 1)).join()).matches(PlacementResult::isFull);
    assertThat(urgent).as("the victim is still stopping").isNotDone();
    end("victim");

    assertThat(urgent.join()).matches(PlacementResult::isPlaced);
  }

  /** The service's machine is closest to fitting, but only the three others turn over. */
  @Test
  void aReservationLeavesAServiceThatNeverEnds() {
    createMachines(4, 8);
    place(task("service", 1).on(node(0)));
    placeAll(15, i -> task("small/" + i, 2));
    var large = competitor().place(task("large", 8), RESERVING);
    awaitReservation("large");
    Queue<Key> running = new ArrayDeque<>(keys("task/small/"));
    AtomicInteger next = new AtomicInteger(running.size());

    await()
        .until(() -> {
          Key ending = running.remove();
          PlacementRequest successor = task("small/" + next.getAndIncrement(), 2);
          replace(ending, successor).ifPresent(running::add);
          return large.isDone();
        });

    assertThat(large.join().machine().orElseThrow()).isNotEqualTo(node(0));
  }

  /** Ends a task, and starts another if there is capacity for it. */
  private Optional<Key> replace(Key ending, PlacementRequest successor) {
    commit(Transaction.blind().delete(ending));
    return placer.place(successor).join().row();
  }

  @Test
  void theOldestCallsAtAQuotaStartFirst() {
    createMachines(1, 1000);
    createQuota(4);
    placeAll(4, i -> charged(task("t" + i, 1)));
    List<CompletableFuture<PlacementResult>> calls =
        new ArrayList<>(submit(8, PATIENT, i -> charged(task("t" + (4 + i), 1))));
    awaitWaiting(8);

    for (int i = 0; i < 20; i++) {
      end("t" + i);
      for (int later = 0; later < 2; later++) {
        calls.add(placer.place(charged(task("t" + (4 + calls.size()), 1)), PATIENT));
      }
      var open = calls.subList(i, calls.size()).toArray(CompletableFuture[]::new);
      assertThat(CompletableFuture.anyOf(open).join())
          .hasToString("placed task/t%d on node/0", 4 + i);
    }
  }

  @Test
  void theMachinesAreUsedAgainWhenTheClientOfAReservationIsClosed() {
    occupyMachines(5);
    OrdinalClient owner = connect();
    var gang = owner.placer(NODES).placeGang(tasks(4, i -> task("g" + i, 8)), RESERVING);
    awaitReserved(4);
    var small = placer.place(task("small", 1), PATIENT);

    owner.close();

    assertThat(small.join().isPlaced()).isTrue();
    assertThatThrownBy(gang::join).hasMessageContaining("closed");
  }

  @Test
  void cancellingLeavesNeitherAReservationNorATask() {
    occupyMachines(5);
    var large = placer.place(task("large", 8), RESERVING);
    awaitReservation("large");
    // Some are cancelled before they are sent, and some while they are being placed.
    List<CompletableFuture<PlacementResult>> calls = submit(500, PATIENT, i -> task("t" + i, 0));

    large.cancel(false);
    long tooLate = calls.stream().filter(call -> !call.cancel(false)).count();
    placer.close();

    assertThat(keys("task/t")).hasSize((int) tooLate);
    await().until(() -> keys("reservation/").isEmpty());
    assertThat(waiting().total()).isZero();
    assertThat(placer.pending()).isZero();
    assertThatThrownBy(() -> placer.place(task("late", 1)).join()).hasMessageContaining("closed");
  }

  @Test
  void aClientWithOnlyTheGeneratedStubsPlacesAndWaits() throws Exception {
    createMachines(1, 8);
    var stream = PlacerGrpc.newBlockingV2Stub(channel()).place();

    stream.write(opening().addCalls(call(1, "task/a")).addCalls(call(2, "task/b")).build());
    stream.halfClose();
    List<PlaceAnswer> answers = new ArrayList<>();
    for (PlaceReply reply = stream.read(); reply != null; reply = stream.read()) {
      answers.addAll(reply.getAnswersList());
      if (answers.size() == 1 && reply.getAnswersCount() == 1) {
        awaitWaiting(1);
        end("a");
      }
    }

    assertThat(answers)
        .map(answer -> answer.getId() + " " + answer.getStatus())
        .containsExactly("1 PLACED", "2 PLACED");
    assertThat(answers.getLast().getPlacements(0).getPools(0).toStringUtf8()).isEqualTo("node/0");
    assertThat(keys("task/")).containsExactly(Key.of("task/b"));
  }

  @Test
  void aClientThatDiesLeavesNothingBehind() throws Exception {
    createMachines(1, 8);
    place(task("old", 5));
    ManagedChannel channel = channel();
    var reserving = call(1, "task/large").setReservationPrefix(copyFromUtf8("reservation/"));
    PlacerGrpc.newBlockingV2Stub(channel).place().write(opening().addCalls(reserving).build());
    awaitReservation("large");

    channel.shutdownNow();

    awaitWaiting(0);
    await().until(() -> keys("reservation/").isEmpty());
    end("old");
    place(task("next", 8));
  }

  private ManagedChannel channel() {
    ManagedChannel channel =
        Grpc.newChannelBuilder(STORE.addresses().getFirst(), InsecureChannelCredentials.create())
            .build();
    AutoCloseable _ = open(channel::shutdownNow);
    return channel;
  }

  private static PlaceFrame.Builder opening() {
    return PlaceFrame.newBuilder()
        .setOpening(Opening.newBuilder().addPrefixes(copyFromUtf8("node/")));
  }

  private static PlaceCall.Builder call(int id, String key) {
    return PlaceCall.newBuilder()
        .setId(id)
        .setWaitMillis(PATIENT.time().toMillis())
        .addTasks(
            PlaceTask.newBuilder()
                .setKey(copyFromUtf8(key))
                .setNeeds(Needs.newBuilder().setSize("cpu=8")));
  }
}
