package dev.ordinal.manager.history;

import dev.ordinal.kit.SubmittedRows;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.workload.JobWorkloads;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tests whether the job or submission of a stopped task has yet to record its end. Such a task is
 * the only proof of its outcome, so it is neither archived nor deleted. For one thread.
 */
public final class UnrecordedEnds implements Predicate<EndedTask> {
  private final Catalog seen;
  private final Map<Touched.Name, Set<String>> byGroup = new HashMap<>();

  public UnrecordedEnds(Catalog seen) {
    this.seen = seen;
  }

  @Override
  public boolean test(EndedTask task) {
    return byGroup
        .computeIfAbsent(new Touched.Name(task.cluster(), task.group()), this::awaited)
        .contains(task.id());
  }

  private Set<String> awaited(Touched.Name group) {
    String owner = group.name().substring(group.name().indexOf(':') + 1);
    if (owner.isEmpty() || owner.contains("/")) {
      return Set.of(); // RunTask takes any text as a group.
    } else if (group.name().startsWith(JobWorkloads.GROUP)) {
      return JobWorkloads.awaitedTasks(seen, owner);
    }
    return group.name().startsWith(Entitlement.KIT_GROUP)
        ? SubmittedRows.awaitedTasks(seen, group.cluster(), owner)
        : Set.of();
  }
}
