package dev.ordinal.scheduler.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.scheduler.chain.Strategy.Amount;
import dev.ordinal.scheduler.chain.Strategy.Binpack;
import dev.ordinal.scheduler.chain.Strategy.SpreadOverAttribute;
import dev.ordinal.scheduler.chain.Strategy.SpreadOverInstances;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PlannerTest {
  private static final String ZONE = "ecs.availability-zone";
  private static final Port HTTP = new Port(Port.Protocol.TCP, 80);
  private static final Need SMALL = new Need(100, 100, List.of(), List.of());

  @Test
  void nineTasksSpreadOverThreeZonesAreThreeInEach() {
    List<Instance> instances =
        IntStream.range(0, 7).mapToObj(i -> instance("i" + i, 1_000, "abc".charAt(i % 3))).toList();
    List<Instance> placed = place(instances, 9, rules(new SpreadOverAttribute(ZONE)));
    assertThat(placed.stream().map(instance -> instance.attribute(ZONE)).sorted())
        .containsExactly("a", "a", "a", "b", "b", "b", "c", "c", "c");
  }

  @Test
  void aDrawAvoidsTheInstancesOfRivalsButFillsThemInTheEnd() {
    Fleet fleet =
        Fleet.of(
            IntStream.range(0, 100)
                .mapToObj(i -> instance("i" + i, 100, "ab".charAt(i % 2)))
                .toList());
    Predicate<Instance> contested = each -> "a".equals(each.attribute(ZONE));
    Strategy sampling = new Strategy.FullestOf(8, new Strategy.Scale(100, 100, 1_000));
    for (Rules rules : List.of(rules(), rules(sampling), rules(new Strategy.LeastFragmented()))) {
      Planner planner = new Planner(fleet, new Random(1), contested);
      List<Instance> placed =
          IntStream.range(0, 100)
              .mapToObj(_ -> planner.tryPlace(SMALL, rules, planner.choice(rules)).orElseThrow())
              .toList();

      assertThat(placed.subList(0, 20)).noneMatch(contested);
    }
  }

  @Test
  void anOwnChoiceSeesWhatFitsAndMayRatherWait() {
    List<Instance> instances = List.of(instance("full", 50, 'a'), instance("room", 150, 'a'));
    Planner planner = new Planner(instances, new Random(1));
    assertThat(planner.tryPlace(SMALL, rules(), _ -> Optional.empty())).isEmpty();
    assertThat(planner.tryPlace(SMALL, rules(), fitting -> Optional.of(fitting.getLast())))
        .contains(instances.getLast());
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new Planner(instances, new Random(1))
                .tryPlace(SMALL, rules(), _ -> Optional.of(instances.getFirst())))
        .withMessage("the task does not fit on full");
  }

  @Test
  void theSecondStrategyDecidesWhatTheFirstLeavesOpen() {
    List<Instance> instances =
        List.of(instance("a1", 500, 'a'), instance("a2", 300, 'a'), instance("b1", 900, 'b'));
    List<Instance> placed =
        place(instances, 2, rules(new SpreadOverAttribute(ZONE), new Binpack(Amount.CPU)));
    assertThat(placed).extracting(Instance::id).containsExactlyInAnyOrder("a2", "b1");
  }

  @Test
  void packingFillsOneInstanceBeforeTheNext() {
    List<Instance> instances = List.of(instance("big", 900, 'a'), instance("little", 200, 'a'));
    assertThat(place(instances, 3, rules(new Binpack(Amount.CPU))))
        .extracting(Instance::id)
        .containsExactly("little", "little", "big");
  }

  @Test
  void spreadingOverInstancesUsesEachOnceBeforeAnyTwice() {
    List<Instance> instances = List.of(instance("1", 900, 'a'), instance("2", 900, 'a'));
    assertThat(place(instances, 4, rules(new SpreadOverInstances())).subList(0, 2))
        .extracting(Instance::id)
        .containsExactlyInAnyOrder("1", "2");
  }

  @Test
  void distinctInstancesRunOutWhenEachHasOne() {
    List<Instance> instances = List.of(instance("1", 900, 'a'), instance("2", 900, 'a'));
    Rules distinct = new Rules("group", List.of(), true, List.of());
    Planner planner = new Planner(instances, new Random(1));
    assertThat(place(planner, SMALL, distinct)).isPresent();
    assertThat(place(planner, SMALL, distinct)).isPresent();
    assertThat(place(planner, SMALL, distinct)).isEmpty();
    assertThat(planner.fleet().instances())
        .allMatch(each -> Planner.obstacle(each, SMALL, distinct) == Obstacle.DISTINCT_INSTANCE);
  }

  @Test
  void aPortIsTakenByTheFirstWhoAsksForIt() {
    Planner planner = new Planner(List.of(instance("1", 900, 'a')), new Random(1));
    Need web = new Need(1, 1, List.of(HTTP), List.of());
    assertThat(place(planner, web, rules())).isPresent();
    assertThat(place(planner, web, rules())).isEmpty();
    assertThat(planner.placeOn("1", web, rules())).isFalse();
    assertThat(Planner.obstacle(planner.fleet().instances().getFirst(), web, rules()))
        .isEqualTo(Obstacle.PORTS);
  }

  @ParameterizedTest
  @EnumSource(Obstacle.class)
  void eachObstacleIsTold(Obstacle obstacle) {
    Instance good = instance("1", 900, 'a');
    boolean inactive = obstacle == Obstacle.INACTIVE;
    boolean gone = obstacle == Obstacle.AGENT;
    SortedMap<String, Integer> groups = new TreeMap<>();
    if (obstacle == Obstacle.DISTINCT_INSTANCE) {
      groups.put("group", 1);
    }
    Instance instance =
        new Instance(
            "1",
            !inactive,
            new Instance.Agent(!gone, "1", "", 0),
            new Free(
                obstacle == Obstacle.CPU ? 99 : 100,
                obstacle == Obstacle.MEMORY ? 99 : 100,
                new TreeSet<>(obstacle == Obstacle.PORTS ? List.of(HTTP) : List.of())),
            good.attributes(),
            groups);
    Need need =
        new Need(
            100,
            100,
            List.of(HTTP),
            obstacle == Obstacle.ATTRIBUTE ? List.of("gpu") : List.of(ZONE),
            obstacle == Obstacle.GPU ? 1 : 0,
            List.of());
    String zone = obstacle == Obstacle.MEMBER_OF ? "b" : "a";
    InstanceQuery query = InstanceQuery.parse("attribute:" + ZONE + " == " + zone);
    assertThat(
            Planner.obstacle(instance, need, new Rules("group", List.of(query), true, List.of())))
        .isEqualTo(obstacle);
  }

  private static Rules rules(Strategy... strategies) {
    return new Rules("group", List.of(), false, List.of(strategies));
  }

  private static List<Instance> place(List<Instance> instances, int tasks, Rules rules) {
    Planner planner = new Planner(instances, new Random(1));
    List<Instance> placed = new ArrayList<>();
    for (int i = 0; i < tasks; i++) {
      placed.add(place(planner, SMALL, rules).orElseThrow());
    }
    return placed;
  }

  static Optional<Instance> place(Planner planner, Need need, Rules rules) {
    return planner.tryPlace(need, rules, planner.choice(rules));
  }

  private static Instance instance(String id, long cpu, char zone) {
    SortedMap<String, String> attributes = new TreeMap<>();
    attributes.put(ZONE, String.valueOf(zone));
    return new Instance(
        id,
        true,
        new Instance.Agent(true, "1.14.1", "", 0),
        new Free(cpu, 10_000, new TreeSet<>()),
        attributes,
        new TreeMap<>());
  }
}
