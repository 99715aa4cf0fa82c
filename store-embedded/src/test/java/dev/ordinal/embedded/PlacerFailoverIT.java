package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.admin.WaitingCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls outlive their leader. */
@Tag("store")
class PlacerFailoverIT extends PlacerFixture {
  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start(3);

  PlacerFailoverIT() {
    super(STORE);
  }

  private static void replaceLeader() {
    int leader = STORE.awaitLeader();
    STORE.stopReplica(leader);
    var _ = STORE.awaitLeader();
    STORE.startReplica(leader);
  }

  @Test
  void theWaitingCallsOfTwoClientsKeepTheirTurns() {
    createMachines(1, 1);
    place(task("t0", 1));
    List<Placer> clients = List.of(placer, competitor());
    List<CompletableFuture<PlacementResult>> calls = new ArrayList<>();
    for (int i = 1; i <= 6; i++) {
      calls.add(clients.get(i % 2).place(task("t" + i, 1), PATIENT));
      awaitWaiting(i);
    }

    replaceLeader();
    var newcomer = competitor().place(task("t7", 1), PATIENT);
    calls.add(newcomer);
    awaitWaiting(7);

    assertThat(waiting().calls())
        .map(WaitingCall::key)
        .isEqualTo(IntStream.rangeClosed(1, 7).mapToObj(i -> Key.of("task/t" + i)).toList());
    for (int i = 0; i < calls.size(); i++) {
      end("t" + i);
      assertThat(calls.get(i).join()).matches(PlacementResult::isPlaced);
    }
  }

  @Test
  void aReservingCallIsPlacedByTheNextLeader() {
    createMachines(1, 8);
    place(task("old", 5));
    var large = placer.place(task("large", 8), RESERVING);
    awaitReservation("large");

    replaceLeader();
    awaitWaiting(1);
    end("old");

    assertThat(large.join()).matches(PlacementResult::isPlaced);
    await().until(() -> keys("reservation/").isEmpty());
  }

  /** Each call counts itself, and a call that was placed must not be told that its task exists. */
  @Test
  void eachCallUnderWayTakesEffectOnce() {
    createMachines(4, 1);
    Key counter = Key.of("job/count");
    commit(Transaction.blind().createCounter(counter, new Counter(0, 0, Long.MAX_VALUE)));
    AtomicInteger made = new AtomicInteger();
    AtomicBoolean goesOn = new AtomicBoolean(true);
    Supplier<PlacementRequest> next =
        () -> task("t" + made.incrementAndGet(), 0).writing(Operation.add(counter, 1));
    List<CompletableFuture<Void>> callers = new ArrayList<>();
    for (Placer each : List.of(placer, competitor())) {
      IntStream.range(0, 4).forEach(_ -> callers.add(keepPlacing(each, next, goesOn)));
    }

    await().until(() -> made.get() > 50);
    replaceLeader();
    int atFailover = made.get();
    await().until(() -> made.get() > atFailover + 50 || callers.stream().allMatch(Future::isDone));
    goesOn.set(false);
    callers.forEach(CompletableFuture::join);

    assertThat(row("job/count").counter().value()).isEqualTo(made.get());
    assertThat(keys("task/")).hasSize(made.get());
  }

  private static CompletableFuture<Void> keepPlacing(
      Placer placer, Supplier<PlacementRequest> next, AtomicBoolean goesOn) {
    return CompletableFuture.runAsync(
        () -> {
          while (goesOn.get()) {
            assertThat(placer.place(next.get()).join()).matches(PlacementResult::isPlaced);
          }
        },
        Thread.ofVirtual()::start);
  }
}
