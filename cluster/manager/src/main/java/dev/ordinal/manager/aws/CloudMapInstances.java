package dev.ordinal.manager.aws;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.CloudMap;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The instances of a service of Cloud Map: the running tasks that have it as their registry. */
record CloudMapInstances(Catalog seen, CloudMap.Item registry) {
  static Stream<Service> activeServices(Catalog seen) {
    return seen.clusters().stream()
        .flatMap(each -> seen.services(each.clusterName()))
        .filter(Service::isActive);
  }

  /** Returns those that are not deregistered, by ID. */
  List<Task> registered() {
    return tasks()
        .filter(task ->
            task.isRunning()
                && !task.progress().isToStop()
                && !registry.deregistered().contains(task.id()))
        .sorted(Comparator.comparing(Task::id))
        .toList();
  }

  private Stream<Task> tasks() {
    return activeServices(seen).flatMap(service -> tasksOf(ServiceRecords.joined(seen, service)));
  }

  private Stream<Task> tasksOf(ManagedService managed) {
    Service service = managed.service();
    return service.deployments().stream()
        .map(Deployment::id)
        .filter(id ->
            CloudMapRows.registries(seen, managed.revision(id))
                .anyMatch(each -> each.id().equals(registry.id())))
        .flatMap(id ->
            seen.liveTasks(service.clusterName(), service.group()).stream()
                .filter(task -> id.equals(task.startedBy())));
  }

  /** Returns the registry without an instance. It forgets the tasks that have ended. */
  CloudMap.Item without(String instance) {
    List<String> gone =
        tasks()
            .map(Task::id)
            .filter(id -> id.equals(instance) || registry.deregistered().contains(id))
            .toList();
    if (!gone.contains(instance)) {
      throw new AwsException(
          "InstanceNotFound",
          "%s has no instance '%s'. See ListInstances.",
          registry.name(),
          instance);
    }
    return registry.withDeregistered(gone);
  }

  Map<String, ?> described(Task task) {
    Map<String, String> attributes = new TreeMap<>();
    attributes.put("ECS_CLUSTER_NAME", task.clusterName());
    attributes.put("ECS_SERVICE_NAME", task.group().substring(Service.GROUP.length()));
    FeatureRows.addressOf(seen, task)
        .ifPresent(address -> attributes.put("AWS_INSTANCE_IPV4", address));
    return Map.of("Id", task.id(), "Attributes", attributes);
  }
}
