package dev.ordinal.scheduler.chain;

import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Places one task after the other, each seeing those before it. The order is that of the ECS
 * developer guide, "Amazon ECS task placement": what the task needs, constraints, strategies,
 * choice.
 *
 * <p>Strategies are exact, and use a {@link Ranking}. Without a strategy, the planner draws
 * instances until one fits, and ranks them only if few do.
 */
public final class Planner {
  /**
   * Schedulers that want the same instance at the same time seldom want the same three. More would
   * only make transactions larger.
   */
  private static final int OTHERS_MAX = 2;

  /** If a quarter of the instances fit, one search in 10,000 needs more draws. */
  private static final int DRAWS_MAX = 32;

  private final RandomGenerator chance;
  private Fleet fleet;

  /** For what was placed last: most often the next task is of the same kind. */
  private @Nullable Ranking ranking;

  /** Likewise for the last task that found no place. Any change of the fleet discards it. */
  private @Nullable Failure failure;

  private record Failure(Ranking.Criteria criteria, Decision.Nowhere decision) {}

  public Planner(Collection<Instance> instances, RandomGenerator chance) {
    this(Fleet.of(instances), chance);
  }

  /** Takes constant time. */
  public Planner(Fleet fleet, RandomGenerator chance) {
    this.fleet = fleet;
    this.chance = chance;
  }

  /** A copy. Neither sees what the other places from now on. */
  public Planner copy() {
    Planner copy = new Planner(fleet, chance);
    copy.ranking = ranking;
    return copy;
  }

  /** The instances with everything that was placed so far. */
  public Fleet fleet() {
    return fleet;
  }

  /**
   * Frees room on an instance. Does nothing if the planner does not know the instance.
   *
   * @param cpu units, 1,024 a core
   * @param memory MiB
   */
  public void giveBack(String id, long cpu, long memory) {
    fleet.instance(id).ifPresent(instance -> know(instance.withRoom(cpu, memory)));
  }

  private void know(Instance instance) {
    fleet = fleet.with(instance);
    failure = null;
  }

  /** Finds the best instance for a task and reserves its place there. */
  public Decision place(Need need, Rules rules) {
    return place(need, rules, choice(rules));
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
      return Optional.of(best.get(planner.chance.nextInt(best.size())));
    }
  }

  /** The same, but {@code choice} chooses, not the strategies of {@code rules}. */
  public Decision place(Need need, Rules rules, Choice choice) {
    Optional<Instance> chosen = choose(need, rules, choice, List.of());
    if (chosen.isEmpty()) {
      return nowhere(need, rules);
    } else if (!isCandidate(chosen.get(), need, rules)) {
      throw new IllegalArgumentException("the task does not fit on " + chosen.get().id());
    }
    return placed(chosen.get(), need, rules);
  }

  /**
   * Like {@link #place(Need, Rules)}, but chooses among the {@code preferred} instances if the task
   * fits on one. It examines all instances only if few are preferred.
   */
  public Decision placePreferring(Need need, Rules rules, Predicate<Instance> preferred) {
    Ranking ranked = ranking(Ranking.Criteria.of(need, rules));
    return ranked
        .best(preferred, chance)
        .or(() -> ranked.best(chance))
        .map(chosen -> placed(chosen, need, rules))
        .orElseGet(() -> nowhere(need, rules));
  }

  private boolean isCandidate(Instance instance, Need need, Rules rules) {
    return fleet.instance(instance.id()).filter(instance::equals).isPresent()
        && obstacle(instance, need, rules) == null;
  }

  /**
   * Two instances that a task could have instead of the one just {@code chosen}, or fewer, the best
   * first. Reserves no place.
   */
  public List<Instance> others(Need need, Rules rules, Choice choice, Instance chosen) {
    List<Instance> taken = new ArrayList<>(fleet.instance(chosen.id()).stream().toList());
    List<Instance> others = new ArrayList<>();
    while (others.size() < OTHERS_MAX) {
      Optional<Instance> next = choose(need, rules, choice, taken);
      if (next.isEmpty() || taken.contains(next.get()) || !isCandidate(next.get(), need, rules)) {
        break;
      }
      others.add(next.get());
      taken.add(next.get());
    }
    return others;
  }

  private Optional<Instance> choose(Need need, Rules rules, Choice choice, List<Instance> taken) {
    if (!choice.equals(choice(rules))) {
      Ranking.Criteria criteria = Ranking.Criteria.of(need, rules).withoutStrategies();
      List<Instance> fitting = ranking(criteria).without(taken).fitting();
      return fitting.isEmpty()
          ? Optional.empty()
          : choice.among(Collections.unmodifiableList(fitting));
    }
    Optional<Instance> drawn =
        Scoring.deciding(rules).isEmpty() ? draw(need, rules, taken) : Optional.empty();
    return drawn.or(() -> ranking(Ranking.Criteria.of(need, rules)).without(taken).best(chance));
  }

  /** Every instance that fits is drawn with equal chance. Empty: none was found. */
  private Optional<Instance> draw(Need need, Rules rules, List<Instance> taken) {
    List<Instance> all = fleet.instances();
    for (int draws = Math.min(DRAWS_MAX, all.size()); draws > 0; draws--) {
      Instance instance = all.get(chance.nextInt(all.size()));
      if (obstacle(instance, need, rules) == null
          && taken.stream().noneMatch(each -> each.id().equals(instance.id()))) {
        return Optional.of(instance);
      }
    }
    return Optional.empty();
  }

  private Ranking ranking(Ranking.Criteria criteria) {
    Ranking last = ranking;
    Ranking now =
        last != null && last.criteria().equals(criteria) ? last.on(fleet) : fleet.ranking(criteria);
    ranking = now;
    return now;
  }

  /** The answer has an entry for every instance, so it is kept for the next task. */
  private Decision nowhere(Need need, Rules rules) {
    Ranking.Criteria criteria = Ranking.Criteria.of(need, rules);
    Failure last = failure;
    if (last != null && last.criteria().equals(criteria)) {
      return last.decision();
    }
    Decision.Nowhere decision = nowhere(fleet.instances(), need, rules);
    failure = new Failure(criteria, decision);
    return decision;
  }

  private static Decision.Nowhere nowhere(List<Instance> instances, Need need, Rules rules) {
    SortedMap<String, Obstacle> obstacles = new TreeMap<>();
    for (Instance instance : instances) {
      Obstacle obstacle = obstacle(instance, need, rules);
      if (obstacle != null) {
        obstacles.put(instance.id(), obstacle);
      }
    }
    return new Decision.Nowhere(obstacles);
  }

  /** The same on one chosen instance, which the planner must know. */
  public Decision placeOn(String id, Need need, Rules rules) {
    Instance instance =
        fleet
            .instance(id)
            .orElseThrow(() -> new IllegalArgumentException("there is no instance " + id));
    return obstacle(instance, need, rules) == null
        ? placed(instance, need, rules)
        : nowhere(List.of(instance), need, rules);
  }

  private Decision placed(Instance instance, Need need, Rules rules) {
    know(instance.with(need, rules.group()));
    return new Decision.Placed(instance);
  }

  /** Why a task cannot go to {@code instance}; null if it can. */
  public static @Nullable Obstacle obstacle(Instance instance, Need need, Rules rules) {
    Free free = instance.free();
    if (!instance.takesTasks()) {
      return Obstacle.INACTIVE;
    } else if (!instance.isAgentConnected()) {
      return Obstacle.AGENT;
    } else if (!instance.lacks(need).isEmpty()) {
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
    } else if (free.gpus() < need.gpus()) {
      return Obstacle.GPU;
    }
    return null;
  }

  private static boolean matchesAll(Instance instance, List<InstanceQuery> queries) {
    return queries.isEmpty() || queries.stream().allMatch(query -> query.matches(instance));
  }
}
