package dev.ordinal.placer;

import static dev.ordinal.placer.queue.Answer.Status.FULL;
import static dev.ordinal.placer.queue.Answer.Status.OVERLOADED;
import static dev.ordinal.placer.queue.Answer.Status.PLACED;
import static dev.ordinal.placer.rig.Wish.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.placer.queue.Figures;
import dev.ordinal.placer.request.Affinity;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import dev.ordinal.placer.request.Wait;
import dev.ordinal.placer.rig.Caller;
import dev.ordinal.placer.rig.Leader;
import dev.ordinal.placer.rig.Store;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Many pools, many calls, and little memory. */
class ScaleTest {
  private static final long BYTES_MAX = 1 << 20;

  private final Store store = new Store();

  private void sweepAll(Leader leader) {
    for (int sweep = 0; sweep < 3; sweep++) {
      store.tick(60_000);
      leader.settle();
    }
  }

  @Test
  void waitingCallsCommitNothingAndBlockNoCallThatFits() {
    store.createMachines(20, "cpu=8");
    store.createPool("quota/shop", "cpu=1");
    store.createPool("gpu/1/0", "shares=1");
    store.allocate("old/quota", "cpu=1", "quota/shop");
    store.allocate("old/gpu", "shares=1", "gpu/1/0");
    store.allocate("old/machine", "cpu=8", "node/0");
    Leader leader = new Leader(store);
    Caller caller = leader.connect("");
    for (int i = 0; i < 2_000; i++) {
      String size = "cpu=" + (1 + i % 8);
      caller.place(task("quota-" + i, size).also("cpu=1", "quota/shop").waiting());
      caller.place(task("gpu-" + i, size).also("shares=1", "gpu/{name}/").waiting());
      caller.place(task("pinned-" + i, size).on(List.of("node/0")).waiting());
    }
    leader.onPlan(commits -> assertThat(commits).isEmpty());
    leader.pass(5_000);
    sweepAll(leader);
    leader.onPlan(_ -> {});
    assertThat(caller.unanswered()).isEqualTo(6_000);

    long fitting = caller.place(task("task/fits", "cpu=1"));
    store.delete("old/gpu");
    leader.submit(leader.plan());

    assertThat(leader.plan()).isEmpty();
    assertThat(caller.status(fitting)).isEqualTo(PLACED);
    assertThat(store.rows("gpu-")).containsOnlyKeys("gpu-0");
  }

  @Test
  void moreCallsThanARoundTakesArePlacedInTheirOrder() {
    store.createMachines(10, "cpu=300");
    Leader leader = new Leader(store);
    Caller caller = leader.connect("");
    IntStream.range(0, 3_100).forEach(i -> caller.place(task("task/" + i, "cpu=1")));

    leader.settle();

    assertThat(LongStream.rangeClosed(1, 3_100))
        .allMatch(id -> caller.status(id) == (id <= 3_000 ? PLACED : FULL));
  }

  @Test
  void aLargePrefixIsLoadedInPagesWhileOtherCallsArePlaced() {
    store.createMachines(5_000, "cpu=1");
    store.createPool("small/a", "cpu=1");
    Leader leader = new Leader(store);
    Caller large = leader.connect("");
    Caller small = leader.connect("", "small/");
    large.place(task("task/first", "cpu=3"));
    large.place(task("task/last", "cpu=2"));
    small.place(task("task/small", "cpu=1"));

    leader.submit(leader.plan());
    // One of them has been read, and the other has not.
    store.commit(new Operation.SetCapacity(Key.of("node/0"), "cpu", 3));
    store.commit(new Operation.SetCapacity(Key.of("node/999"), "cpu", 2));
    leader.submit(leader.plan());
    assertThat(store.rows("task/")).containsOnlyKeys("task/small");

    leader.settle();
    assertThat(store.poolsOf("task/first")).containsExactly("node/0");
    assertThat(store.poolsOf("task/last")).containsExactly("node/999");
  }

  @Test
  void waitingCallsLeaveMemoryToOthersAndGiveAllOfItBack() {
    store.createMachines(2, "cpu=8");
    store.allocate("old", "cpu=8", "node/0");
    Leader leader = new Leader(store, 1, BYTES_MAX);
    Caller greedy = leader.connect("ann");
    Caller modest = leader.connect("bob");
    for (int i = 0; i < 2_000; i++) {
      greedy.place(task("task/" + i, "cpu=1").on(List.of("node/0")).waiting());
      leader.settle();
    }
    long waiting = modest.place(task("task/waits", "cpu=1").on(List.of("node/0")).waiting());
    long fitting = greedy.place(task("task/fits", "cpu=1"));
    leader.settle();
    assertThat(greedy.status(2_000)).isEqualTo(OVERLOADED);
    assertThat(greedy.status(fitting)).isEqualTo(PLACED);
    assertThat(modest.status(waiting)).isNull();
    assertThat(leader.placer.figures().bytes()).isBetween(BYTES_MAX / 2, BYTES_MAX);

    greedy.vanish();
    modest.vanish();
    sweepAll(leader);

    assertThat(leader.placer.figures()).isEqualTo(Figures.NONE);
  }

  @Test
  void aLowerLimitShedsTheCostliestWaitingCallsAndAHigherOneAdmitsThemAgain() {
    store.createMachines(2, "cpu=8");
    store.allocate("old", "cpu=8", "node/0");
    Leader leader = new Leader(store, 1, 4 * BYTES_MAX);
    Caller greedy = leader.connect("ann");
    Caller modest = leader.connect("bob");
    long waiting = modest.place(task("task/waits", "cpu=2").on(List.of("node/0")).waiting());
    IntStream.range(0, 2_000)
        .forEach(i -> greedy.place(task("task/" + i, "cpu=1").on(List.of("node/0")).waiting()));
    leader.settle();
    assertThat(greedy.unanswered()).isEqualTo(2_000);

    leader.placer.setBytesMax(BYTES_MAX / 4);
    long refused = greedy.place(task("task/new", "cpu=1"));
    leader.pass(2_000);
    assertThat(greedy.status(refused)).isEqualTo(OVERLOADED);
    assertThat(greedy.status(1)).isEqualTo(OVERLOADED);
    assertThat(modest.status(waiting)).isNull();
    assertThat(leader.placer.figures().bytes()).isLessThan(BYTES_MAX / 4);

    leader.placer.setBytesMax(4 * BYTES_MAX);
    IntStream.range(0, 2_000)
        .forEach(i -> greedy.place(task("task/" + i, "cpu=1").on(List.of("node/0")).waiting()));
    leader.pass(2_000);
    assertThat(greedy.unanswered()).isEqualTo(2_000);
  }

  @Test
  void aPrefixThatExceedsTheMemoryIsDroppedWithItsCalls() {
    store.createMachines(5_000, "cpu=1");
    store.createPool("small/a", "cpu=1");
    Leader leader = new Leader(store, 1, BYTES_MAX);
    Caller large = leader.connect("");
    Caller small = leader.connect("", "small/");

    long refused = large.place(task("task/large", "cpu=1").waiting());
    leader.settle();
    long placed = small.place(task("task/small", "cpu=1"));
    leader.settle();

    assertThat(large.status(refused)).isEqualTo(OVERLOADED);
    assertThat(small.status(placed)).isEqualTo(PLACED);
  }

  @Test
  void callsThatEachNeedALargeIndexStayWithinTheMemory() {
    store.createMachines(200, "cpu=1");
    Leader leader = new Leader(store, 1, BYTES_MAX);
    Caller caller = leader.connect("");
    leader.onPlan(_ -> assertThat(leader.placer.figures().bytes()).isLessThan(2 * BYTES_MAX));
    for (int i = 0; i < 150; i++) {
      caller.place(task("task/" + i, "cpu=1").matching("!label" + i));
    }

    leader.settle();

    assertThat(store.rows("task/")).hasSize(150);
  }

  @Test
  void aGangWhoseIndexesWouldExceedTheMemoryHarmsNoOtherCall() {
    store.createMachines(200, "cpu=1");
    store.allocate("old", "cpu=1", "node/0");
    Leader leader = new Leader(store, 1, BYTES_MAX);
    Caller caller = leader.connect("");
    long waiting = caller.place(task("task/waits", "cpu=1").on(List.of("node/0")).waiting());
    List<Task> tasks =
        IntStream.range(0, 150)
            .mapToObj(i -> task("task/" + i, "cpu=1").matching("!label" + i).asTask())
            .toList();
    long gang = caller.place(new Request(tasks, Affinity.NONE, Wait.NONE, 0));

    leader.pass(2_000);

    assertThat(caller.status(gang)).isEqualTo(OVERLOADED);
    assertThat(caller.status(waiting)).isNull();
  }

  @Test
  void poolsThatWereSweptAwayAreReadAgain() {
    store.createPool("node/a", "cpu=1");
    store.createPool("quota/shop", "cpu=1");
    Leader leader = new Leader(store);
    Caller caller = leader.connect("");
    caller.place(task("task/first", "cpu=1").also("cpu=1", "quota/shop"));
    leader.settle();
    sweepAll(leader);
    store.delete("task/first");
    leader.settle();

    long call = caller.place(task("task/second", "cpu=1").also("cpu=1", "quota/shop"));
    leader.settle();

    assertThat(caller.status(call)).isEqualTo(PLACED);
  }
}
