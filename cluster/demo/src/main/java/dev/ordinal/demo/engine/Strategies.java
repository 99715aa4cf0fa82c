package dev.ordinal.demo.engine;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.scheduler.chain.Strategy;

/** The planner's strategy for each policy of the demo. */
public final class Strategies {
  private Strategies() {}

  /** Resources are weighed by the largest capacities in {@code cluster}. */
  public static Strategy of(DemoPolicy policy, NodePool cluster) {
    return of(
        policy,
        new Strategy.Scale(
            cluster.largestCpuMilli(), cluster.largestMemoryMib(), cluster.largestGpuMilli()));
  }

  public static Strategy of(DemoPolicy policy, Strategy.Scale scale) {
    return switch (policy) {
      case FIRST_FIT -> new Strategy.FirstFit();
      case BEST_FIT -> new Strategy.BestFit(scale);
      case FULLEST_OF_8 -> new Strategy.FullestOf(8, scale);
      case LEAST_FRAGMENTED -> new Strategy.LeastFragmented();
      case RANDOM -> new Strategy.AnyOfThem();
    };
  }
}
