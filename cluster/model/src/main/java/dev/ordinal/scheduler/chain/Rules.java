package dev.ordinal.scheduler.chain;

import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.List;

/**
 * Where a task may go, and where it should.
 *
 * @param group what its tasks are counted by
 * @param queries each has to hold for the instance
 * @param distinctInstance whether no other task of the group may be there
 * @param strategies in this order; what they leave is chosen from by chance
 */
public record Rules(
    String group,
    List<InstanceQuery> queries,
    boolean distinctInstance,
    List<Strategy> strategies) {
  public Rules {
    queries = List.copyOf(queries);
    strategies = List.copyOf(strategies);
  }

  Rules with(List<Strategy> others) {
    return new Rules(group, queries, distinctInstance, others);
  }

  /** Whether the rules depend on the tasks that an instance already has. */
  public boolean lookAtTasks() {
    return distinctInstance || queriesLookAtTasks();
  }

  /** Whether the tasks of other groups can change which instances meet the queries. */
  public boolean queriesLookAtTasks() {
    return queries.stream().anyMatch(InstanceQuery::looksAtTasks);
  }
}
