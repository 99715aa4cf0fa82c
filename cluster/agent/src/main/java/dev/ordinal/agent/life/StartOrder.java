package dev.ordinal.agent.life;

import java.util.ArrayList;
import java.util.List;

/** Sorts the containers of a task by their dependencies. */
final class StartOrder {
  private StartOrder() {}

  /**
   * Returns the plans so that each needs only earlier ones. Links may form a cycle: then the first
   * container listed in the cycle starts without waiting for the rest of it.
   */
  static List<ContainerPlan> of(List<ContainerPlan> plans) {
    List<ContainerPlan> ordered = new ArrayList<>();
    List<ContainerPlan> left = new ArrayList<>(plans);
    while (!left.isEmpty()) {
      ContainerPlan next =
          left.stream()
              .filter(
                  each -> reach(each, left).stream().allMatch(to -> reach(to, left).contains(each)))
              .findFirst()
              .orElseThrow();
      left.remove(next);
      ordered.add(
          new ContainerPlan(
              next.name(),
              next.essential(),
              next.needs().stream().filter(need -> isAmong(need.container(), ordered)).toList(),
              next.startTimeoutMillis(),
              next.restart()));
    }
    return ordered;
  }

  /** The container and all of {@code plans} that it needs, directly or not. */
  static List<ContainerPlan> reach(ContainerPlan from, List<ContainerPlan> plans) {
    List<ContainerPlan> reached = new ArrayList<>(List.of(from));
    for (int next = 0; next < reached.size(); next++) {
      for (ContainerPlan.Need need : reached.get(next).needs()) {
        plans.stream()
            .filter(plan -> plan.name().equals(need.container()) && !reached.contains(plan))
            .findFirst()
            .ifPresent(reached::add);
      }
    }
    return reached;
  }

  private static boolean isAmong(String name, List<ContainerPlan> plans) {
    return plans.stream().anyMatch(plan -> plan.name().equals(name));
  }
}
