package dev.ordinal.scheduler.chain;

import java.util.List;
import java.util.Optional;

/**
 * A custom way to choose an instance, used instead of strategies. The same input must give the same
 * output.
 */
@FunctionalInterface
public interface Choice {
  /**
   * The best for a task.
   *
   * @param fitting all that it fits on and may go to, by their IDs, at least one
   * @return one of them; empty: the task rather waits
   */
  Optional<Instance> among(List<Instance> fitting);

  /**
   * The choice that these strategies make, in this order. The default is {@link
   * Strategy.SpareGpus}.
   */
  static Choice by(Strategy... strategies) {
    return new StrategyChoice(
        strategies.length == 0 ? List.of(new Strategy.SpareGpus()) : List.of(strategies));
  }

  /** Chooses for all tasks of a wish at once. They then start together. */
  static Choice forGang(GangChoice choice) {
    return new WholeGang(choice);
  }
}
