package dev.ordinal.experiment.plan;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import java.util.List;

/**
 * Where a task may go, in the order in which a store should try.
 *
 * @param alternatives at least one, each on another node
 */
public record NodeChoice(PendingTask task, List<Placement> alternatives) {
  public NodeChoice {
    alternatives = List.copyOf(alternatives);
    checkArgument(!alternatives.isEmpty(), "a choice for task %s needs a placement", task.name());
    long nodes = alternatives.stream().map(Placement::node).distinct().count();
    checkArgument(
        nodes == alternatives.size(),
        "the %s alternatives for task %s are on %s nodes only",
        alternatives.size(),
        task.name(),
        nodes);
    for (Placement placement : alternatives) {
      checkArgument(
          placement.task().equals(task),
          "an alternative for task %s places task %s",
          task.name(),
          placement.task().name());
    }
  }

  public Placement preferred() {
    return alternatives.getFirst();
  }
}
