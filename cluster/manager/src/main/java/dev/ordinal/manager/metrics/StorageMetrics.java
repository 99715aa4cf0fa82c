package dev.ordinal.manager.metrics;

import dev.ordinal.manager.attempt.StuckTasks;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.MountRows;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.waiting.StorageWait;
import dev.ordinal.manager.waiting.Waiting;
import java.util.Optional;

/** The metrics of dead mounts, of tasks that cannot be killed, and of waits for data. */
final class StorageMetrics {
  private StorageMetrics() {}

  static void write(Catalog seen, String cluster, MetricPage page) {
    MountRows mounts = new MountRows(seen, cluster);
    for (InstanceState state : seen.instanceStates(cluster)) {
      MetricPage own = page.with("container_instance", state.id());
      long victims = mounts.victimsOn(state.id()).count();
      if (victims > 0) {
        own.gauge("instance_dead_mount_tasks", victims, "Tasks that cannot use a volume.");
      }
      long stuck =
          seen.tasksOn(cluster, state.id()).stream()
              .filter(task -> StuckTasks.includes(task.value()))
              .count();
      if (stuck > 0) {
        own.gauge("instance_unkillable_tasks", stuck, "Tasks that cannot be killed.");
      }
    }
    for (Waiting each : WaitRecords.all(seen, cluster)) {
      if (StorageWait.of(each.reason()).equals(Optional.of(StorageWait.DATA))) {
        page.with("service", each.name())
            .gauge("service_waits_for_data", 1, "An instance that has its data takes no tasks.");
      }
    }
  }
}
