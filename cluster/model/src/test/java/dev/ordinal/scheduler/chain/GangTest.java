package dev.ordinal.scheduler.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GangTest {
  private static final Rules IN_RACK = new Rules("gang", List.of(), false, List.of(), "rack");
  private static final Need SMALL = new Need(1, 1, List.of(), List.of());
  private static final Fleet RACKS =
      Fleet.of(
          List.of(
              instance("a1", 2, 0),
              instance("a2", 2, 0),
              instance("b1", 2, 0),
              instance("b2", 2, 0)));
  private static final Gang PAIR = new Gang(SMALL, IN_RACK.with(new Topology(true, "rack")), 2);

  /** The first letter of the ID is the rack. */
  private static Instance instance(String id, int size, int gpus) {
    return new Instance(
        id,
        true,
        new Instance.Agent(true, "1", "", 0),
        new Free(size, size, new TreeSet<>(), gpus),
        new TreeMap<>(Map.of("rack", id.substring(0, 1))),
        new TreeMap<>());
  }

  private static GangPlanner planner(Map<String, Integer> failures) {
    return new GangPlanner(RACKS, failures, new Random(1));
  }

  @Test
  void anInstanceOffersAsManyTasksAsFitOneAfterTheOther() {
    Random random = new Random(1);
    List<GpuNeed> gpus =
        List.of(GpuNeed.NONE, GpuNeed.whole(1), GpuNeed.whole(3), GpuNeed.share(300));
    for (int trial = 0; trial < 1_000; trial++) {
      Need need =
          new Need(
              random.nextInt(3),
              random.nextInt(3),
              List.of(),
              List.of(),
              gpus.get(random.nextInt(4)),
              List.of());
      List<Instance> one = List.of(instance("a", random.nextInt(12), random.nextInt(9)));
      int count = 1 + random.nextInt(10);
      Planner plain = new Planner(one, random);
      long placed =
          Stream.generate(() -> PlannerTest.place(plain, need, IN_RACK))
              .limit(count)
              .filter(Optional::isPresent)
              .count();
      assertThat(new Gang(need, IN_RACK, count).placeable(one))
          .as("%s on %s", need, one)
          .isEqualTo(placed);
    }
  }

  @Test
  void aGangAvoidsARackWhereItFailsUnlessNoOtherIsLeft() {
    Choice first = Choice.by(new Strategy.FirstFit());
    assertThat(planner(Map.of("a2", 2)).place(PAIR, first)).containsExactly("b1", "b2");
    assertThat(planner(Map.of("a2", 2, "b1", 2)).place(PAIR, first)).containsExactly("a1", "a2");
  }

  @Test
  void aChoiceThatDeclinesALaterTaskGetsAnotherRack() {
    Choice picky = fitting -> fitting.stream().filter(each -> !each.id().equals("a2")).findFirst();
    assertThat(planner(Map.of()).place(PAIR, picky)).containsExactly("b1", "b2");
  }

  @Test
  void reservedSlotsAreCompletedInTheirRack() {
    assertThat(planner(Map.of()).complete(PAIR, List.of("b2"))).containsExactly("b2", "b1");
    assertThat(planner(Map.of()).complete(PAIR, List.of("a1", "b2"))).isEmpty();
  }

  @Test
  void aChoiceCannotTakeMoreThanItIsOffered() {
    Choice greedy =
        Choice.forGang((offers, count) -> Collections.nCopies(count, offers.getFirst().instance()));
    assertThatThrownBy(() -> planner(Map.of()).place(PAIR, greedy))
        .hasMessageContaining("2 instances within the offers");
  }
}
