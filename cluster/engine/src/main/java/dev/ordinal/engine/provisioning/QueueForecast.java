package dev.ordinal.engine.provisioning;

import dev.ordinal.engine.planning.AssumedFleet;
import dev.ordinal.engine.planning.ItemPlanner;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.waiting.WaitReason;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Says why the tasks of {@code RunTask} wait. It makes a pass that commits nothing. */
public final class QueueForecast {
  private final Map<String, Wait> byTask = new LinkedHashMap<>();

  /** One unit that waits. Its reason is found on request. */
  public record Wait(WaitingUnit unit, Supplier<WaitReason> reason) {}

  public QueueForecast(Catalog seen, String cluster, Realm realm, Moment now) {
    ItemPlanner planner =
        new ItemPlanner(
            cluster,
            EngineSettings.DEFAULT,
            seen.arnFormat(realm),
            InstantSource.fixed(Instant.ofEpochMilli(now.millis())),
            new SplittableRandom(0));
    AssumedFleet fleet = new AssumedFleet(seen, cluster);
    QueuePass pass =
        new QueuePass(
            seen,
            cluster,
            item -> {
              ItemPlanner.Plan plan = planner.plan(item, 0, fleet);
              fleet.assume(plan.writes().launches(), plan.used());
              return Optional.ofNullable(plan.end());
            });
    pass.run(WaitingUnit.all(seen, cluster), Integer.MAX_VALUE);
    pass.blocked().forEach(each -> add(new Wait(each.unit(), () -> pass.reason(each))));
    pass.invalid().forEach(each -> add(new Wait(each.unit(), each::why)));
  }

  private void add(Wait wait) {
    wait.unit().rows().forEach(row -> byTask.put(row.task().id(), wait));
  }

  /** Returns the IDs of the tasks that have no place, in the order of the queue. */
  public List<String> tasks() {
    return List.copyOf(byTask.keySet());
  }

  /** Returns why a task waits. It is empty if the task has room, and is about to start. */
  public Optional<Wait> of(String task) {
    return Optional.ofNullable(byTask.get(task));
  }
}
