package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.ServiceDemand;
import java.util.List;

/** A service as the API returns it, with the numbers of its tasks. */
record DescribedService(
    @JsonUnwrapped @JsonIgnoreProperties("deployments") Service service,
    long runningCount,
    long pendingCount,
    List<OfDeployment> deployments,
    String launchType) {
  /** The only one here. Terraform creates a service anew if it finds another. */
  private static final String EC2 = "EC2";

  /** A deployment, likewise. */
  record OfDeployment(@JsonUnwrapped Deployment deployment, long runningCount, long pendingCount) {}

  static DescribedService of(Service service, Catalog catalog) {
    boolean isEverywhere = service.isDaemon() && service.isActive();
    return counted(isEverywhere ? service.wanting(daemons(service, catalog)) : service, catalog);
  }

  /** The number of instances that the daemon should run on. */
  private static int daemons(Service service, Catalog catalog) {
    return ServiceDemand.of(service, catalog.definition(service.taskDefinition()).orElseThrow())
        .daemonPlaces(catalog.forPlacement(service.clusterName()))
        .size();
  }

  private static DescribedService counted(Service service, Catalog catalog) {
    List<Task> tasks =
        catalog.tasksByGroup(service.clusterName()).getOrDefault(service.group(), List.of());
    return new DescribedService(
        service,
        count(tasks, TaskStatus.RUNNING),
        count(tasks, TaskStatus.PENDING),
        service.deployments().stream().map(each -> of(each, tasks)).toList(),
        EC2);
  }

  private static OfDeployment of(Deployment deployment, List<Task> tasks) {
    List<Task> own =
        tasks.stream().filter(task -> deployment.id().equals(task.startedBy())).toList();
    return new OfDeployment(
        deployment, count(own, TaskStatus.RUNNING), count(own, TaskStatus.PENDING));
  }

  private static long count(List<Task> tasks, TaskStatus status) {
    return tasks.stream()
        .filter(task -> task.progress().lastStatus() == status && !task.progress().isToStop())
        .count();
  }
}
