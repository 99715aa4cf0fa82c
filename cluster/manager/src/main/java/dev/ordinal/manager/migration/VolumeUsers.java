package dev.ordinal.manager.migration;

import com.google.common.collect.Streams;
import dev.ordinal.batch.Schedules;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.access.VolumeUse;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the users of shared volumes in the work that releases up to 0.6.0 stored. */
final class VolumeUsers {
  private VolumeUsers() {}

  /** Records the volumes of stored services, schedules and tasks. */
  static void record(Clusters store) {
    Catalog seen = store.current();
    if (seen.definitions().anyMatch(each -> !VolumeUse.volumesOf(each).isEmpty())) {
      seen.clusters().stream()
          .filter(Cluster::isActive)
          .map(Cluster::clusterName)
          .forEach(cluster ->
              uses(seen, cluster).distinct().forEach(use -> VolumeRows.note(store, cluster, use)));
    }
  }

  private static Stream<VolumeUse> uses(Catalog seen, String cluster) {
    return Streams.concat(
        seen.services(cluster)
            .filter(Service::isActive)
            .flatMap(each -> VolumeRows.uses(seen, each, ServiceRecords.tags(seen, each)).stream()),
        Schedules.of(seen, cluster).stream()
            .map(Schedule::job)
            .flatMap(job -> seen.definition(job.taskDefinition()).map(job::volumeUse).stream()),
        seen.tasks(cluster)
            .map(Versioned::value)
            .filter(task -> task.progress().startedAt() != null)
            .flatMap(task -> use(seen, task).stream()));
  }

  private static Optional<VolumeUse> use(Catalog seen, Task task) {
    boolean isOfTeam = Confinement.in(seen.tags(ResourceName.of(task))).isPresent();
    return seen.definition(task.taskDefinitionArn())
        .map(definition -> VolumeUse.of(task.entitlement().share(), isOfTeam, definition));
  }
}
