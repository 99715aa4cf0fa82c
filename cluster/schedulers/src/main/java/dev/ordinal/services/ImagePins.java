package dev.ordinal.services;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.DeploymentFeatures;
import java.util.List;

/** Stores the digests that the deployments of a service have first resolved. */
record ImagePins(ClusterStore store, Catalog seen, Service service) {
  /** Returns whether {@code seen} lacks a digest that one of these tasks has reported. */
  boolean update(List<Task> tasks, Moment now) {
    boolean byDefault =
        seen.on(FeatureRows.CLUSTERS, service.clusterName())
            .filter(ClusterFeatures::pinsImages)
            .isPresent();
    for (Deployment deployment : service.deployments()) {
      String id = deployment.id();
      DeploymentFeatures known = FeatureRows.of(seen, service, id);
      List<Task> own =
          tasks.stream()
              .filter(task ->
                  id.equals(task.startedBy())
                      && task.taskDefinitionArn().equals(deployment.taskDefinition()))
              .toList();
      DeploymentFeatures next =
          seen.definition(deployment.taskDefinition())
              .map(definition -> known.pinning(definition, byDefault, own, now))
              .orElse(known);
      if (!next.equals(known)) {
        boolean _ =
            store.changeIf(
                present -> FeatureRows.of(present, service, id).equals(known),
                draft ->
                    ServiceRecords.find(draft, service.clusterName(), service.serviceName())
                        .ifPresent(managed -> FeatureRows.put(draft, managed, id, next)));
        return true;
      }
    }
    return false;
  }
}
