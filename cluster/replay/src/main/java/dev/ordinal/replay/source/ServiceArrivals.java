package dev.ordinal.replay.source;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.replay.trace.Demand;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/** A task of a service arrives when the service falls short of its desired count. */
final class ServiceArrivals {
  private final TaskLog log;
  private final Demands demands;

  /** By group. */
  private final Map<String, Service> services = new HashMap<>();

  /** The IDs of the tasks that should go on running, by group. */
  private final Map<String, Set<String>> wanted = new HashMap<>();

  private long keys;

  ServiceArrivals(TaskLog log, Demands demands) {
    this.log = log;
    this.demands = demands;
  }

  void service(Service service, long now) {
    if (services.put(service.group(), service) == null
        && service.placementConstraints().stream().anyMatch(each -> each.expression() == null)) {
      log.count(
          "Services whose constraint distinctInstance is not modelled", service.serviceName());
    }
    balance(service, now);
  }

  /** Takes each version of a task, after the log has it. */
  void task(Task task, long now) {
    Set<String> ids = wanted.computeIfAbsent(task.group(), _ -> new HashSet<>());
    if (task.progress().isToStop() ? ids.remove(task.id()) : ids.add(task.id())) {
      serviceOf(task).ifPresent(service -> balance(service, now));
    }
  }

  Optional<Service> serviceOf(Task task) {
    return Optional.ofNullable(services.get(task.group()));
  }

  /** A new task ends the longest wait of its service. */
  void start(Task task, Service service, long now) {
    TaskLog.Request request =
        request(service, demands.of(task, service.placementConstraints()), task.entitlement());
    if (isDaemon(service)) {
      log.startPinned(task, request, now);
    } else {
      String oldest = log.waiting(task.group()).stream().findFirst().orElse(task.id());
      log.start(task, new TaskLog.Place(task.group(), oldest), request, now);
    }
  }

  private void balance(Service service, long now) {
    String group = service.group();
    int desired = service.isActive() && !isDaemon(service) ? service.desiredCount() : 0;
    int missing = Math.max(0, desired - wanted.getOrDefault(group, Set.of()).size());
    SequencedSet<String> waiting = log.waiting(group);
    while (waiting.size() > missing) {
      log.withdraw(new TaskLog.Place(group, waiting.getLast()));
    }
    while (waiting.size() < missing) {
      TaskDefinition definition = demands.definition(service.taskDefinition());
      Demand demand = Demands.of(Needs.of(definition), definition, service.placementConstraints());
      log.arrive(
          new TaskLog.Place(group, String.valueOf(keys++)),
          request(service, demand, Entitlement.of(service)),
          now);
    }
  }

  private static TaskLog.Request request(Service service, Demand demand, Entitlement who) {
    return new TaskLog.Request(Service.SCHEDULER, service.group(), 0, demand, who);
  }

  private static boolean isDaemon(Service service) {
    return Service.DAEMON.equals(service.schedulingStrategy());
  }
}
