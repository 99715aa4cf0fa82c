package dev.ordinal.scheduler.chain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Places one task after the other, each seeing those before it. The order is that of the ECS
 * developer guide, "Amazon ECS task placement": what the task needs, constraints, strategies,
 * choice.
 */
public final class Planner {
  /**
   * Schedulers that want the same instance at the same time seldom want the same three. More would
   * only make transactions larger.
   */
  private static final int OTHERS_MAX = 2;

  private final SortedMap<String, Instance> instances = new TreeMap<>();
  private final RandomGenerator chance;

  /** For what was placed last: most often the next task is of the same kind. */
  private @Nullable Candidates candidates;

  public Planner(Collection<Instance> instances, RandomGenerator chance) {
    instances.forEach(instance -> this.instances.put(instance.id(), instance));
    this.chance = chance;
  }

  /** A copy. Neither sees what the other places from now on. */
  public Planner copy() {
    return new Planner(instances.values(), chance);
  }

  /**
   * Frees room on an instance. Does nothing if the planner does not know the instance.
   *
   * @param cpu units, 1,024 a core
   * @param memory MiB
   */
  public void giveBack(String id, long cpu, long memory) {
    Instance instance = instances.get(id);
    if (instance != null) {
      know(instance.withRoom(cpu, memory));
    }
  }

  private void know(Instance instance) {
    instances.put(instance.id(), instance);
    if (candidates != null) {
      candidates.look(instance);
    }
  }

  /** Which instances a task can go to, and what is in the way on all others. */
  private record Candidates(
      Need need,
      Rules rules,
      SortedMap<String, Instance> fitting,
      SortedMap<String, Obstacle> obstacles) {
    Candidates(Need need, Rules rules) {
      this(need, rules, new TreeMap<>(), new TreeMap<>());
    }

    void look(Instance instance) {
      Obstacle obstacle = obstacle(instance, need, rules);
      if (obstacle == null) {
        fitting.put(instance.id(), instance);
        obstacles.remove(instance.id());
      } else {
        fitting.remove(instance.id());
        obstacles.put(instance.id(), obstacle);
      }
    }
  }

  /** Finds the best instance for a task and reserves its place there. */
  public Decision place(Need need, Rules rules) {
    return place(need, rules, choice(rules));
  }

  /** The choice that the strategies of {@code rules} make. */
  public Choice choice(Rules rules) {
    return fitting -> {
      List<Instance> left = fitting;
      for (Strategy strategy : rules.strategies()) {
        left = best(left, strategy, rules.group());
      }
      return Optional.of(any(left));
    };
  }

  /** The same, but {@code choice} chooses, not the strategies of {@code rules}. */
  public Decision place(Need need, Rules rules, Choice choice) {
    Candidates known = candidates(need, rules);
    List<Instance> fitting = List.copyOf(known.fitting().values());
    Optional<Instance> chosen = fitting.isEmpty() ? Optional.empty() : choice.among(fitting);
    if (chosen.isEmpty()) {
      return new Decision.Nowhere(new TreeMap<>(known.obstacles()));
    } else if (!chosen.get().equals(known.fitting().get(chosen.get().id()))) {
      throw new IllegalArgumentException("the task does not fit on " + chosen.get().id());
    }
    return placed(chosen.get(), need, rules);
  }

  /**
   * Two instances that a task could have instead of the one just {@code chosen}, or fewer, the best
   * first. Reserves no place.
   */
  public List<Instance> others(Need need, Rules rules, Choice choice, Instance chosen) {
    List<Instance> left = new ArrayList<>(candidates(need, rules).fitting().values());
    left.removeIf(each -> each.id().equals(chosen.id()));
    List<Instance> others = new ArrayList<>();
    while (others.size() < OTHERS_MAX && !left.isEmpty()) {
      Optional<Instance> next = choice.among(List.copyOf(left));
      if (next.isEmpty() || !left.remove(next.get())) {
        break;
      }
      others.add(next.get());
    }
    return others;
  }

  private Candidates candidates(Need need, Rules rules) {
    Candidates last = candidates;
    if (last != null && last.need().equals(need) && last.rules().equals(rules)) {
      return last;
    }
    Candidates fresh = new Candidates(need, rules);
    instances.values().forEach(fresh::look);
    candidates = fresh;
    return fresh;
  }

  /** The same on one chosen instance, which the planner must know. */
  public Decision placeOn(String id, Need need, Rules rules) {
    Instance instance = instances.get(id);
    if (instance == null) {
      throw new IllegalArgumentException("there is no instance " + id);
    }
    Obstacle obstacle = obstacle(instance, need, rules);
    if (obstacle == null) {
      return placed(instance, need, rules);
    }
    SortedMap<String, Obstacle> obstacles = new TreeMap<>();
    obstacles.put(id, obstacle);
    return new Decision.Nowhere(obstacles);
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
    } else if (need.ports().stream().anyMatch(port -> free.takenPorts().contains(port))) {
      return Obstacle.PORTS;
    } else if (!rules.queries().stream().allMatch(query -> query.matches(instance))) {
      return Obstacle.MEMBER_OF;
    } else if (rules.distinctInstance() && instance.tasksOf(rules.group()) > 0) {
      return Obstacle.DISTINCT_INSTANCE;
    } else if (free.gpus() < need.gpus()) {
      return Obstacle.GPU;
    }
    return null;
  }

  private List<Instance> best(List<Instance> fitting, Strategy strategy, String group) {
    return switch (strategy) {
      case Strategy.SpreadOverInstances() -> least(fitting, instance -> instance.tasksOf(group));
      case Strategy.SpreadOverAttribute(String name) -> emptiestPart(fitting, name, group);
      case Strategy.Binpack(Strategy.Amount amount) ->
          least(fitting, instance -> left(instance, amount));
      case Strategy.AnyOfThem() -> List.of(any(fitting));
    };
  }

  /** Tasks on instances that are full count too. */
  private List<Instance> emptiestPart(List<Instance> fitting, String name, String group) {
    Function<Instance, @Nullable String> part = instance -> instance.attribute(name);
    List<Instance> parted = fitting.stream().filter(each -> part.apply(each) != null).toList();
    if (parted.isEmpty()) {
      return fitting;
    }
    Map<String, Long> tasks = new TreeMap<>();
    for (Instance instance : instances.values()) {
      String value = part.apply(instance);
      if (value != null) {
        tasks.merge(value, (long) instance.tasksOf(group), Long::sum);
      }
    }
    return least(parted, instance -> tasks.getOrDefault(String.valueOf(part.apply(instance)), 0L));
  }

  static List<Instance> least(List<Instance> instances, ToLongFunction<Instance> measure) {
    long least = instances.stream().mapToLong(measure).min().orElseThrow();
    return instances.stream().filter(each -> measure.applyAsLong(each) == least).toList();
  }

  private static long left(Instance instance, Strategy.Amount amount) {
    return switch (amount) {
      case CPU -> instance.free().cpu();
      case MEMORY -> instance.free().memory();
    };
  }

  private Instance any(List<Instance> instances) {
    return instances.get(chance.nextInt(instances.size()));
  }
}
