package dev.ordinal.demo.run;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.Locale;

/** The values of {@code --policy}. Each names a strategy of the planner. */
public enum DemoPolicy {
  FIRST_FIT,
  BEST_FIT,
  FULLEST_OF_8,
  LEAST_FRAGMENTED,
  RANDOM;

  /** Throws {@link IllegalArgumentException} if there is no such policy. */
  public static DemoPolicy named(String name) {
    for (DemoPolicy policy : values()) {
      if (policy.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(name)) {
        return policy;
      }
    }
    throw new IllegalArgumentException(
        "unknown policy %s: use first-fit, best-fit, fullest-of-8, least-fragmented or random"
            .formatted(name));
  }

  public Strategy strategy(NodePool cluster) {
    return strategy(
        new Strategy.Scale(
            cluster.largestCpuMilli(), cluster.largestMemoryMib(), cluster.largestGpuMilli()));
  }

  public Strategy strategy(Strategy.Scale scale) {
    return switch (this) {
      case FIRST_FIT -> new Strategy.FirstFit();
      case BEST_FIT -> new Strategy.BestFit(scale);
      case FULLEST_OF_8 -> new Strategy.FullestOf(8, scale);
      case LEAST_FRAGMENTED -> new Strategy.LeastFragmented();
      case RANDOM -> new Strategy.AnyOfThem();
    };
  }
}
