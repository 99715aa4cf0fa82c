package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.ServiceDetails;
import dev.ordinal.manager.model.ServiceRevision.Registry;
import dev.ordinal.manager.model.ServiceRevision.Template;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.ServiceDemand;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a new or updated service. Each method throws {@link EcsException} to refuse it. */
final class ServiceRules {
  /** The limit of Amazon ECS. */
  private static final int BALANCERS_MAX = 5;

  /** Of a revision, and of the settings, as JSON. The history has many revisions in one record. */
  private static final int LENGTH_MAX = 4_096;

  private ServiceRules() {}

  /** Returns the requested number of tasks; daemons have none. */
  static int count(boolean daemon, @Nullable Integer asked) {
    if (daemon && asked != null) {
      throw EcsException.invalid(
          "The DAEMON strategy has one task on each instance: no desiredCount.");
    }
    return daemon ? 0 : Service.checkedCount(ApiRequest.given(asked, "desiredCount"));
  }

  /** Checks that placement rules, load balancers and registries suit the task definition. */
  static void check(ManagedService managed, TaskDefinition definition) {
    Service service = managed.service();
    Template template = managed.revision().template();
    ServiceDemand _ = ServiceDemand.of(service, definition);
    if (service.isDaemon() && !service.placementStrategy().isEmpty()) {
      throw EcsException.invalid("The DAEMON strategy leaves no choice for a placementStrategy.");
    } else if (template.loadBalancers().size() > BALANCERS_MAX) {
      throw EcsException.invalid(
          "A service has at most %d load balancers, not %d.",
          BALANCERS_MAX, template.loadBalancers().size());
    } else if (template.serviceRegistries().size() > 1) {
      throw EcsException.invalid(
          "A service has at most one service registry, not %d.",
          template.serviceRegistries().size());
    }
    template.loadBalancers().forEach(balancer -> check(balancer, definition));
    template.serviceRegistries().forEach(registry -> check(registry, definition));
    checkLength("load balancers, registries, capacity providers and network", template);
    checkLength("other settings", managed.settings());
  }

  /**
   * Checks that all servers and managers know the placement strategies of a service. Separate
   * schedulers do not count towards the level.
   */
  static void checkLevel(Catalog seen, Service service) {
    service.placementStrategy().stream()
        .filter(PlacementStrategy::ranksByNumbers)
        .forEach(each ->
            Versions.require(seen, ClusterLevel.V0_10, "The placement strategy " + each.type()));
  }

  private static void checkLength(String what, Object part) {
    int length = ApiRequest.JSON.write(part).length();
    if (length > LENGTH_MAX) {
      throw EcsException.invalid(
          "The %s of a service have at most %d characters as JSON, not %d.",
          what, LENGTH_MAX, length);
    }
  }

  private static void check(LoadBalancer balancer, TaskDefinition definition) {
    if ((balancer.targetGroupArn() == null) == (balancer.loadBalancerName() == null)) {
      throw EcsException.invalid(
          "A load balancer has either a targetGroupArn or a loadBalancerName.");
    }
    checkPort(
        ApiRequest.given(balancer.containerName(), "containerName"),
        ApiRequest.given(balancer.containerPort(), "containerPort"),
        definition);
  }

  private static void check(Registry registry, TaskDefinition definition) {
    String _ = ApiRequest.given(registry.registryArn(), "registryArn");
    String name = registry.containerName();
    Integer port = registry.port();
    if (registry.containerPort() != null) {
      checkPort(ApiRequest.given(name, "containerName"), registry.containerPort(), definition);
    } else if (name != null) {
      ContainerDefinition _ = container(name, definition);
    }
    if (port != null
        && definition.containerDefinitions().stream().noneMatch(each -> maps(each, port))) {
      throw EcsException.invalid(
          "The port %d of the service registry is not a container port of the task definition.",
          port);
    }
  }

  private static void checkPort(String name, int port, TaskDefinition definition) {
    if (!maps(container(name, definition), port)) {
      throw EcsException.invalid(
          "The container %s did not have a container port %d defined.", name, port);
    }
  }

  private static boolean maps(ContainerDefinition container, int port) {
    return container.portMappings().stream().anyMatch(each -> each.containerPort() == port);
  }

  private static ContainerDefinition container(String name, TaskDefinition definition) {
    return definition.containerDefinitions().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            EcsException.invalid("The container %s does not exist in the task definition.", name));
  }

  /** Checks that another deployment may begin. */
  static void checkRoomForDeployment(Service service) {
    if (service.deployments().size() >= ServiceDetails.HISTORY_MAX) {
      throw EcsException.client(
          "The service %s has %d deployments, the limit. Wait until a scheduler has removed older"
              + " ones.",
          service.serviceName(), service.deployments().size());
    }
  }

  /** DNS ignores case and must not confuse two services. */
  static void checkName(ManagedService managed, Stream<ManagedService> sameToDns) {
    Service own = managed.service();
    List<ManagedService> others =
        sameToDns
            .filter(each ->
                !each.service().serviceName().equals(own.serviceName())
                    || !each.service().clusterArn().equals(own.clusterArn()))
            .filter(each -> hasTargets(each) || hasTargets(managed))
            .toList();
    if (!others.isEmpty()) {
      Service other = others.getFirst().service();
      throw EcsException.invalid(
          "DNS could not tell the service %s from %s in the cluster %s, and one of them has a load"
              + " balancer or a registry. Choose a name that differs in more than capital letters.",
          own.serviceName(), other.serviceName(), other.clusterName());
    }
  }

  private static boolean hasTargets(ManagedService service) {
    return service.revision().template().hasTargets();
  }
}
