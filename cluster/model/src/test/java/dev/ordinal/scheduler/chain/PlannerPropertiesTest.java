package dev.ordinal.scheduler.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.scheduler.chain.Strategy.Amount;
import dev.ordinal.scheduler.query.InstanceQuery;
import dev.ordinal.scheduler.query.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The indexed planner makes the choices of a plain one, in clusters that keep changing. */
class PlannerPropertiesTest {
  private static final int SEEDS = Integer.getInteger("ordinal.seeds", 60);
  private static final Port HTTP = new Port(Port.Protocol.TCP, 80);
  private static final Need SMALL = new Need(1, 1, List.of(), List.of());
  private static final List<String> GROUPS = List.of("", "web", "jobs", "rare");
  private static final List<Strategy> STRATEGIES =
      List.of(
          new Strategy.SpreadOverAttribute("zone"),
          new Strategy.SpreadOverAttribute("rack"),
          new Strategy.SpreadOverInstances(),
          new Strategy.Binpack(Amount.CPU),
          new Strategy.Binpack(Amount.MEMORY),
          new Strategy.SpareGpus(),
          new Strategy.LeastFragmented(),
          new Strategy.FirstFit(),
          new Strategy.BestFit(new Strategy.Scale(8, 8, 2_000)),
          new Strategy.FullestOf(3, new Strategy.Scale(8, 8, 2_000)),
          new Strategy.AnyOfThem());
  private static final List<String> QUERIES =
      List.of(
          "attribute:zone != a",
          "attribute:rack exists",
          "not(task:group == jobs)",
          "attribute:zone == b or runningTasksCount < 2",
          "attribute:zone == c or agentVersion > 1");

  private final Map<Ranking.Criteria, Ranking> rankings = new HashMap<>();
  private Packer packer = new Packer();
  private final RankingCache cache =
      new RankingCache() {
        @Override
        public Packer borrowPacker() {
          return packer;
        }

        @Override
        public @Nullable Ranking get(Ranking.Criteria criteria) {
          return rankings.get(criteria);
        }

        @Override
        public void put(Ranking.Criteria criteria, Ranking ranking) {
          rankings.put(criteria, ranking);
        }
      };

  @Test
  void everyChoiceIsOneThatThePlainPlannerAllows() {
    Long only = Long.getLong("ordinal.seed");
    for (long seed : only == null ? LongStream.range(0, SEEDS).toArray() : new long[] {only}) {
      try {
        rankings.clear();
        packer = new Packer();
        new Run(new Random(seed)).run();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError(
            "mvn test -pl cluster/model -am -Dtest=PlannerPropertiesTest -Dordinal.seed=" + seed,
            failure);
      }
    }
  }

  /** One cluster, and a few kinds of tasks that return, so that rankings are reused. */
  private final class Run {
    private final Random random;
    private final SortedMap<String, Instance> plain = new TreeMap<>();
    private Fleet fleet = Fleet.of(List.of()).caching(cache);

    Run(Random random) {
      this.random = random;
    }

    void run() {
      List<Ranking.Criteria> kinds = Stream.generate(this::kind).limit(3).toList();
      IntStream.range(0, random.nextInt(60)).forEach(_ -> change());
      for (int plan = 0; plan < 25; plan++) {
        IntStream.range(0, random.nextInt(4)).forEach(_ -> change());
        Planner planner = new Planner(fleet, random);
        SortedMap<String, Instance> planned = new TreeMap<>(plain);
        for (int task = random.nextInt(5); task > 0; task--) {
          Ranking.Criteria kind = any(kinds);
          Rules rules = kind.rules();
          Rules ofGroup =
              new Rules(any(GROUPS), rules.queries(), rules.distinctInstance(), rules.strategies());
          place(planner, new PlainPlanner(planned.values(), kind.need(), ofGroup), planned);
        }
        if (random.nextBoolean()) {
          fleet = planner.fleet();
          plain.putAll(planned);
        }
        assertThat(fleet.instances()).isEqualTo(List.copyOf(plain.values()));
      }
    }

    private void place(Planner planner, PlainPlanner model, Map<String, Instance> planned) {
      Choice own = planner.choice(model.rules());
      Choice wrapped = fitting -> own.among(fitting);
      Choice choice = random.nextInt(4) == 0 ? wrapped : own;
      planner
          .copy()
          .tryPlace(
              model.need(),
              model.rules(),
              fitting -> {
                assertThat(fitting).isEqualTo(model.fitting());
                return Optional.of(fitting.getFirst());
              });
      Optional<Instance> chosen = planner.tryPlace(model.need(), model.rules(), choice);
      assertThat(chosen.isEmpty()).isEqualTo(model.fitting().isEmpty());
      chosen.ifPresent(instance -> {
        assertThat(model.best(List.of())).contains(instance);
        planned.put(instance.id(), instance.with(model.need(), model.rules().group()));
      });
    }

    private void change() {
      String id = "i" + random.nextInt(60);
      if (random.nextInt(6) == 0) {
        plain.remove(id);
        fleet = fleet.without(id);
      } else {
        Instance instance = instance(id);
        plain.put(id, instance);
        fleet = fleet.with(instance);
      }
    }

    private Instance instance(String id) {
      SortedMap<String, String> attributes = new TreeMap<>();
      SortedMap<String, Integer> groups = new TreeMap<>();
      if (random.nextInt(8) > 0) {
        attributes.put("zone", any(List.of("a", "b", "c")));
      }
      if (random.nextBoolean()) {
        attributes.put("rack", any(List.of("", "1", "2", "a")));
      }
      if (random.nextBoolean()) {
        attributes.put(Gpu.MODEL, any(List.of("T4", "A10")));
      }
      if (random.nextInt(3) == 0) {
        groups.put(any(GROUPS.subList(0, 3)), 1 + random.nextInt(2));
      }
      return new Instance(
          id,
          random.nextInt(10) > 0,
          new Instance.Agent(
              random.nextInt(10) > 0, any(List.of("1", "2")), "", 0, random.nextBoolean()),
          new Free(random.nextInt(8), random.nextInt(8), new TreeSet<>(), random.nextInt(3)),
          attributes,
          groups);
    }

    private Ranking.Criteria kind() {
      Need need =
          new Need(
              random.nextInt(4),
              random.nextInt(4),
              seldom(HTTP),
              seldom("zone"),
              any(List.of(GpuNeed.NONE, GpuNeed.NONE, GpuNeed.whole(1), GpuNeed.share(400)))
                  .ofModels(seldom("T4")),
              seldom("rack=1"));
      List<Strategy> chain =
          Stream.generate(() -> any(STRATEGIES)).limit(random.nextInt(5)).toList();
      List<InstanceQuery> queries =
          random.nextBoolean() ? List.of() : List.of(InstanceQuery.parse(any(QUERIES)));
      return new Ranking.Criteria(need, new Rules("", queries, random.nextInt(4) == 0, chain));
    }

    private <T> List<T> seldom(T one) {
      return random.nextInt(5) == 0 ? List.of(one) : List.of();
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }
  }

  @Test
  void equallyGoodInstancesAreEquallyLikelyWhateverTheSizeOfTheirZone() {
    Fleet fleet = Fleet.of(IntStream.range(0, 10).mapToObj(i -> idle(i, i < 2 ? 0 : 1)).toList());
    Random random = new Random(1);
    for (List<Strategy> chain : List.of(List.<Strategy>of(), STRATEGIES.subList(0, 4))) {
      Map<String, Integer> chosen = new TreeMap<>();
      for (int trial = 0; trial < 3_000; trial++) {
        Planner planner = new Planner(fleet.caching(cache), random);
        Rules rules = new Rules("web", List.of(), false, chain);
        chosen.merge(PlannerTest.place(planner, SMALL, rules).orElseThrow().id(), 1, Integer::sum);
      }
      assertThat(chosen.values()).hasSize(10).allMatch(times -> times > 240 && times < 360);
    }
  }

  @Test
  void aPlanExaminesOnlyWhatHasChangedEvenForANewGroup() {
    CountingQuery query = new CountingQuery(false);
    Planner first = new Planner(large().caching(cache), new Random(1));
    PlannerTest.place(
        first, SMALL, new Rules("web", List.of(query), true, STRATEGIES.subList(0, 4)));
    query.calls = 0;
    Planner second = new Planner(first.fleet().with(idle(7, 2)).without("i8"), new Random(1));
    for (String group : List.of("web", "web", "new", "new")) {
      Rules rules = new Rules(group, List.of(query), true, STRATEGIES.subList(0, 4));
      assertThat(PlannerTest.place(second, SMALL, rules)).isPresent();
    }
    assertThat(query.calls).isLessThan(20);
  }

  @Test
  void aQueryOnAttributesIsEvaluatedOnceForEachSetOfThem() {
    CountingQuery query = new CountingQuery(true);
    PlannerTest.place(
        new Planner(large(), new Random(1)),
        SMALL,
        new Rules("web", List.of(query), false, STRATEGIES.subList(0, 1)));
    assertThat(query.calls).as("three zones, and the chosen instance").isEqualTo(4);
  }

  @Test
  void parsedQueriesAreEqualByTextAndKnowWhatTheyLookAt() {
    assertThat(InstanceQuery.parse(QUERIES.getFirst()))
        .isEqualTo(InstanceQuery.parse(QUERIES.getFirst()))
        .isNotEqualTo(InstanceQuery.parse(QUERIES.getLast()));
    assertThat(QUERIES.stream().map(InstanceQuery::parse).map(InstanceQuery::looksOnlyAtAttributes))
        .containsExactly(true, true, false, false, false);
  }

  private static final class CountingQuery implements InstanceQuery {
    private final boolean isOnAttributes;
    int calls;

    CountingQuery(boolean isOnAttributes) {
      this.isOnAttributes = isOnAttributes;
    }

    @Override
    public boolean matches(Subject instance) {
      calls++;
      return true;
    }

    @Override
    public boolean looksAtTasks() {
      return false;
    }

    @Override
    public boolean looksOnlyAtAttributes() {
      return isOnAttributes;
    }
  }

  private static Fleet large() {
    return Fleet.of(IntStream.range(0, 2_000).mapToObj(i -> idle(i, i % 3)).toList());
  }

  private static Instance idle(int number, int zone) {
    return new Instance(
        "i" + number,
        true,
        new Instance.Agent(true, "1", "", 0),
        new Free(100, 100, new TreeSet<>()),
        new TreeMap<>(Map.of("zone", "z" + zone)),
        new TreeMap<>());
  }
}
