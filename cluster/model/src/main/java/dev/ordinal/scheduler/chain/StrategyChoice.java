package dev.ordinal.scheduler.chain;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A planner recognises this choice, and applies its strategies to the task and the whole fleet. */
record StrategyChoice(List<Strategy> strategies) implements Choice {
  /** Only another choice calls this. The task and the other instances are unknown then. */
  @Override
  public Optional<Instance> among(List<Instance> fitting) {
    return new Planner(fitting, new SplittableRandom(fitting.size()))
        .choice(new Rules("", List.of(), false, strategies))
        .among(fitting);
  }
}
