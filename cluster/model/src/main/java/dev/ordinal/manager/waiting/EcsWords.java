package dev.ordinal.manager.waiting;

import dev.ordinal.scheduler.chain.Obstacle;

/** The fixed wording of Amazon ECS for a failed placement. Tools search for it. */
public final class EcsWords {
  public static final String NO_INSTANCES = "No Container Instances were found in your cluster.";

  private EcsWords() {}

  /** The reason in a failure of {@code RunTask}, such as {@code RESOURCE:MEMORY}. */
  public static String reason(Obstacle obstacle) {
    return switch (obstacle) {
      case INACTIVE, AGENT, ATTRIBUTE -> obstacle.name();
      case CPU, MEMORY, PORTS, GPU -> "RESOURCE:" + obstacle.name();
      case MEMBER_OF -> "MemberOf placement constraint unsatisfied.";
      case DISTINCT_INSTANCE -> "DistinctInstance placement constraint unsatisfied.";
    };
  }

  /** The reason in an event. It has no full stop. */
  public static String eventReason(Obstacle obstacle) {
    return reason(obstacle).replace(".", "");
  }

  /** The sentence of a service's event. */
  public static String sentence(WaitReason.NoPlace.Closest closest) {
    String phrase =
        switch (closest.obstacle()) {
          case CPU -> "has insufficient CPU units available";
          case MEMORY -> "has insufficient memory available";
          case PORTS -> "is already using a port required by your task";
          case ATTRIBUTE -> "is missing an attribute required by your task";
          case INACTIVE, AGENT, GPU, MEMBER_OF, DISTINCT_INSTANCE ->
              "encountered error \"%s\"".formatted(eventReason(closest.obstacle()));
        };
    return "The closest matching (container-instance %s) %s.".formatted(closest.instance(), phrase);
  }
}
