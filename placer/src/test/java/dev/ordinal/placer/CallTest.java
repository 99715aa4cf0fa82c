package dev.ordinal.placer;

import static dev.ordinal.placer.queue.Answer.Status.EXISTS;
import static dev.ordinal.placer.queue.Answer.Status.FULL;
import static dev.ordinal.placer.queue.Answer.Status.INVALID;
import static dev.ordinal.placer.queue.Answer.Status.PLACED;
import static dev.ordinal.placer.queue.Answer.Status.REFUSED;
import static dev.ordinal.placer.rig.Wish.RESERVATIONS;
import static dev.ordinal.placer.rig.Wish.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.queue.Figures;
import dev.ordinal.placer.rig.Caller;
import dev.ordinal.placer.rig.Leader;
import dev.ordinal.placer.rig.Store;
import dev.ordinal.placer.rig.Wish;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the model leaves out of the life of a call. */
class CallTest {
  private final Store store = new Store();
  private final Leader leader = new Leader(store);
  private final Caller caller = leader.connect("");

  @BeforeEach
  void createOneMachine() {
    store.createPool("node/a", "cpu=8", "zone=west");
  }

  @Test
  void theKeyAndTheValueOfARowNameItsMachine() {
    store.createPool("node/unlabelled", "cpu=8");
    Wish wish = task("task/web", "cpu=1").preferring(List.of("node/unlabelled"));
    caller.place(wish.under("run/{name}/").withValue("{machine} in {label:zone}"));

    leader.settle();

    assertThat(store.rows("run/")).containsOnlyKeys("run/a/task/web");
    assertThat(store.rows("run/").firstEntry().getValue().asValue())
        .isEqualTo(Value.of("node/a in west"));
  }

  @Test
  void ofTwoCallsForOneKeyOnlyTheFirstIsPlaced() {
    long first = caller.place(task("task/web", "cpu=1").under("run/{name}/"));
    long second = caller.place(task("task/web", "cpu=1"));

    leader.settle();

    assertThat(caller.status(first)).isEqualTo(PLACED);
    assertThat(caller.status(second)).isEqualTo(EXISTS);
  }

  @Test
  void aWaitingCallEndsWhenItsGuardFails() {
    store.allocate("task/old", "cpu=4", "node/a");
    store.put("queue/web", "");
    List<Guard> isQueued = List.of(new Guard.Exists(Key.of("queue/web")));
    long call = caller.place(task("task/web", "cpu=8").writing(isQueued).reserving());
    leader.settle();

    store.delete("queue/web");
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(REFUSED);
    assertThat(store.rows(RESERVATIONS)).isEmpty();
  }

  @Test
  void aWaitingCallTakesNewNeedsAndKeepsItsTurn() {
    store.createPool("node/b", "cpu=8");
    store.allocate("old/a", "cpu=8", "node/a");
    store.allocate("old/b", "cpu=8", "node/b");
    long first = caller.place(task("task/first", "cpu=8").on(List.of("node/a")).waiting());
    caller.place(task("task/second", "cpu=8").waiting());
    leader.settle();

    caller.change(first, task("task/first", "cpu=8").on(List.of("node/a", "node/b")));
    store.delete("old/b");
    leader.settle();

    assertThat(store.rows("task/")).containsOnlyKeys("task/first");
  }

  @Test
  void aCallThatSpoilsATransactionFailsAlone() {
    String longest = "k".repeat(Limits.STANDARD.keyBytesMax());
    long spoiler = caller.place(task(longest, "cpu=1").under("run/{name}/"));
    long other = caller.place(task("task/web", "cpu=1"));

    leader.settle();

    assertThat(caller.status(spoiler)).isEqualTo(INVALID);
    assertThat(caller.status(other)).isEqualTo(PLACED);
  }

  @Test
  void aBusyStoreIsAskedAgainAfterAPause() {
    long call = caller.place(task("task/web", "cpu=1"));
    leader.plan().forEach(commit -> commit.resolve(new Commit.Busy("overloaded")));
    assertThat(leader.plan()).isEmpty();

    leader.pass(1_000);

    assertThat(caller.status(call)).isEqualTo(PLACED);
  }

  @Test
  void aCallThatTheStoreKeepsPostponingLeavesTheCapacityToOthers() {
    store.createPool("node/only", "slot=1");
    caller.place(task("task/stuck", "slot=1").waiting());
    Caller other = leader.connect("other");
    long later = other.place(task("task/later", "slot=1").waiting());

    for (int round = 0; round < 20 && other.status(later) == null; round++) {
      for (Commit commit : leader.plan()) {
        if (commit.transaction().toString().contains("task/stuck")) {
          commit.resolve(new Commit.Busy("its share is used up"));
        } else {
          leader.submit(List.of(commit));
        }
      }
      store.tick(10);
    }

    assertThat(other.status(later)).isEqualTo(PLACED);
  }

  @Test
  void aRivalThatKeepsWinningDoesNotEndACall() {
    store.createMachines(50, "cpu=1 rack=1");
    long call = caller.place(task("task/web", "rack=1"));
    for (int i = 0; i < 49; i++) {
      List<Commit> commits = leader.plan();
      Alternative plan =
          commits.getFirst().transaction().groups().getFirst().alternatives().getFirst();
      List<Demand> demands = plan.operations().getFirst().demands();
      store.commit(
          new Operation.Put(Key.of("rival/" + i), Value.of(""), true, Tenure.FOREVER, demands));
      leader.submit(commits);
    }

    leader.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
  }

  @Test
  void aNameThatAnOrdinaryRowHasIsTakenUntilThatRowIsGone() {
    store.put("port/a/80", "not a name");
    long call = caller.place(task("task/web", "cpu=1").also("", "port/{name}/80").waiting());
    leader.settle();
    assertThat(caller.status(call)).isNull();

    store.delete("port/a/80");
    leader.settle();

    assertThat(store.poolsOf("task/web")).containsExactly("node/a", "port/a/80");
  }

  @Test
  void aGangUsesUpNoPoolThatItsLastTaskNeeds() {
    List<String> disks = List.of("disk/0", "disk/1", "disk/2");
    disks.forEach(disk -> store.createPool(disk, "slots=2"));
    long call = caller.place(task("task/mirror", "cpu=1").also("slots=1", 2, disks).gang(3));

    leader.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
  }

  @Test
  void theLastFreePortIsFoundAmongManyMachines() {
    store.createMachines(99, "cpu=8");
    IntStream.range(0, 101)
        .forEach(i -> caller.place(task("task/" + i, "cpu=1").also("", "port/{name}/80")));

    leader.settle();

    assertThat(store.rows("port/")).hasSize(100);
    assertThat(caller.status(101)).isEqualTo(FULL);
  }

  @Test
  void theListShowsWhoWaitsInWhichOrderAndForWhat() {
    store.createPool("quota/shop", "cpu=1");
    store.allocate("old/a", "cpu=4", "node/a");
    store.allocate("old/shop", "cpu=1", "quota/shop");
    caller.place(task("task/shop", "cpu=1").also("cpu=1", "quota/shop").waiting());
    caller.place(task("task/large", "cpu=8").withPriority(1).reserving());
    leader.pass(500);

    assertThat(leader.placer.list(KeyRange.EVERYTHING, 10).entries())
        .map(each -> "%d %s %s".formatted(each.position(), each.lacks(), each.reserved()))
        .containsExactly(
            "1 no machine has cpu=8 free for task/large [node/a]",
            "2 cpu=1 of quota/shop is not free for task/shop []");
    Figures figures = leader.placer.figures();
    assertThat(figures)
        .isEqualTo(
            new Figures(
                1, 1, 1, 500, figures.bytes(), figures.usedRatio(), figures.fullestShareRatio()));
    assertThat(figures.usedRatio()).isStrictlyBetween(0.0, 1.0);
  }
}
