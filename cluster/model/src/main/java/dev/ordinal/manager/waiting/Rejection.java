package dev.ordinal.manager.waiting;

import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The instances that have the same obstacle for a task. Amounts are CPU units, MiB, or thousandths
 * of a GPU, and 0 for other obstacles.
 *
 * @param instances their number
 * @param freeMax the most that one of them can give to such a task
 * @param names the first few of the missing attributes, taken ports, failed constraints, or
 *     instances in quarantine
 */
public record Rejection(
    Obstacle obstacle, int instances, long needed, long freeMax, List<String> names) {
  private static final int NAMES_MAX = 10;

  public Rejection {
    names = List.copyOf(names);
  }

  /** Why one instance rejects a task; empty if the task fits. */
  public static Optional<Rejection> of(Instance instance, Need need, Rules rules) {
    return Optional.ofNullable(Planner.obstacle(instance, need, rules))
        .map(first -> of(decisive(first, instance, rules), List.of(instance), need, rules));
  }

  /** Summarizes instances that are known to have this obstacle. */
  public static Rejection of(Obstacle obstacle, List<Instance> those, Need need, Rules rules) {
    return switch (obstacle) {
      case CPU -> shortage(obstacle, those, need.cpu(), Free::cpu);
      case MEMORY -> shortage(obstacle, those, need.memory(), Free::memory);
      case GPU -> shortage(obstacle, those, need.gpu().totalMilli(), Free::largestGpuMilli);
      case ATTRIBUTE -> naming(obstacle, those, lacks(those, need));
      case PORTS -> naming(obstacle, those, takenPorts(those, need));
      case MEMBER_OF -> naming(obstacle, those, failedQueries(those, rules));
      case INACTIVE ->
          naming(obstacle, those, those.stream().filter(Instance::takesTasks).map(Instance::id));
      case AGENT, DISTINCT_INSTANCE -> naming(obstacle, those, Stream.empty());
    };
  }

  /** Placement checks capacity first, but more capacity would not help where a constraint fails. */
  public static Obstacle decisive(Obstacle first, Instance instance, Rules rules) {
    for (InstanceQuery query : rules.queries()) {
      if (!query.matches(instance)) {
        return Obstacle.MEMBER_OF;
      }
    }
    return first;
  }

  private static Rejection shortage(
      Obstacle obstacle, List<Instance> those, long needed, ToLongFunction<Free> free) {
    long most = those.stream().map(Instance::free).mapToLong(free).reduce(0, Math::max);
    return new Rejection(obstacle, those.size(), needed, most, List.of());
  }

  private static Rejection naming(Obstacle obstacle, List<Instance> those, Stream<String> names) {
    return new Rejection(obstacle, those.size(), 0, 0, names.distinct().limit(NAMES_MAX).toList());
  }

  /** A missing GPU model comes with those that exist, as its exact name is hard to guess. */
  private static Stream<String> lacks(List<Instance> those, Need need) {
    return those.stream()
        .flatMap(each -> each.lacks(need).stream())
        .distinct()
        .map(name -> name.startsWith(Gpu.MODEL + "=") ? name + models(those) : name);
  }

  private static String models(List<Instance> those) {
    List<String> known =
        those.stream()
            .map(Instance::gpuModel)
            .filter(model -> !model.isEmpty())
            .distinct()
            .sorted()
            .limit(NAMES_MAX)
            .toList();
    return known.isEmpty() ? "" : " (known models: %s)".formatted(String.join(", ", known));
  }

  private static Stream<String> takenPorts(List<Instance> those, Need need) {
    return need.ports().stream()
        .filter(port -> those.stream().anyMatch(each -> each.free().takenPorts().contains(port)))
        .map(port -> port.number() + "/" + port.protocol().name().toLowerCase(Locale.ROOT));
  }

  private static Stream<String> failedQueries(List<Instance> those, Rules rules) {
    return rules.queries().stream()
        .filter(query -> !those.stream().allMatch(query::matches))
        .map(String::valueOf);
  }

  Rejection withoutCounts() {
    return new Rejection(obstacle, 0, needed, 0, names);
  }
}
