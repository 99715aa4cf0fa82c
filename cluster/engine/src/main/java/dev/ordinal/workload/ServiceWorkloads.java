package dev.ordinal.workload;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.ServiceDemand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the rows of services, as far as they concern other schedulers. */
record ServiceWorkloads(Catalog seen, String cluster) {
  /** Returns the active service that owns a group. */
  Optional<Service> owner(String group) {
    return group.startsWith(Service.GROUP) && !group.contains("/")
        ? seen.service(cluster, group.substring(Service.GROUP.length())).filter(Service::isActive)
        : Optional.empty();
  }

  /** A service replaces a task, unless it has stopped that task in order to shrink. */
  boolean replaces(Task task) {
    return owner(task.group())
        .filter(service -> service.isDaemon() || service.desiredCount() > 0)
        .filter(service -> !service.isOfNewest(task) || !task.progress().wasStoppedByScheduler())
        .isPresent();
  }

  long minimumHealthy(Service service) {
    long desired =
        service.isDaemon()
            ? ServiceRecords.demand(seen, service)
                .daemonPlaces(seen.fleet(cluster).instances())
                .size()
            : service.desiredCount();
    return service.deploymentConfiguration().least(desired);
  }

  Stream<Daemon> daemons() {
    return seen.services(cluster)
        .filter(service -> service.isActive() && service.isDaemon())
        .flatMap(service ->
            Daemon.read(
                seen,
                service.taskDefinition(),
                definition ->
                    new Daemon(
                        ServiceRecords.entitlement(seen, service),
                        Needs.of(Confinement.apply(ServiceRecords.tags(seen, service), definition)),
                        ServiceDemand.of(service, definition).rules())));
  }

  /** Returns the service with an event about these preempted tasks. */
  Service withPreemption(Service service, List<String> tasks, String reason) {
    String first = tasks.getFirst();
    String message =
        "(service %s) has lost %d tasks: (task %s)%s. %s."
            .formatted(
                service.serviceName(), tasks.size(), first, tasks.size() > 1 ? " …" : "", reason);
    return service.telling(
        ReservationRows.hash(first),
        seen.documents().now(),
        message,
        EventSubject.of(ServiceAction.OTHER));
  }
}
