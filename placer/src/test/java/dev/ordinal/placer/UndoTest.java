package dev.ordinal.placer;

import static dev.ordinal.placer.queue.Answer.Status.PLACED;
import static dev.ordinal.placer.queue.Answer.Status.WITHDRAWN;
import static dev.ordinal.placer.rig.Wish.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.placer.rig.Caller;
import dev.ordinal.placer.rig.Leader;
import dev.ordinal.placer.rig.Store;
import dev.ordinal.placer.rig.Wish;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A withdrawn call, or a client that has gone, leaves nothing behind. */
class UndoTest {
  private final Store store = new Store();
  private final Leader leader = new Leader(store);
  private final Caller caller = leader.connect("");

  @BeforeEach
  void createOneMachine() {
    store.createPool("node/a", "cpu=8");
  }

  private long vanishWhilePlacing(Wish wish) {
    long call = caller.place(wish);
    List<Commit> commits = leader.plan();
    caller.vanish();
    leader.submit(commits);
    leader.settle();
    assertThat(store.poolsOf("task/web")).containsExactly("node/a");
    return call;
  }

  @Test
  void anUndoDeletesAllRowsOfAGang() {
    long call = caller.place(task("task/mpi", "cpu=1").under("run/{name}/").gang(3));
    leader.settle();
    assertThat(store.rows("run/")).hasSize(3);

    caller.undo(call);
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(WITHDRAWN);
    assertThat(store.rows("")).containsOnlyKeys("node/a");
  }

  @Test
  void anUndoSparesARowThatHasBeenPlacedAgain() {
    long call = caller.place(task("task/web", "cpu=1"));
    leader.settle();
    store.delete("task/web");
    store.allocate("task/web", "cpu=1", "node/a");

    caller.undo(call);
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(WITHDRAWN);
    assertThat(store.poolsOf("task/web")).containsExactly("node/a");
  }

  @Test
  void aPlacementOfWhichNobodyHasHeardIsUndoneAndMadeAgainOnDemand() {
    long call = vanishWhilePlacing(task("task/web", "cpu=1"));
    leader.pass(11_000);
    assertThat(store.rows("task/")).isEmpty();
    assertThat(leader.placer.isIdle()).isTrue();

    leader.reconnect(caller);
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
    assertThat(store.poolsOf("task/web")).containsExactly("node/a");
  }

  @Test
  void aTaskThatHasEndedBeforeItsUndoIsNotPlacedAgain() {
    long call = vanishWhilePlacing(task("task/web", "cpu=1"));
    store.delete("task/web");
    leader.pass(11_000);

    leader.reconnect(caller);
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
    assertThat(store.rows("task/")).isEmpty();
  }

  @Test
  void aClientThatReturnsInTimeKeepsItsPlacement() {
    long call = vanishWhilePlacing(task("task/web", "cpu=1"));
    long placedAt = store.order();

    leader.reconnect(caller);
    leader.pass(30_000);

    assertThat(caller.status(call)).isEqualTo(PLACED);
    assertThat(store.order()).isEqualTo(placedAt);
  }

  @Test
  void aPlacementWithFurtherWritesIsNeverUndone() {
    store.put("queue/web", "");
    Operation dequeue = new Operation.Delete(Key.of("queue/web"), true);
    vanishWhilePlacing(task("task/web", "cpu=1").writing(List.of(), dequeue));

    leader.pass(30_000);

    assertThat(store.rows("")).containsOnlyKeys("node/a", "task/web");
  }

  @Test
  void theCallsAndReservationsOfAClientEndWithItsStream() {
    store.allocate("task/old", "cpu=4", "node/a");
    caller.place(task("task/large", "cpu=8").reserving());
    caller.place(task("task/other", "cpu=6").waiting());
    List<Commit> reservation = leader.plan();

    caller.vanish();
    leader.submit(reservation);
    leader.settle();
    store.delete("task/old");
    leader.pass(2_000);

    assertThat(store.rows("")).containsOnlyKeys("node/a");
    assertThat(leader.placer.isIdle()).isTrue();
  }
}
