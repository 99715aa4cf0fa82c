package dev.ordinal.placer;

import static dev.ordinal.placer.queue.Answer.Status.EXISTS;
import static dev.ordinal.placer.queue.Answer.Status.PLACED;
import static dev.ordinal.placer.queue.Answer.Status.UNKNOWN;
import static dev.ordinal.placer.rig.Wish.RESERVATIONS;
import static dev.ordinal.placer.rig.Wish.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.rig.Caller;
import dev.ordinal.placer.rig.Leader;
import dev.ordinal.placer.rig.Store;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A call takes effect once, and keeps its turn, on a new stream and under a new leader. */
class FailoverTest {
  private final Store store = new Store();
  private final Leader leader = new Leader(store);
  private final Caller caller = leader.connect("");

  @BeforeEach
  void createOneMachine() {
    store.createPool("node/a", "cpu=8");
  }

  private Leader failOver(Caller... returning) {
    Leader next = Leader.takingOver(store, 1);
    Stream.of(returning).forEach(next::reconnect);
    return next;
  }

  @Test
  void aPlacementWhoseAnswerWasLostIsReportedAndNotRepeated() {
    long plain = caller.place(task("task/plain", "cpu=1"));
    long gang = caller.place(task("task/gang", "cpu=1").under("run/{name}/").gang(2));
    leader.submit(leader.plan());
    long placedAt = store.order();
    store.delete("task/plain");

    failOver(caller).pass(Placer.TAKEOVER_MILLIS);

    Key machine = Key.of("node/a");
    Key second = Key.of("task/gang-1");
    assertThat(caller.answer(plain))
        .isEqualTo(
            Answer.placed(
                plain, placedAt, List.of(new Placement(Key.of("task/plain"), List.of(machine)))));
    assertThat(Objects.requireNonNull(caller.answer(gang)).placements())
        .hasSize(2)
        .endsWith(new Placement(Key.of("run/a/task/gang-1"), List.of(machine, second)));
    assertThat(store.rows("task/plain")).isEmpty();
  }

  @Test
  void aReservationOutlastsABrokenStreamWithoutAGap() {
    store.allocate("task/old", "cpu=4", "node/a");
    long call = caller.place(task("task/large", "cpu=8").reserving());
    leader.settle();
    long reservedAt = store.order();

    caller.vanish();
    leader.pass(1_000);
    leader.reconnect(caller);
    leader.pass(5_000);

    assertThat(store.order()).isEqualTo(reservedAt);
    store.delete("task/old");
    leader.settle();
    assertThat(caller.status(call)).isEqualTo(PLACED);
  }

  @Test
  void aRowOfAnotherSchedulerIsNotMistakenForTheCallsOwn() {
    long lost = caller.place(task("task/lost", "cpu=1"));
    long won = caller.place(task("task/won", "cpu=1"));
    List<Commit> commits = leader.plan();
    store.allocate("task/lost", "cpu=1", "node/a");
    leader.submit(commits);

    failOver(caller).pass(Placer.TAKEOVER_MILLIS);

    assertThat(caller.status(lost)).isEqualTo(EXISTS);
    assertThat(caller.status(won)).isEqualTo(PLACED);
  }

  @Test
  void aReceiptCountsOnlyIfItsCallerHasCommittedIt() {
    long call = caller.place(task("task/web", "cpu=1"));
    Command forged = leader.plan().getFirst().command();
    Outcome _ = store.apply(new Command.Stamped(forged, new Stamp(1, "rival"), 0));

    failOver(caller).pass(Placer.TAKEOVER_MILLIS);

    assertThat(caller.status(call)).isEqualTo(EXISTS);
  }

  @Test
  void theOutcomeIsUnknownInAStoreThatIsBehindItsClient() {
    leader.settle();
    long call = caller.place(task("task/web", "cpu=1"));
    Store restored = new Store();

    Leader next = Leader.takingOver(restored, 0);
    next.reconnect(caller);
    next.settle();

    assertThat(caller.status(call)).isEqualTo(UNKNOWN);
  }

  @Test
  void theReceiptsOfManyClientsSurviveAndNameEachCall() {
    store.createPool("node/large", "cpu=1000");
    List<Caller> callers = Stream.generate(() -> leader.connect("")).limit(150).toList();
    for (int i = 0; i < 3 * callers.size(); i++) {
      callers.get(i % callers.size()).place(task("task/" + i, "cpu=1").withPriority(i % 4));
    }
    leader.submit(leader.plan());
    for (int i = 0; i < 40; i++) {
      store.put("other/" + i, "");
    }

    failOver(callers.toArray(Caller[]::new)).settle();

    assertThat(callers)
        .flatMap(each -> each.status(1), each -> each.status(2), each -> each.status(3))
        .containsOnly(PLACED);
  }

  @Test
  void aCommitThatNeverReachedTheLogIsMadeAgain() {
    long call = caller.place(task("task/web", "cpu=1"));
    assertThat(leader.plan()).isNotEmpty();

    failOver(caller).pass(Placer.TAKEOVER_MILLIS);

    assertThat(caller.status(call)).isEqualTo(PLACED);
  }

  @Test
  void theOutcomeIsUnknownOnceItsRecordsAreGone() {
    long call = caller.place(task("task/web", "cpu=1"));
    leader.submit(leader.plan());
    store.delete("task/web");
    Outcome _ = store.apply(new Command.Retain(new RetentionChange.MoveFloor(store.order())));

    failOver(caller).pass(Placer.TAKEOVER_MILLIS);

    assertThat(caller.status(call)).isEqualTo(UNKNOWN);
    assertThat(store.rows("task/")).isEmpty();
  }

  @Test
  void theOldestCallKeepsItsTurnThoughItsClientReturnsLast() {
    store.allocate("task/old", "cpu=8", "node/a");
    Caller later = leader.connect("");
    long first = caller.place(task("task/first", "cpu=8").waiting());
    long second = later.place(task("task/second", "cpu=8").waiting());
    leader.settle();
    store.delete("task/old");

    Leader next = failOver(later);
    next.connect("").place(task("task/new", "cpu=8").waiting());
    next.pass(Placer.TAKEOVER_MILLIS - 1);
    next.reconnect(caller);
    next.pass(1);
    assertThat(caller.status(first)).isEqualTo(PLACED);

    store.delete("task/first");
    next.settle();
    assertThat(later.status(second)).isEqualTo(PLACED);
  }

  @Test
  void aNewLeaderGivesOutCapacityThatHadLongBeenFreeAtOnce() {
    store.put("other", "");
    Leader next = failOver();
    Caller fresh = next.connect("");
    long call = fresh.place(task("task/web", "cpu=1"));

    next.settle();

    assertThat(fresh.status(call)).isEqualTo(PLACED);
  }

  @Test
  void aNewLeaderAdoptsAReservationWithoutAGap() {
    store.allocate("task/old", "cpu=4", "node/a");
    long call = caller.place(task("task/large", "cpu=8").reserving());
    leader.pass(2_500);

    Leader next = failOver(caller);
    next.onPlan(
        _ -> assertThat(store.poolsOf(RESERVATIONS + "task/large")).containsExactly("node/a"));
    next.pass(30_000);
    next.onPlan(_ -> {});
    store.delete("task/old");
    next.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
    assertThat(store.rows(RESERVATIONS)).isEmpty();
  }

  @Test
  void aHigherPriorityGetsTheCapacityOfAReservationWhoseClientReturnsLate() {
    store.allocate("task/old", "cpu=4", "node/a");
    caller.place(task("task/large", "cpu=8").reserving());
    leader.settle();
    Leader next = failOver();
    Caller urgent = next.connect("");
    long call = urgent.place(task("task/urgent", "cpu=4").withPriority(1).waiting());
    next.pass(Placer.TAKEOVER_MILLIS + 1_000);

    next.reconnect(caller);
    next.settle();

    assertThat(urgent.status(call)).isEqualTo(PLACED);
  }

  @Test
  void theReservationOfAClientThatNeverReturnsEnds() {
    store.allocate("task/old", "cpu=4", "node/a");
    caller.place(task("task/large", "cpu=8").reserving());
    leader.settle();
    assertThat(store.rows(RESERVATIONS)).hasSize(1);

    failOver().pass(15_000);

    assertThat(store.rows(RESERVATIONS)).isEmpty();
  }

  @Test
  void aNewStreamToTheSameLeaderKeepsTheTurnAndReservesAgain() {
    store.allocate("task/old", "cpu=4", "node/a");
    long first = caller.place(task("task/first", "cpu=8").reserving());
    leader.connect("").place(task("task/second", "cpu=8").reserving());
    leader.settle();

    leader.reconnect(caller);
    leader.settle();
    assertThat(store.rows(RESERVATIONS)).containsOnlyKeys(RESERVATIONS + "task/first");

    store.delete("task/old");
    leader.settle();
    assertThat(caller.status(first)).isEqualTo(PLACED);
  }
}
