package dev.ordinal.services;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.manager.waiting.Waiting;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.services.plan.DeploymentMonitor;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.TargetPlan.Stop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops the tasks of a service and reports its state. Events have the wording of ECS, which tools
 * search for.
 */
record ServiceSteps(ServiceEvents events) {

  /** In one transaction. */
  private static final int STOPPED_MAX = 100;

  void started(List<String> ids) {
    if (!ids.isEmpty()) {
      events.tell(
          Notice.plain(
              Service.STARTED + "%d tasks: %s.".formatted(ids.size(), ServiceEvents.named(ids))));
      reportIgnoredFields(ids);
      reportMissingFeatures(ids);
    }
  }

  /** Warns of tasks that find no aliases. */
  private void reportMissingFeatures(List<String> ids) {
    Catalog latest = events.store().latest();
    Service service = events.service();
    String cluster = service.clusterName();
    List<Task> started = latest.tasks(cluster, ids.stream()).toList();
    started.stream()
        .filter(task -> FeatureRows.of(latest, service, task.startedBy()).connect() != null)
        .filter(task ->
            latest
                .instance(cluster, task.instanceId())
                .filter(each -> Provided.by(each, Provided.NETWORK))
                .isEmpty())
        .findFirst()
        .ifPresent(task ->
            warn(
                task,
                "That is not in the cluster's network, so the task finds"
                    + " no alias of Service Connect."));
  }

  private void warn(Task task, String why) {
    events.tellOncePerDeployment(
        Notice.problem(
            why,
            task.instanceId(),
            "has placed (task %s) on (container-instance %s). %s"
                .formatted(task.id(), task.instanceId(), why)));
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
            Notice.problem(
                fields,
                instance,
                "runs tasks on (container-instance %s), where these have no effect: %s."
                    .formatted(instance, fields))));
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
    List<Notice> messages = new ArrayList<>(ServiceWarnings.ofServers(stops));
    if (!unhealthy.isEmpty()) {
      messages.add(
          Notice.plain(ServiceEvents.named(unhealthy) + " failed container health checks."));
    }
    messages.add(
        Notice.of(
            ServiceAction.TASKS_STOPPED,
            "%d running tasks: %s.".formatted(ids.size(), ServiceEvents.named(ids))));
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
      case STEADY -> events.tell(Notice.of(ServiceAction.STEADY, ""));
      case FAILING ->
          own.stream()
              .filter(task -> service.isOfNewest(task) && AttemptEnd.hasEndedUnasked(task))
              .max(Comparator.comparingLong(Task::stoppedMillis))
              .ifPresent(last ->
                  events.tellOnce(Notice.of(ServiceAction.START_IMPAIRED, " " + end(last))));
      case STUCK ->
          events.tellOnce(Notice.waiting(ServiceAction.STUCK, new WaitReason.DeploymentLimits()));
      case PROTECTED ->
          events.tellOnce(Notice.waiting(ServiceAction.PROTECTED, new WaitReason.Protected()));
      case OVER -> deactivate();
      case CHANGING, PAUSING, CROWDED, HALTED -> {}
    }
  }

  /** Stores a change of the deployment. */
  void decide(DeploymentMonitor.Decision decision) {
    events.decide(decision.service(), decision.events().stream().map(Notice::plain).toList());
  }

  /** Stores the end of a deployment together with the steady state. */
  void complete(DeploymentMonitor.Decision decision) {
    Stream<Notice> steady = Stream.of(Notice.of(ServiceAction.STEADY, ""));
    events.decide(
        decision.service(),
        Stream.concat(decision.events().stream().map(Notice::plain), steady).toList());
  }

  /** Reports that a task with this need has no place. */
  void unplaced(WaitReason.NoPlace none, Need need) {
    Notice notice = Notice.unplaced(none);
    events.tellOnce(
        Optional.ofNullable(none.closest())
            .flatMap(closest ->
                events
                    .store()
                    .latest()
                    .instance(events.service().clusterName(), closest.instance()))
            .flatMap(instance -> WaitWords.tooLarge(need, instance))
            .map(notice::withRemark)
            .orElse(notice));
  }

  /** As {@link WaitRecords.Recorder#record}. */
  boolean record(@Nullable WaitReason reason) {
    Service service = events.service();
    return WaitRecords.recorder(events.store(), service.clusterName(), Waiting.Kind.SERVICE)
        .record(service.serviceName(), reason, events.now());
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
    if (container.failure() != null) {
      return container.failure();
    }
    return container.exitCode() == null ? "unknown" : "exit code " + container.exitCode();
  }
}
