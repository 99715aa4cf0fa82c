package dev.ordinal.manager.api;

import static java.util.Objects.requireNonNullElse;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.DeploymentConfiguration;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.Service.Status;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.ServiceDemand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on services. They store what is requested; schedulers carry it out. */
record ServiceCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 10;

  /** Twice the limit of Amazon ECS. Every pass of a scheduler looks at all of them. */
  private static final int TASKS_MAX = 10_000;

  record Create(
      @Nullable String cluster,
      @Nullable String serviceName,
      @Nullable String taskDefinition,
      @Nullable Integer desiredCount,
      @Nullable List<LoadBalancer> loadBalancers,
      @Nullable String role,
      @Nullable Limits deploymentConfiguration,
      @Nullable List<PlacementConstraint> placementConstraints,
      @Nullable List<PlacementStrategy> placementStrategy,
      @Nullable String schedulingStrategy) {}

  record One(DescribedService service) {}

  /** Creates a service, or returns the existing one if the request is the same. */
  One create(Create asked, ApiRequest request) {
    String name = ApiRequest.name("service", ApiRequest.given(asked.serviceName(), "serviceName"));
    Moment now = site.now();
    // Not read in the transaction, where any change of any service would be a conflict.
    Catalog seen = site.store().current();
    return answer(
        site.change(draft -> {
          String cluster = draft.activeCluster(asked.cluster());
          Service fresh = service(draft, cluster, asked, now);
          Optional<Service> present =
              draft.service(cluster, name).filter(each -> each.status() != Status.INACTIVE);
          if (present.isEmpty()) {
            checkName(fresh, seen.servicesNamed(cluster, name));
            draft.put(cluster, fresh);
            draft.count(cluster, ClusterCounter.SERVICES, 1);
            return fresh;
          } else if (!present.get().isActive()) {
            throw EcsException.invalid("Unable to Start a service that is still Draining.");
          } else if (!present.get().asksTheSameAs(fresh)) {
            throw EcsException.invalid("Creation of service was not idempotent.");
          }
          return present.get();
        }));
  }

  /** DNS ignores case and must not confuse two services. */
  private static void checkName(Service fresh, Stream<Service> sameToDns) {
    sameToDns
        .filter(each ->
            !each.serviceName().equals(fresh.serviceName())
                || !each.clusterArn().equals(fresh.clusterArn()))
        .filter(each -> !each.loadBalancers().isEmpty() || !fresh.loadBalancers().isEmpty())
        .findFirst()
        .ifPresent(other -> {
          throw EcsException.invalid(
              "DNS could not tell the service %s from %s in the cluster %s, and one of them has"
                  + " a load balancer. Choose one that differs in more than capital letters.",
              fresh.serviceName(), other.serviceName(), other.clusterName());
        });
  }

  private static boolean isDaemon(Create asked) {
    return switch (asked.schedulingStrategy()) {
      case null -> false;
      case Service.REPLICA -> false;
      case Service.DAEMON -> true;
      case String other ->
          throw EcsException.invalid("schedulingStrategy is REPLICA or DAEMON, not %s.", other);
    };
  }

  /** The requested limits; the defaults depend on the strategy. */
  record Limits(@Nullable Integer maximumPercent, @Nullable Integer minimumHealthyPercent) {
    private static final Limits NONE = new Limits(null, null);
    private static final int ALL = 100;

    /** What is not requested stays. */
    private Limits or(DeploymentConfiguration present) {
      return new Limits(
          maximumPercent == null ? present.maximumPercent() : maximumPercent,
          minimumHealthyPercent == null ? present.minimumHealthyPercent() : minimumHealthyPercent);
    }

    /**
     * A daemon stops before the next one starts on its instance, so there are never more than 100
     * %.
     */
    private DeploymentConfiguration of(boolean daemon) {
      if (!daemon) {
        return new DeploymentConfiguration(maximumPercent, minimumHealthyPercent);
      } else if (maximumPercent != null && maximumPercent != ALL) {
        throw EcsException.invalid(
            "maximumPercent of the DAEMON strategy is 100, not %d.", maximumPercent);
      }
      return new DeploymentConfiguration(
          ALL, minimumHealthyPercent == null ? Integer.valueOf(0) : minimumHealthyPercent);
    }
  }

  /** The requested number of tasks; daemons have none. */
  private static int count(boolean daemon, @Nullable Integer asked) {
    if (daemon && asked != null) {
      throw EcsException.invalid(
          "The DAEMON strategy has one task on each instance: no desiredCount.");
    }
    return daemon ? 0 : checked(ApiRequest.given(asked, "desiredCount"));
  }

  private Service service(Draft draft, String cluster, Create asked, Moment now) {
    boolean daemon = isDaemon(asked);
    int count = count(daemon, asked.desiredCount());
    String name = String.valueOf(asked.serviceName());
    TaskDefinition definition =
        draft.usableDefinition(ApiRequest.given(asked.taskDefinition(), "taskDefinition"));
    Limits limits = asked.deploymentConfiguration();
    Service service =
        new Service(
            site.realm().arn(Realm.Kind.SERVICE, name),
            name,
            site.realm().arn(Realm.Kind.CLUSTER, cluster),
            Status.ACTIVE,
            count,
            definition.taskDefinitionArn(),
            (limits == null ? Limits.NONE : limits).of(daemon),
            Service.firstDeployment(definition.taskDefinitionArn(), count, now),
            List.of(),
            ApiRequest.orEmpty(asked.loadBalancers()),
            asked.role(),
            now,
            ApiRequest.orEmpty(asked.placementConstraints()),
            ApiRequest.orEmpty(asked.placementStrategy()),
            daemon ? Service.DAEMON : Service.REPLICA);
    check(service, definition);
    return service;
  }

  /** Checks that the placement rules and the load balancer of a service suit its definition. */
  private static void check(Service service, TaskDefinition definition) {
    ServiceDemand _ = ServiceDemand.of(service, definition);
    if (service.isDaemon() && !service.placementStrategy().isEmpty()) {
      throw EcsException.invalid("The DAEMON strategy leaves no choice for a placementStrategy.");
    }
    List<LoadBalancer> balancers = service.loadBalancers();
    if (balancers.size() > 1) {
      throw EcsException.invalid("A service has one load balancer at most, not several.");
    }
    for (LoadBalancer balancer : balancers) {
      if ((balancer.targetGroupArn() == null) == (balancer.loadBalancerName() == null)) {
        throw EcsException.invalid(
            "A load balancer has either a targetGroupArn or a loadBalancerName.");
      }
      String name = ApiRequest.given(balancer.containerName(), "containerName");
      int port = ApiRequest.given(balancer.containerPort(), "containerPort");
      ContainerDefinition container =
          definition.containerDefinitions().stream()
              .filter(each -> each.name().equals(name))
              .findFirst()
              .orElseThrow(() ->
                  EcsException.invalid(
                      "The container %s does not exist in the task definition.", name));
      if (container.portMappings().stream().noneMatch(each -> each.containerPort() == port)) {
        throw EcsException.invalid(
            "The container %s did not have a container port %d defined.", name, port);
      }
    }
  }

  private static int checked(int count) {
    if (count < 0 || count > TASKS_MAX) {
      throw EcsException.invalid("desiredCount is 0 to %d, not %d.", TASKS_MAX, count);
    }
    return count;
  }

  private One answer(Service service) {
    return new One(DescribedService.of(service, site.store().latest()));
  }

  record Update(
      @Nullable String cluster,
      @Nullable String service,
      @Nullable Integer desiredCount,
      @Nullable String taskDefinition,
      @Nullable Limits deploymentConfiguration,
      @Nullable List<PlacementConstraint> placementConstraints,
      @Nullable List<PlacementStrategy> placementStrategy,
      @Nullable Boolean forceNewDeployment) {}

  One update(Update asked, ApiRequest request) {
    String name = name(ApiRequest.given(asked.service(), "service"));
    Moment now = site.now();
    return answer(
        site.change(draft -> {
          String cluster = draft.activeCluster(asked.cluster());
          Service present = draft.service(cluster, name).orElseThrow(ServiceCalls::notFound);
          if (!present.isActive()) {
            throw new EcsException(EcsException.Kind.SERVICE_NOT_ACTIVE, "Service was not ACTIVE.");
          }
          Service updated = updated(draft, present, asked, now);
          draft.put(cluster, updated);
          return updated;
        }));
  }

  private static Service updated(Draft draft, Service present, Update asked, Moment now) {
    Limits limits = requireNonNullElse(asked.deploymentConfiguration(), Limits.NONE);
    Service updated =
        present.with(
            limits.or(present.deploymentConfiguration()).of(present.isDaemon()),
            requireNonNullElse(asked.placementConstraints(), present.placementConstraints()),
            requireNonNullElse(asked.placementStrategy(), present.placementStrategy()));
    if (asked.desiredCount() != null) {
      updated = updated.scaledTo(count(present.isDaemon(), asked.desiredCount()), now);
    } else if (!updated.equals(present)) {
      updated = updated.scaledTo(updated.desiredCount(), now);
    }
    TaskDefinition next =
        asked.taskDefinition() == null
            ? draft.definition(present.taskDefinition()).orElseThrow()
            : draft.usableDefinition(asked.taskDefinition());
    check(updated, next);
    String definition = next.taskDefinitionArn();
    boolean deploys =
        !definition.equals(present.taskDefinition())
            || Boolean.TRUE.equals(asked.forceNewDeployment());
    return deploys ? updated.deploying(definition, now) : updated;
  }

  record Delete(@Nullable String cluster, @Nullable String service, @Nullable Boolean force) {}

  /** Deletes a service. A scheduler then stops its tasks. */
  One delete(Delete asked, ApiRequest request) {
    // Not read in the transaction, where any report of any task would be a conflict.
    Catalog seen = site.store().current();
    Moment now = site.now();
    String name = name(ApiRequest.given(asked.service(), "service"));
    return answer(
        site.change(draft -> {
          String cluster = draft.activeCluster(asked.cluster());
          Service present =
              draft
                  .service(cluster, name)
                  .filter(each -> each.status() != Status.INACTIVE)
                  .orElseThrow(ServiceCalls::notFound);
          if (present.desiredCount() > 0 && !Boolean.TRUE.equals(asked.force())) {
            throw EcsException.invalid("The service cannot be stopped while it is scaled above 0.");
          }
          boolean hasTasks =
              seen.tasksByGroup(cluster).getOrDefault(present.group(), List.of()).stream()
                  .anyMatch(task -> !task.progress().isStopped());
          Service deleted =
              present.scaledTo(0, now).with(hasTasks ? Status.DRAINING : Status.INACTIVE);
          draft.put(cluster, deleted);
          if (present.isActive()) {
            draft.count(cluster, ClusterCounter.SERVICES, -1);
          }
          return deleted;
        }));
  }

  private static String name(String text) {
    return Realm.name(Realm.Kind.SERVICE, text);
  }

  private static EcsException notFound() {
    return new EcsException(EcsException.Kind.SERVICE_NOT_FOUND, "Service not found.");
  }

  record Describe(@Nullable String cluster, @Nullable List<String> services) {}

  record Several(List<DescribedService> services, List<Failure> failures) {}

  Several describe(Describe asked, ApiRequest request) {
    List<String> wanted = ApiRequest.given(asked.services(), "services", DESCRIBED_MAX);
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    Found<Service> found =
        Found.of(site.realm(), Realm.Kind.SERVICE, wanted, name -> catalog.service(cluster, name));
    return new Several(found.map(each -> DescribedService.of(each, catalog)), found.failures());
  }

  record Listing(@Nullable String cluster, @Nullable Integer maxResults, @Nullable String nextToken)
      implements Page.Asked {
    Listing {
      maxResults = requireNonNullElse(maxResults, DESCRIBED_MAX);
    }
  }

  record Arns(List<String> serviceArns, @Nullable String nextToken) {}

  Arns list(Listing asked, ApiRequest request) {
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    Stream<Service> listed = catalog.services(cluster).filter(Service::isActive);
    Page<Service> page = Page.of(listed, Service::serviceName, false, asked);
    return new Arns(page.items().stream().map(Service::serviceArn).toList(), page.nextToken());
  }
}
