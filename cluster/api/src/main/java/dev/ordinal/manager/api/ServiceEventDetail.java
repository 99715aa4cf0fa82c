package dev.ordinal.manager.api;

import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.RolloutStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The {@code detail} of an event about a service, with the fields of Amazon ECS. */
sealed interface ServiceEventDetail {
  /** An {@code ECS Deployment State Change}. */
  record OfDeployment(
      String eventType,
      String eventName,
      String clusterArn,
      String deploymentId,
      Moment updatedAt,
      String reason)
      implements ServiceEventDetail {}

  /**
   * An {@code ECS Service Action}.
   *
   * @param message as in the service's events; ECS does not have this field
   */
  record OfAction(
      String eventType,
      String eventName,
      String clusterArn,
      @Nullable List<String> containerInstanceArns,
      @Nullable String reason,
      Moment createdAt,
      String message)
      implements ServiceEventDetail {}

  default String detailType() {
    return switch (this) {
      case OfDeployment _ -> "ECS Deployment State Change";
      case OfAction _ -> "ECS Service Action";
    };
  }

  /** The events of one change: those of deployments, then the actions. */
  static List<ServiceEventDetail> of(ServiceChange change) {
    Service service = change.after().service();
    List<ServiceEventDetail> details = new ArrayList<>();
    change.transitions().forEach(transition -> details.add(deployment(service, transition)));
    for (Service.Event event : change.newEvents()) {
      action(service, event).ifPresent(details::add);
    }
    return details;
  }

  private static OfDeployment deployment(Service service, ServiceChange.Transition transition) {
    RolloutStatus.State state = transition.status().rolloutState();
    return new OfDeployment(
        state == RolloutStatus.State.FAILED ? "ERROR" : "INFO",
        "SERVICE_DEPLOYMENT_" + state.name(),
        service.clusterArn(),
        transition.deployment(),
        transition.at(),
        transition.status().rolloutStateReason());
  }

  private static Optional<OfAction> action(Service service, Service.Event event) {
    return Optional.ofNullable(
        switch (event.subject().action()) {
          case STEADY -> plain("INFO", "SERVICE_STEADY_STATE", service, event);
          case TASKS_STOPPED -> plain("INFO", "TASKS_STOPPED", service, event);
          case START_IMPAIRED -> plain("WARN", "SERVICE_TASK_START_IMPAIRED", service, event);
          case UNPLACED -> unplaced(service, event);
          case STUCK, UNREGISTERED ->
              plain("ERROR", "SERVICE_TASK_CONFIGURATION_FAILURE", service, event);
          case PROTECTED, OTHER -> null;
        });
  }

  private static OfAction plain(String type, String name, Service service, Service.Event event) {
    return new OfAction(
        type, name, service.clusterArn(), null, null, event.createdAt(), event.message());
  }

  private static OfAction unplaced(Service service, Service.Event event) {
    EventSubject failure = event.subject();
    String instances = service.clusterArn().replaceFirst(":cluster/", ":container-instance/");
    return new OfAction(
        "ERROR",
        "SERVICE_TASK_PLACEMENT_FAILURE",
        service.clusterArn(),
        failure.instance() == null ? null : List.of(instances + "/" + failure.instance()),
        failure.reason(),
        event.createdAt(),
        event.message());
  }
}
