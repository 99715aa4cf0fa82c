package dev.ordinal.services;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.Situation;
import dev.ordinal.services.plan.TargetPlan.Stop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Stops the tasks of a service and reports its state. Events have the wording of ECS, which tools
 * search for.
 */
record ServiceSteps(ServiceEvents events) {
  private static final String UNPLACED = ServiceAction.UNPLACED.text();

  /** In one transaction. */
  private static final int STOPPED_MAX = 100;

  void started(ServiceTasks.Result starts) {
    List<String> ids = starts.tasks();
    if (!ids.isEmpty()) {
      events.tell(
          Service.STARTED + "%d tasks: %s.".formatted(ids.size(), ServiceEvents.named(ids)));
      reportIgnoredFields(ids);
    }
    if (!starts.obstacle().isEmpty()) {
      events.tellOnce(
          UNPLACED + starts.obstacle(),
          starts.details().isEmpty() ? "" : " (%s)".formatted(starts.details()));
    }
  }

  /** Names the fields of the task definition that the instances of these tasks cannot apply. */
  private void reportIgnoredFields(List<String> ids) {
    Catalog latest = events.store().latest();
    String cluster = events.service().clusterName();
    SortedMap<String, String> instanceByFields = new TreeMap<>();
    for (String id : ids) {
      latest
          .task(cluster, id)
          .map(Versioned::value)
          .ifPresent(task ->
              ignoredFields(latest, task)
                  .ifPresent(fields -> instanceByFields.putIfAbsent(fields, task.instanceId())));
    }
    instanceByFields.forEach((fields, instance) ->
        events.tellOncePerDeployment(
            "runs tasks on (container-instance %s), where these have no effect: %s."
                .formatted(instance, fields)));
  }

  private static Optional<String> ignoredFields(Catalog catalog, Task task) {
    return catalog
        .instance(task.clusterName(), task.instanceId())
        .flatMap(instance ->
            catalog
                .definition(task.taskDefinitionArn())
                .flatMap(definition -> NoEffect.on(instance, definition)));
  }

  /**
   * Stops as many of these tasks as fit into one transaction.
   *
   * @param wasProtected whether the decision knew that a task is protected
   */
  void stop(List<Stop> all, Predicate<Task> wasProtected) {
    List<Stop> stops = all.stream().limit(STOPPED_MAX).toList();
    if (stops.isEmpty()) {
      return;
    }
    List<String> ids = stops.stream().map(stop -> stop.task().id()).toList();
    List<String> unhealthy =
        stops.stream()
            .filter(stop -> stop.reason().equals(Health.FAILED_CONTAINER_CHECKS))
            .map(stop -> stop.task().id())
            .toList();
    List<String> messages = new ArrayList<>();
    if (!unhealthy.isEmpty()) {
      messages.add(ServiceEvents.named(unhealthy) + " failed container health checks.");
    }
    messages.add(
        ServiceAction.TASKS_STOPPED.text()
            + "%d running tasks: %s.".formatted(ids.size(), ServiceEvents.named(ids)));
    events.decide(
        messages,
        now ->
            stops.stream()
                .map(Stop::task)
                .allMatch(task -> wasProtected.test(task) || !isProtected(now, task)),
        draft ->
            stops.forEach(
                stop -> draft.stop(stop.task().clusterName(), stop.task().id(), stop.reason())));
  }

  private boolean isProtected(Catalog catalog, Task task) {
    return catalog.protection(task.clusterName(), task.id(), events.now()).isPresent();
  }

  /**
   * Removes older deployments that are no longer needed, and adds an event about the state of the
   * service.
   */
  void settle(List<Task> own, ServicePlan plan) {
    Service service = events.service();
    String newest = service.deployments().getFirst().id();
    if (service.isActive() && !service.needing(plan.needed()).equals(service)) {
      events.change(present ->
          present.deployments().getFirst().id().equals(newest)
              ? present.needing(plan.needed())
              : present);
    }
    switch (plan.state()) {
      case STEADY -> events.tell(Service.STEADY);
      case FAILING ->
          own.stream()
              .filter(task -> service.isOfNewest(task) && Health.hasEndedUnasked(task))
              .max(Comparator.comparingLong(Task::stoppedMillis))
              .ifPresent(
                  last -> events.tellOnce(ServiceAction.START_IMPAIRED.text(), " " + end(last)));
      case STUCK -> events.tellOnce(ServiceAction.STUCK.text());
      case PROTECTED -> events.tellOnce(ServiceAction.PROTECTED.text());
      case OVER -> deactivate();
      case CHANGING, PAUSING, CROWDED, HALTED -> {}
    }
  }

  /** Reports why the newest deployment of a daemon cannot replace its older tasks. */
  void crowded(ServiceDemand demand, Situation situation) {
    for (String place : demand.daemonPlaces(situation.instances().values())) {
      Instance instance = Objects.requireNonNull(situation.instances().get(place));
      List<String> missing = instance.lacks(demand.need());
      if (!missing.isEmpty()) {
        events.tellOnce(
            UNPLACED
                + "(container-instance %s) is missing an attribute required by your task: %s."
                    .formatted(place, String.join(", ", missing)));
        return;
      }
    }
    events.tellOnce(UNPLACED + "There is too little room where it would replace another.");
  }

  private void deactivate() {
    if (events.service().status() == Service.Status.DRAINING) {
      Moment now = events.now();
      // Meanwhile another copy may have done it, and the service may exist again.
      events.change(present ->
          present.status() == Service.Status.DRAINING
              ? present.scaledTo(0, now).with(Service.Status.INACTIVE)
              : present);
    }
  }

  /** Describes how {@code task} ended. */
  private static String end(Task task) {
    String containers =
        task.progress().containers().stream()
            .map(each -> "%s: %s".formatted(each.name(), end(each)))
            .collect(Collectors.joining(", "));
    return "The last one was (task %s): %s (%s)."
        .formatted(task.id(), task.progress().stoppedReason(), containers);
  }

  private static String end(Container container) {
    if (container.reason() != null) {
      return container.reason();
    }
    return container.exitCode() == null ? "unknown" : "exit code " + container.exitCode();
  }
}
