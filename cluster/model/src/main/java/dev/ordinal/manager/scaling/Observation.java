package dev.ordinal.manager.scaling;

import dev.ordinal.manager.scaling.ScalingPolicy.Metric;
import java.util.Map;

/**
 * The use of a service at one moment.
 *
 * @param millis by a monotonic clock
 * @param desired its count
 * @param tasks those that are not told to stop
 * @param serving those of them that have warmed up, on an instance with an agent
 * @param percents the use of each measured one of these, relative to what it reserves
 */
public record Observation(
    long millis, int desired, int tasks, int serving, Map<Metric, Mean> percents) {
  /** A sum of this many values. */
  public record Mean(double sum, int count) {
    public Mean plus(Mean other) {
      return new Mean(sum + other.sum, count + other.count);
    }
  }

  int measured(Metric metric) {
    Mean mean = percents.get(metric);
    return mean == null ? 0 : mean.count;
  }

  /** Returns the mean use; 0 if no task is measured, which lets nothing grow. */
  double percent(Metric metric) {
    Mean mean = percents.get(metric);
    return mean == null ? 0 : mean.sum / mean.count;
  }

  /** Returns the count at which the use would be {@code target}. Surplus tasks will go. */
  int needed(Metric metric, double target) {
    return (int) Math.ceil(Math.min(serving, desired) * percent(metric) / target);
  }

  /** The measurements must show all the load. Tasks above the target may be too few to take it. */
  boolean allowsShrinking(ScalingPolicy.Goal goal) {
    return tasks > 0
        && tasks <= desired
        && measured(goal.metric()) == tasks
        && percent(goal.metric()) <= goal.percent();
  }
}
