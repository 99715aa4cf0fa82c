package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Places one task after the other, each seeing those before it. The order is that of the ECS
 * developer guide, "Amazon ECS task placement": what the task needs, constraints, strategies,
 * choice.
 *
 * <p>The strategies of ECS are exact, and use a {@link Ranking}. Without a strategy, the planner
 * draws instances until one fits, and ranks them only if few do.
 */
@Internal
public final class Planner {
  /** The sample from which an alternative to the best fit is chosen. */
  private static final int ALTERNATIVE_SAMPLES = 8;

  /** One failure on an instance can be chance, and three can trip a circuit breaker. */
  static final int FAILURES_MIN = 2;

  private static final Need NOTHING = new Need(0, 0, List.of(), List.of());

  private static final List<Strategy> SPARING = List.of(new Strategy.SpareGpus());

  private final RandomGenerator chance;
  private final Predicate<Instance> contested;
  private Fleet fleet;

  /** For what was placed last: most often the next task is of the same kind. */
  private @Nullable Ranking ranking;

  /** Only if the fleet's cache lends none. */
  private @Nullable Packer packer;

  public Planner(Collection<Instance> instances, RandomGenerator chance) {
    this(Fleet.of(instances), chance);
  }

  /** Takes constant time. */
  public Planner(Fleet fleet, RandomGenerator chance) {
    this(fleet, chance, _ -> false);
  }

  /**
   * Where a strategy leaves the choice to chance, this planner avoids {@code contested} instances.
   */
  public Planner(Fleet fleet, RandomGenerator chance, Predicate<Instance> contested) {
    this.contested = contested;
    this.fleet = fleet;
    this.chance = chance;
  }

  /** A copy. Neither sees what the other places from now on. */
  public Planner copy() {
    Planner copy = new Planner(fleet, chance, contested);
    copy.ranking = ranking;
    copy.packer = packer;
    return copy;
  }

  /** The instances with everything that was placed so far. */
  public Fleet fleet() {
    return fleet;
  }

  private void know(Instance instance) {
    fleet = fleet.with(instance);
  }

  /**
   * Counts a task of the group on an instance where its capacity is taken already, by a
   * reservation.
   */
  public void countTask(String id, String group) {
    fleet.instance(id).ifPresent(instance -> know(instance.with(NOTHING, group)));
  }

  /** The choice that the strategies of {@code rules} make. */
  public Choice choice(Rules rules) {
    return new ByStrategies(this, rules);
  }

  /** The planner recognises this choice, and then uses its ranking instead of a list. */
  private record ByStrategies(Planner planner, Rules rules) implements Choice {
    @Override
    public Optional<Instance> among(List<Instance> fitting) {
      List<Instance> best =
          Scoring.deciding(rules).isEmpty()
              ? fitting
              : Scoring.lowest(fitting, Scoring.of(planner.fleet, rules)::score);
      if (Scoring.last(rules) instanceof Strategy.Packing packing) {
        Fleet tied = Fleet.of(best);
        return new Planner(tied, planner.chance)
            .pack(
                packing,
                new Candidates(tied, NOTHING, _ -> true, planner.contested, planner.chance),
                0);
      }
      return Optional.of(best.get(planner.chance.nextInt(best.size())));
    }
  }

  /**
   * Reserves a task's place on the instance that {@code choice} chooses among those that fit.
   *
   * @return the instance as it was before
   */
  public Optional<Instance> tryPlace(Need need, Rules rules, Choice choice) {
    Optional<Instance> chosen = choose(need, rules, choice, List.of());
    if (chosen.isPresent() && !isCandidate(chosen.get(), need, rules)) {
      throw new IllegalArgumentException("the task does not fit on " + chosen.get().id());
    }
    chosen.ifPresent(instance -> know(instance.with(need, rules.group())));
    return chosen;
  }

  private boolean isCandidate(Instance instance, Need need, Rules rules) {
    return fleet.instance(instance.id()).filter(instance::equals).isPresent()
        && obstacle(instance, need, rules) == null;
  }

  /**
   * Chooses an instance and reserves nothing.
   *
   * @param taken the instances that the task has already, if this is to be an alternative
   */
  public Optional<Instance> choose(Need need, Rules rules, Choice choice, List<Instance> taken) {
    return chooseAmong(need, rules, choice, taken, null);
  }

  /**
   * The same, but passes over an instance if the task fits on one with far fewer failures. A task
   * that fails everywhere says nothing about instances.
   *
   * @param failures how often such tasks have failed lately, by the ID of the instance
   */
  public Optional<Instance> choose(
      Need need, Rules rules, Choice choice, List<Instance> taken, Map<String, Integer> failures) {
    Optional<Instance> chosen = choose(need, rules, choice, taken);
    while (chosen.isPresent() && failures.getOrDefault(chosen.get().id(), 0) >= FAILURES_MIN) {
      int most = (failures.getOrDefault(chosen.get().id(), 0) - FAILURES_MIN) / 2;
      Predicate<Instance> isBetter = each -> failures.getOrDefault(each.id(), 0) <= most;
      Optional<Instance> better =
          chooseAmong(need, rules, choice, taken, isBetter).filter(isBetter);
      if (better.isEmpty() && taken.stream().noneMatch(isBetter)) {
        break;
      }
      chosen = better;
    }
    return chosen;
  }

  /** Chooses among the {@code wanted} instances; null: among all, without a look at each. */
  private Optional<Instance> chooseAmong(
      Need need,
      Rules rules,
      Choice choice,
      List<Instance> taken,
      @Nullable Predicate<Instance> wanted) {
    Predicate<Instance> open = wanted == null ? noneOf(taken) : noneOf(taken).and(wanted);
    if (choice instanceof StrategyChoice(List<Strategy> strategies)) {
      return best(need, rules.with(strategies), open, taken.size());
    } else if (choice.equals(choice(rules))) {
      return best(need, rules, open, taken.size());
    }
    Ranking.Criteria criteria = Ranking.Criteria.of(need, rules).withoutStrategies();
    List<Instance> all = ranking(criteria).without(taken).fitting();
    List<Instance> fitting = wanted == null ? all : all.stream().filter(wanted).toList();
    if (choice instanceof StayingChoice staying && !fitting.isEmpty()) {
      Planner tied = new Planner(fleet.narrowedTo(staying.best(fleet, fitting)), chance, contested);
      return tied.best(need, rules.with(List.of(Scoring.last(rules))), _ -> true, taken.size());
    }
    return fitting.isEmpty()
        ? Optional.empty()
        : choice.among(Collections.unmodifiableList(fitting));
  }

  private static Predicate<Instance> noneOf(List<Instance> taken) {
    if (taken.isEmpty()) {
      return _ -> true;
    }
    List<String> ids = taken.stream().map(Instance::id).toList();
    return instance -> !ids.contains(instance.id());
  }

  /**
   * Applies the strategies to the {@code wanted} instances.
   *
   * @param rank 0 for a task's first choice, then 1 and so on for its alternatives
   */
  private Optional<Instance> best(Need need, Rules rules, Predicate<Instance> wanted, int rank) {
    Predicate<Instance> allowed = each -> obstacle(each, need, rules) == null && wanted.test(each);
    Strategy last = Scoring.last(rules);
    List<Strategy> deciding = Scoring.deciding(rules);
    if (deciding.isEmpty()) {
      Candidates all = new Candidates(fleet, need, allowed, contested, chance);
      if (last instanceof Strategy.Packing packing) {
        return pack(packing, all, rank);
      }
      Optional<Instance> drawn = all.draw();
      if (drawn.isPresent()) {
        return drawn;
      }
    } else if (deciding.equals(SPARING) && last instanceof Strategy.AnyOfThem) {
      boolean areAlike = need.gpus() > 0 || fleet.hasFreeGpusEverywhere();
      Predicate<Instance> isBest = each -> areAlike || each.free().gpuMilli() == 0;
      Optional<Instance> drawn =
          new Candidates(fleet, need, isBest.and(allowed), contested, chance).draw();
      if (drawn.isPresent()) {
        return drawn;
      }
    }
    if (fleet.indexed().first(Dimensions.of(need), _ -> true) == null) {
      return Optional.empty(); // A full cluster needs no ranking.
    }
    Ranking ranked = ranking(Ranking.Criteria.of(need.withoutAmounts(), rules));
    Optional<Instance> best = ranked.best(Dimensions.of(need), wanted, chance);
    if (best.isPresent() && last instanceof Strategy.Packing packing) {
      Predicate<Instance> tied = allowed.and(ranked.tiedWith(best.get()));
      return pack(packing, new Candidates(fleet, need, tied, contested, chance), rank);
    }
    return best;
  }

  /**
   * Rivals that agree on the first or best fit would agree on the next ones too. So an alternative
   * is a full instance of a sample, and then any instance.
   */
  private Optional<Instance> pack(Strategy.Packing strategy, Candidates among, int rank) {
    return switch (strategy) {
      case Strategy.LeastFragmented() -> leastFragmented(among);
      case Strategy.FirstFit() when rank == 0 -> among.first();
      case Strategy.BestFit(Strategy.Scale scale) when rank == 0 -> among.fullest(scale);
      case Strategy.BestFit(Strategy.Scale scale) when rank == 1 ->
          among.fullestOf(ALTERNATIVE_SAMPLES, scale);
      case Strategy.FullestOf(int samples, Strategy.Scale scale) when rank <= 1 ->
          among.fullestOf(samples, scale);
      case Strategy.FirstFit _, Strategy.BestFit _, Strategy.FullestOf _ -> among.any();
    };
  }

  /** A packer that fails is not returned, because it may be inconsistent. */
  private Optional<Instance> leastFragmented(Candidates among) {
    Packer borrowed = fleet.cache().borrowPacker();
    if (borrowed == null) {
      packer = Objects.requireNonNullElseGet(packer, Packer::new);
      return packer.choose(among);
    }
    Optional<Instance> chosen = borrowed.choose(among);
    fleet.cache().returnPacker(borrowed);
    return chosen;
  }

  private Ranking ranking(Ranking.Criteria criteria) {
    Ranking last = ranking;
    Ranking now =
        last != null && last.criteria().equals(criteria) ? last.on(fleet) : fleet.ranking(criteria);
    ranking = now;
    return now;
  }

  /** Reserves a task's place on a known instance. Returns false if the task does not fit there. */
  public boolean placeOn(String id, Need need, Rules rules) {
    Instance instance =
        fleet
            .instance(id)
            .orElseThrow(() -> new IllegalArgumentException("there is no instance " + id));
    boolean fits = obstacle(instance, need, rules) == null;
    if (fits) {
      know(instance.with(need, rules.group()));
    }
    return fits;
  }

  /** Why a task cannot go to {@code instance}; null if it can. */
  public static @Nullable Obstacle obstacle(Instance instance, Need need, Rules rules) {
    Free free = instance.free();
    if (!instance.takesTasks() || instance.agent().intake() == Instance.Intake.NONE) {
      return Obstacle.INACTIVE;
    } else if (!instance.isAgentConnected()) {
      return Obstacle.AGENT;
    } else if (!instance.hasAttributesFor(need)) {
      return Obstacle.ATTRIBUTE;
    } else if (free.cpu() < need.cpu()) {
      return Obstacle.CPU;
    } else if (free.memory() < need.memory()) {
      return Obstacle.MEMORY;
    } else if (!Collections.disjoint(free.takenPorts(), need.ports())) {
      return Obstacle.PORTS;
    } else if (!matchesAll(instance, rules.queries())) {
      return Obstacle.MEMBER_OF;
    } else if (rules.distinctInstance() && instance.tasksOf(rules.group()) > 0) {
      return Obstacle.DISTINCT_INSTANCE;
    } else if (need.gpus() > 0 && free.largestGpuMilli() < need.gpu().totalMilli()) {
      return Obstacle.GPU;
    }
    return null;
  }

  private static boolean matchesAll(Instance instance, List<InstanceQuery> queries) {
    return queries.isEmpty() || queries.stream().allMatch(query -> query.matches(instance));
  }
}
