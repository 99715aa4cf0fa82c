package dev.ordinal.engine.queue.plan;

import static dev.ordinal.engine.queue.plan.PlainCluster.own;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueuePlannerTest {
  private final PlainCluster cluster = new PlainCluster();

  private void submit(String name, int tasks, boolean isGang, int priority, String share) {
    cluster.put(cluster.work(name, own(priority, share), 1, tasks, isGang));
  }

  private WaitingWork rival(int precedence, int tasks, boolean isGang) {
    return cluster.work(
        "other:" + tasks, new Entitlement(precedence, 0, "y", "other"), 1, tasks, isGang);
  }

  private void publish(boolean backfill, WaitingWork... work) {
    cluster.rivals.put("other", QueueHead.of(List.of(work), backfill));
  }

  private List<Turn> plan() {
    return cluster.planner(cluster.backlog).forecast().turns();
  }

  /** Returns {@code NAME STARTS} for each turn. */
  private List<String> starts() {
    return plan().stream().map(turn -> turn.work().owner() + " " + turn.places().size()).toList();
  }

  @Test
  void precedenceComesFirstThenPriorityThenTheShareThatHasLeastThenAge() {
    cluster.addInstance(10);
    submit("old", 2, true, 0, "x");
    submit("young", 2, true, 0, "x");
    submit("other", 1, true, 0, "y");
    submit("urgent", 1, true, 1_000, "x");
    cluster.put(cluster.work("higher", new Entitlement(101, 0, "x", "own"), 1, 1, false));

    assertThat(starts()).containsExactly("higher 1", "urgent 1", "other 1", "old 2", "young 2");
  }

  @Test
  void aPriorityInAShareDoesNotPassAnotherShare() {
    cluster.addInstance(2);
    submit("plain", 1, false, 0, "x");
    submit("other", 1, false, 0, "y");
    WaitingWork last = cluster.work("keen", own(0, "x"), 1, 2, false);
    cluster.put(
        new WaitingWork("keen", last.shape(), 2, new Arrival(last.arrival().since(), 0, 5)));

    assertThat(starts()).containsExactly("other 1", "keen 1", "plain 0");
  }

  @Test
  void sharesGetTasksByTheirWeights() {
    cluster.addInstance(4);
    cluster.addInstance(2);
    submit("many", 10, false, 0, "heavy");
    submit("more", 10, false, 0, "light");
    cluster.weights.put("heavy", 2);

    assertThat(starts()).containsExactly("many 4", "more 2");
  }

  @Test
  void tasksThatRunCountForTheirShare() {
    cluster.addInstance(4);
    submit("runs", 2, false, 0, "x");
    plan().forEach(cluster::start);
    submit("older", 2, false, 0, "x");
    submit("younger", 2, false, 0, "y");

    assertThat(starts()).containsExactly("younger 2", "older 0");
  }

  @Test
  void aGangStartsWholeOrLeavesItsPlacesToOthers() {
    cluster.addInstance(2);
    cluster.addInstance(1);
    submit("gang", 4, true, 0, "x");
    submit("small", 3, true, 0, "x");

    assertThat(starts()).containsExactly("gang 0", "small 3");
    assertThat(WaitWords.line(plan().getFirst().reason().orElseThrow()))
        .contains("room for 3 of 4 tasks", "On 2 instances, too little CPU");
  }

  @Test
  void withoutBackfillNobodyPassesWorkThatHasNoPlace() {
    cluster.addInstance(3);
    cluster.hasBackfill = false;
    submit("first", 1, true, 0, "x");
    submit("gang", 4, true, 0, "x");
    submit("small", 1, true, 0, "y");
    submit("late", 1, true, 0, "x");

    assertThat(starts()).containsExactly("first 1", "small 1", "gang 0", "late 0");
    assertThat(plan().getLast().reason()).contains(new WaitReason.Behind("gang"));
  }

  @Test
  void workThatIsNoGangStartsAsFarAsItCan() {
    cluster.addInstance(3);
    submit("wide", 5, false, 0, "x");

    assertThat(plan().getFirst().places()).containsExactly("i0", "i0", "i0");
    assertThat(plan().getFirst().reason()).containsInstanceOf(WaitReason.NoPlace.class);
  }

  @Test
  void aGangStartsInItsReservedSlotsAndInFreeRoom() {
    cluster.addInstance(0);
    cluster.addInstance(2);
    submit("small", 1, false, 0, "x");
    submit("gang", 3, true, 0, "x");
    cluster.holders.put("gang", List.of("i0"));
    assertThat(plan().getLast().shortage()).isEqualTo(Turn.Shortage.ROOM);

    cluster.holders.put("gang", List.of("i0", "i0"));
    assertThat(plan().getLast().places()).containsExactly("i0", "i0", "i1");
  }

  @Test
  void workThatNeverFitsAsksForNoRoom() {
    cluster.addInstance(1);
    cluster.put(cluster.work("huge", own(0, "x"), 11, 1, false));
    submit("small", 2, false, 0, "x");

    assertThat(plan()).map(Turn::shortage).containsExactly(Turn.Shortage.NONE, Turn.Shortage.ROOM);
  }

  @ParameterizedTest
  @CsvSource({
    "101, 2, false, 4", // A higher rival gets all its tasks.
    "101, 1000, false, 0",
    "101, 4, true, 2",
    "101, 7, true, 6", // A gang that does not fit takes nothing.
    "100, 1000, false, 3", // Equal ranks take turns.
    "99, 1000, false, 6"
  })
  void workLeavesToARivalWhatOneQueueWouldGiveIt(
      int precedence, int tasks, boolean isGang, int left) {
    cluster.addInstance(3);
    cluster.addInstance(3);
    submit("own", 10, false, 0, "x");
    WaitingWork rival = rival(precedence, tasks, isGang);
    publish(true, rival);
    assertThat(starts()).containsExactly("own " + left);

    cluster.rivals.clear();
    cluster.put(rival);
    assertThat(starts()).contains("own " + left);
  }

  @Test
  void aRivalWithoutBackfillTakesNothingBehindItsBlockedWork() {
    cluster.addInstance(1);
    submit("own", 1, false, 0, "x");
    publish(true, rival(101, 2, true), rival(101, 1, false));
    assertThat(WaitWords.line(plan().getFirst().reason().orElseThrow()))
        .isEqualTo("It waits behind other:1.");

    publish(false, rival(101, 2, true), rival(101, 1, false));
    assertThat(starts()).containsExactly("own 1");
  }

  @Test
  void theLanesBehindAnExpectedReservationGetNoTurn() {
    cluster.addInstance(50);
    submit("runs", 50, true, 0, "x");
    plan().forEach(cluster::start);
    for (int size = 1; size <= 50; size++) {
      submit("gang" + size, size, true, 0, "x");
    }
    assertThat(plan()).hasSize(50);
    QueuePlanner expecting = cluster.planner(cluster.backlog);
    expecting.expectReservations();

    assertThat(expecting.plan(1_000).turns()).hasSize(1);
    assertThat(expecting.dueToReserve()).extracting(WaitingWork::owner).containsExactly("gang1");
    assertThat(cluster.planner(cluster.backlog).plan(1_000).turns()).hasSize(50);
  }
}
