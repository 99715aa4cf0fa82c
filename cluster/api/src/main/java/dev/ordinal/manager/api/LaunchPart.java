package dev.ordinal.manager.api;

import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ProviderRows;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import java.util.ArrayList;
import java.util.List;

/** Those tasks of a {@code RunTask} that go to one capacity provider. */
record LaunchPart(TaskTemplate tasks, List<String> ids) {

  /** Divides the tasks by a strategy. Those that start together go where the first one would. */
  static List<LaunchPart> of(
      Catalog seen,
      TaskTemplate tasks,
      List<CapacityProviderStrategy> strategy,
      List<String> ids,
      boolean together) {
    if (strategy.isEmpty()) {
      return List.of(new LaunchPart(tasks, ids));
    }
    List<LaunchPart> parts = new ArrayList<>();
    int first = 0;
    for (CapacityProviderStrategy.Portion each :
        CapacityProviderStrategy.divide(strategy, List.of(), together ? 1 : ids.size())) {
      parts.add(
          new LaunchPart(
              on(seen, tasks, each.provider()),
              together ? ids : ids.subList(first, first + each.count())));
      first += each.count();
    }
    return List.copyOf(parts);
  }

  private static TaskTemplate on(Catalog seen, TaskTemplate tasks, String provider) {
    return new TaskTemplate(
        tasks.cluster(),
        tasks.definition(),
        ProviderRows.restrict(seen, tasks.cluster(), tasks.rules(), List.of(provider)),
        tasks.overrides(),
        tasks.startedBy(),
        tasks.looksAtTasks(),
        tasks.options().on(provider),
        tasks.entitlement());
  }
}
