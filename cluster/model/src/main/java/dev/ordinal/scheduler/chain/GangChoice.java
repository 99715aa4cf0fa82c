package dev.ordinal.scheduler.chain;

import java.util.List;

/**
 * Chooses the instances for all tasks of a gang. The same input must give the same output. It is
 * also asked about capacity that a preemption would free.
 *
 * @see Choice#forGang
 */
@FunctionalInterface
public interface GangChoice {
  /**
   * An instance, and how many of the gang's tasks fit on it.
   *
   * @param tasks from 1 to the size of the gang
   */
  record Offer(Instance instance, int tasks) {}

  /**
   * Returns the instance of each task, or an empty list to wait.
   *
   * @param offers have capacity for at least {@code count} tasks in all. If the gang needs one
   *     value of an attribute, each call has the offers of one value
   * @param count the number of tasks
   */
  List<Instance> among(List<Offer> offers, int count);
}
