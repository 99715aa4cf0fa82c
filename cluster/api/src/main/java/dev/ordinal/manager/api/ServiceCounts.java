package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.Set;

/**
 * Counts the tasks of a service and of its deployments. Tasks that are stopping or lost do not
 * count.
 *
 * @param service for a daemon, with the number of its instances as the desired count
 */
record ServiceCounts(Service service, List<Task> tasks) {
  /** The tasks of one revision. */
  record OfRevision(
      String arn, int requestedTaskCount, long runningTaskCount, long pendingTaskCount) {}

  static ServiceCounts of(Service service, Catalog catalog) {
    boolean isEverywhere = service.isDaemon() && service.isActive();
    Set<String> lost = ServiceRecords.lostInstances(catalog, service);
    return new ServiceCounts(
        isEverywhere ? service.wanting(daemons(service, catalog)) : service,
        catalog.liveTasks(service.clusterName(), service.group()).stream()
            .filter(task -> !lost.contains(task.instanceId()))
            .toList());
  }

  /** The number of instances that the daemon should run on. */
  private static int daemons(Service service, Catalog catalog) {
    return ServiceRecords.demand(catalog, service)
        .daemonPlaces(catalog.forPlacement(service.clusterName()))
        .size();
  }

  long count(TaskStatus status) {
    return tasks.stream().filter(task -> has(task, status)).count();
  }

  long count(String deployment, TaskStatus status) {
    return tasks.stream()
        .filter(task -> deployment.equals(task.startedBy()) && has(task, status))
        .count();
  }

  private static boolean has(Task task, TaskStatus status) {
    return task.progress().lastStatus() == status && !task.progress().isToStop();
  }

  OfRevision revision(String deployment) {
    return new OfRevision(
        DeploymentArn.of(DeploymentArn.REVISION, service, deployment),
        service.deployments().stream()
            .filter(each -> each.id().equals(deployment))
            .mapToInt(Deployment::desiredCount)
            .sum(),
        count(deployment, TaskStatus.RUNNING),
        count(deployment, TaskStatus.PENDING));
  }
}
