package dev.ordinal.experiment.cell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.experiment.placement.PlacementPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tasks on one machine of four cores. */
class TraceReplayTest {
  private static final NodePool MACHINE =
      new NodePool(List.of(new Node(0, "n0", new NodeShape(4_000, 0, 0, ""))));
  private static final Kind FAST = new Kind("fast", new DecisionTime(0, 0));
  private static final Kind SLOW = new Kind("slow", new DecisionTime(10, 0));

  /** While the first runs the second has no room, and the third has. */
  private static final List<Arrival> BLOCKED =
      List.of(arrival(FAST, 3, 0, 100), arrival(FAST, 4, 1, 10), arrival(FAST, 1, 2, 5));

  @Test
  void inStrictOrderAllWaitBehindTheFirstThatFitsNowhere() {
    Seconds waits = waits(replay(BLOCKED, Discipline.STRICT, false, List.of(List.of(FAST))), FAST);
    assertThat(waits).isEqualTo(new Seconds(3, 2, (99 + 108) / 3.0, 99, 108, 108));
  }

  @Test
  void backfillLetsOthersPassWhatFitsNowhere() {
    Seconds waits =
        waits(replay(BLOCKED, Discipline.BACKFILL, false, List.of(List.of(FAST))), FAST);
    assertThat(waits).isEqualTo(new Seconds(3, 1, 99 / 3.0, 0, 99, 99));
  }

  @Test
  void whatEndsInASecondMakesRoomForWhatComesInIt() {
    List<Arrival> arrivals = List.of(arrival(FAST, 4, 0, 7), arrival(FAST, 4, 7, 1));
    Replayed replayed = replay(arrivals, Discipline.STRICT, false, List.of(List.of(FAST)));
    assertThat(waits(replayed, FAST).max()).isZero();
    assertThat(replayed.placedSeconds()).isEqualTo(7);
  }

  @Test
  void aSlowDecisionHoldsUpOnlyWhoeverSharesItsScheduler() {
    List<Arrival> arrivals = List.of(arrival(SLOW, 1, 0, 1), arrival(FAST, 1, 1, 1));
    Replayed alone = replay(arrivals, Discipline.BACKFILL, false, List.of(List.of(SLOW, FAST)));
    Replayed apart =
        replay(arrivals, Discipline.BACKFILL, false, List.of(List.of(SLOW), List.of(FAST)));
    assertThat(waits(alone, FAST).max()).isEqualTo(9);
    assertThat(waits(apart, FAST).max()).isZero();
  }

  @Test
  void whoeverIsOfferedTooLittleIsOfferedMoreWhenTheOtherHasDecided() {
    List<Arrival> arrivals =
        List.of(
            arrival(FAST, 1, 0, 5),
            arrival(SLOW, 1, 1, 100),
            // At 5 s it is offered the core of the first, at 11 s what the second leaves.
            arrival(FAST, 2, 2, 1));
    Replayed replayed =
        replay(arrivals, Discipline.BACKFILL, true, List.of(List.of(SLOW), List.of(FAST)));
    assertThat(waits(replayed, FAST).max()).isEqualTo(9);
  }

  private static Arrival arrival(Kind kind, int cores, long second, long lifeSeconds) {
    ResourceRequest request = new ResourceRequest(cores * 1_000L, 0, 0, 0, List.of());
    return new Arrival(new PendingTask("t" + second, request), kind.name(), second, lifeSeconds);
  }

  private static Replayed replay(
      List<Arrival> arrivals, Discipline discipline, boolean offers, List<List<Kind>> schedulers) {
    Behaviour behaviour =
        new Behaviour(new PlacementPolicy.FirstFit(), PlanShape.single(), discipline, offers);
    return TraceReplay.of(new Recording(MACHINE, arrivals), behaviour, schedulers);
  }

  private static Seconds waits(Replayed replayed, Kind kind) {
    return replayed.kind(kind.name()).placedAfter();
  }
}
