package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a task may go, and where it should.
 *
 * @param group what its tasks are counted by
 * @param queries each has to hold for the instance
 * @param distinctInstance whether no other task of the group may be there
 * @param strategies in this order; what they leave is chosen from by chance
 * @param sameAttribute the tasks that start together need one value of it; null: none. The engine
 *     honours it. A {@link Planner} sees one task at a time, and does not
 */
@Internal
public record Rules(
    String group,
    List<InstanceQuery> queries,
    boolean distinctInstance,
    List<Strategy> strategies,
    @Nullable String sameAttribute) {
  public Rules {
    queries = List.copyOf(queries);
    strategies = List.copyOf(strategies);
  }

  /** Without an attribute that the tasks must share. */
  public Rules(
      String group,
      List<InstanceQuery> queries,
      boolean distinctInstance,
      List<Strategy> strategies) {
    this(group, queries, distinctInstance, strategies, null);
  }

  public Rules with(List<Strategy> others) {
    return new Rules(group, queries, distinctInstance, others, sameAttribute);
  }

  public Rules with(Topology topology) {
    return new Rules(
        group,
        queries,
        distinctInstance || topology.distinctInstance(),
        strategies,
        topology.sameAttribute());
  }

  public Rules inGroup(String other) {
    return new Rules(other, queries, distinctInstance, strategies, sameAttribute);
  }

  public Rules and(InstanceQuery query) {
    return new Rules(
        group,
        Stream.concat(queries.stream(), Stream.of(query)).toList(),
        distinctInstance,
        strategies,
        sameAttribute);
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
