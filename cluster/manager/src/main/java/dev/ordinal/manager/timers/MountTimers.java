package dev.ordinal.manager.timers;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.MountRows;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.DeadMount;
import dev.ordinal.workload.Workloads;
import java.time.Duration;

/**
 * Stops the attempts of jobs that have lost a mount, if another attempt would get a working one.
 * Services replace their own tasks, and nobody would start a task of {@code RunTask} again.
 */
final class MountTimers {
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final ClusterStore store;
  private long lookedNanos;

  MountTimers(ClusterStore store) {
    this.store = store;
    this.lookedNanos = store.host().nanoTime();
  }

  void advance() {
    if (store.host().nanoTime() - lookedNanos < PAUSE.toNanos()) {
      return;
    }
    lookedNanos = store.host().nanoTime();
    Catalog seen = store.latest();
    for (Cluster cluster : seen.clusters()) {
      MountRows mounts = new MountRows(seen, cluster.clusterName());
      Workloads workloads = new Workloads(seen, cluster.clusterName());
      FeatureRows.REPORTS
          .in(cluster.clusterName())
          .names(seen, "")
          .flatMap(mounts::victimsOn)
          .filter(MountTimers::isRetried)
          .toList()
          .forEach(task ->
              mounts
                  .lostBy(task)
                  .filter(
                      dead -> mounts.isReplaceable(dead, id -> workloads.couldRestartOn(task, id)))
                  .ifPresent(dead -> stop(task, dead)));
    }
  }

  private static boolean isRetried(Task task) {
    return task.entitlement().runsToEnd()
        && !task.entitlement().scheduler().equals(Entitlement.RUN_TASK);
  }

  private void stop(Task task, DeadMount dead) {
    String cluster = task.clusterName();
    boolean _ =
        store.changeIf(
            now ->
                now.task(cluster, task.id())
                    .flatMap(found -> new MountRows(now, cluster).lostBy(found.value()))
                    .isPresent(),
            draft -> draft.stop(cluster, task.id(), dead.stopReason()));
  }
}
