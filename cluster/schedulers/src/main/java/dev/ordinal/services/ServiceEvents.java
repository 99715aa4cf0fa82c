package dev.ordinal.services;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.services.plan.ServicePlan;
import dev.ordinal.services.plan.TargetPlan;
import dev.ordinal.services.plan.Traffic;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Carries out decisions about a service, each with its event in the wording of ECS. A decision is
 * void if the service has changed since it was read, as another scheduler may have decided the
 * same.
 */
record ServiceEvents(ClusterStore store, InstantSource clock, Service service) {
  /** The limit of tasks that an event names. */
  private static final int NAMED_MAX = 10;

  private static final String STEADY = "has reached a steady state.";

  /** The wording of ECS, which tools search for. */
  private static final String FAILING = "is unable to consistently start tasks successfully.";

  private static final Pattern INSTANCE = Pattern.compile("\\(container-instance [^)]*\\)");

  /** In one transaction. */
  private static final int STOPPED_MAX = 100;

  private String cluster() {
    return service.clusterName();
  }

  void started(ServiceTasks.Result starts) {
    if (!starts.tasks().isEmpty()) {
      tell("has started %d tasks: %s.".formatted(starts.tasks().size(), named(starts.tasks())));
    }
    if (!starts.obstacle().isEmpty()) {
      tellOnce(
          "was unable to place a task because no container instance met all of its requirements."
              + " Reason: "
              + starts.obstacle());
    }
  }

  /** Stops as many of these tasks as fit into one transaction. */
  void stop(List<Task> unwanted) {
    if (unwanted.isEmpty()) {
      return;
    }
    List<String> ids = ids(unwanted);
    decide(
        List.of(message("has stopped %d running tasks: %s.".formatted(ids.size(), named(ids)))),
        draft -> unwanted.stream().limit(STOPPED_MAX).forEach(draft::stop));
  }

  /**
   * Changes the targets.
   *
   * @param added new targets that accept connections
   */
  void redirect(TargetPlan plan, List<Target> added) {
    if (!plan.unknown().isEmpty()) {
      tellOnce(
          "was unable to register %s: a container instance needs the attribute %s, its IP address."
              .formatted(named(ids(plan.unknown())), Traffic.ADDRESS));
    }
    plan.silent().stream()
        .filter(target -> !added.contains(target))
        .forEach(target ->
            tellOnce(
                "(task %s) (port %d) is unhealthy in %s due to (reason It does not answer)."
                    .formatted(target.task(), target.port(), balancer())));
    if (added.isEmpty() && plan.drained().isEmpty() && plan.gone().isEmpty()) {
      return;
    }
    List<String> messages = new ArrayList<>();
    long left = plan.drained().size() + plan.gone().stream().filter(Target::isRegistered).count();
    if (!added.isEmpty()) {
      messages.add(message("registered " + targets(added.size())));
    }
    if (left > 0) {
      messages.add(message("deregistered " + targets(left)));
    }
    if (!plan.drained().isEmpty()) {
      messages.add(
          message("has begun draining connections on %d tasks.".formatted(plan.drained().size())));
    }
    List<Target> changed = new ArrayList<>(added);
    changed.addAll(plan.drained());
    decide(
        messages,
        draft -> {
          changed.forEach(target -> draft.put(cluster(), service.serviceName(), target));
          plan.gone().forEach(target -> draft.delete(cluster(), service.serviceName(), target));
        });
  }

  private void decide(List<String> messages, Consumer<Draft> decision) {
    boolean _ =
        store.changeIf(
            now -> now.service(cluster(), service.serviceName()).equals(Optional.of(service)),
            draft -> {
              decision.accept(draft);
              Service told = service;
              for (String message : messages) {
                told = telling(told, message);
              }
              draft.put(cluster(), told);
            });
  }

  private Service telling(Service present, String message) {
    return present.telling(UUID.randomUUID().toString(), new Moment(clock.millis()), message);
  }

  /** Changes the service as it is now. */
  private void change(UnaryOperator<Service> change) {
    store.update(draft ->
        draft
            .service(cluster(), service.serviceName())
            .filter(present -> !change.apply(present).equals(present))
            .ifPresent(present -> draft.put(cluster(), change.apply(present))));
  }

  private static List<String> ids(List<Task> tasks) {
    return tasks.stream().map(Task::id).toList();
  }

  private String targets(long count) {
    boolean isGroup = service.loadBalancers().getFirst().targetGroupArn() != null;
    return "%d %s in %s".formatted(count, isGroup ? "targets" : "instances", balancer());
  }

  private String balancer() {
    Service.LoadBalancer balancer = service.loadBalancers().getFirst();
    return balancer.targetGroupArn() == null
        ? "(elb %s)".formatted(balancer.loadBalancerName())
        : "(target-group %s)".formatted(balancer.targetGroupArn());
  }

  private static String named(List<String> ids) {
    String more = ids.size() > NAMED_MAX ? " …" : "";
    return ids.stream()
        .limit(NAMED_MAX)
        .map(id -> "(task " + id + ")")
        .collect(Collectors.joining(" ", "", more));
  }

  /**
   * Removes older deployments that are no longer needed, and adds an event about the state of the
   * service.
   */
  void settle(List<Task> own, ServicePlan plan) {
    String newest = service.deployments().getFirst().id();
    if (service.isActive() && !service.needing(plan.needed()).equals(service)) {
      change(present ->
          present.deployments().getFirst().id().equals(newest)
              ? present.needing(plan.needed())
              : present);
    }
    switch (plan.state()) {
      case STEADY -> tell(STEADY);
      case FAILING ->
          own.stream()
              .filter(task -> service.isOfNewest(task) && task.progress().hasEndedByItself())
              .max(Comparator.comparingLong(Task::stoppedMillis))
              .ifPresent(last -> tellOnce(FAILING, " " + end(last)));
      case CROWDED ->
          tellOnce(
              "was unable to place a task because no container instance met all of its"
                  + " requirements. Reason: There is too little room where it would replace"
                  + " another.");
      case STUCK ->
          tellOnce(
              "was unable to stop or start tasks during a deployment because of the service"
                  + " deployment configuration. Update the minimumHealthyPercent or maximumPercent"
                  + " value and try again.");
      case OVER -> {
        if (service.status() == Service.Status.DRAINING) {
          Moment now = new Moment(clock.millis());
          // Meanwhile another copy may have done it, and the service may be there again.
          change(present ->
              present.status() == Service.Status.DRAINING
                  ? present.scaledTo(0, now).with(Service.Status.INACTIVE)
                  : present);
        }
      }
      case CHANGING, PAUSING -> {}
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

  private String message(String what) {
    return "(service %s) %s".formatted(service.serviceName(), what);
  }

  private void tell(String what) {
    String message = message(what);
    if (!telling(service, message).equals(service)) {
      change(present -> telling(present, message));
    }
  }

  /** Reports a problem once, until the service is steady again or changed. */
  private void tellOnce(String what) {
    tellOnce(what, "");
  }

  /** The same; other {@code details} do not make it a new problem. */
  private void tellOnce(String what, String details) {
    String message = message(what);
    if (!hasTold(service, message)) {
      change(present -> hasTold(present, message) ? present : telling(present, message + details));
    }
  }

  /** Ignores the named instance, as the closest match changes while others fill up. */
  private static boolean hasTold(Service service, String message) {
    long changed = service.deployments().getFirst().updatedAt().millis();
    String cause = INSTANCE.matcher(message).replaceAll("");
    return service.events().stream()
        .takeWhile(
            event -> event.createdAt().millis() >= changed && !event.message().endsWith(STEADY))
        .anyMatch(event -> INSTANCE.matcher(event.message()).replaceAll("").startsWith(cause));
  }
}
