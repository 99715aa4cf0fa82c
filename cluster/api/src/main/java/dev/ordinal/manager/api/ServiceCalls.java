package dev.ordinal.manager.api;

import static java.util.Objects.requireNonNullElse;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.CommonNames;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.ClientToken;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.NetworkConfiguration;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.Service.Status;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.ServiceRevision.Registry;
import dev.ordinal.manager.model.ServiceRevision.Template;
import dev.ordinal.manager.model.ServiceSettings;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on services. They store what is requested; schedulers carry it out. */
record ServiceCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 10;

  record Create(
      @Nullable String cluster,
      @Nullable String serviceName,
      @Nullable String taskDefinition,
      @Nullable Integer desiredCount,
      @Nullable String schedulingStrategy,
      @Nullable String launchType,
      @Nullable String role,
      @Nullable String clientToken,
      @Nullable List<Tag> tags,
      @Nullable List<PlacementConstraint> placementConstraints,
      @Nullable List<PlacementStrategy> placementStrategy,
      @Nullable DeploymentOptions deploymentConfiguration,
      @Nullable Controller deploymentController,
      @Nullable List<LoadBalancer> loadBalancers,
      @Nullable List<Registry> serviceRegistries,
      @Nullable List<CapacityProviderStrategy> capacityProviderStrategy,
      @Nullable String platformVersion,
      @Nullable NetworkConfiguration networkConfiguration,
      @Nullable Integer healthCheckGracePeriodSeconds,
      @Nullable Boolean enableECSManagedTags,
      @Nullable String propagateTags,
      @Nullable Boolean enableExecuteCommand,
      @Nullable String availabilityZoneRebalancing,
      @Nullable Kept serviceConnectConfiguration,
      @Nullable Kept monitoring)
      implements ServiceRequest {}

  record One(DescribedService service) {}

  /** Creates a service, or returns the existing one if the request is the same. */
  One create(Create asked, ApiRequest request) {
    String name = ApiRequest.name("service", ApiRequest.given(asked.serviceName(), "serviceName"));
    asked.check();
    List<Tag> given = Tags.checked(asked.tags());
    ClientToken token = ApiRequest.clientToken(asked.clientToken(), asked);
    Moment now = site.now();
    // Not read in the transaction, where any change of any service would be a conflict.
    Catalog seen = site.store().current();
    ServiceAdmission admission =
        new ServiceAdmission(seen, request.rights().in(Cluster.nameIn(asked.cluster())));
    List<Tag> tags = admission.tagsOfNew(given);
    ManagedService created =
        site.change(draft -> {
          String cluster = draft.activeCluster(asked.cluster());
          Optional<ManagedService> present =
              ServiceRecords.find(draft, cluster, name)
                  .filter(each -> each.service().status() != Status.INACTIVE);
          present.ifPresent(
              each -> ServiceRecords.requireOwner(request.rights(), draft, each.service()));
          if (present.isPresent() && !present.get().service().isActive()) {
            throw EcsException.invalid("Unable to Start a service that is still Draining.");
          } else if (present.filter(each -> isCreatedBy(each, token)).isPresent()) {
            return present.get();
          }
          ManagedService fresh = fresh(draft, cluster, asked, request.rights(), now);
          admission.admit(draft, fresh, tags);
          ResourceName resource = ResourceName.ofService(cluster, name);
          if (present.isEmpty()) {
            checkName(fresh, seen);
            ServiceRecords.put(draft, fresh.with(fresh.settings().with(token)));
            TaskDefinition definition = draft.usableDefinition(fresh.service().taskDefinition());
            ServiceConnect connect =
                ServiceConnectRequest.resolve(
                    asked.serviceConnectConfiguration(), draft, cluster, definition);
            admission.requireNamespaces(draft, null, fresh, connect);
            admission.checkVolumes(draft, fresh.service(), tags, List.of());
            CommonNames.begin(draft, fresh.service(), tags);
            beginFeatures(draft, fresh, connect);
            draft.setTags(resource, tags);
            draft.count(cluster, ClusterCounter.SERVICES, 1);
            return fresh;
          } else if (!present.get().asksTheSameAs(fresh) || !draft.tags(resource).equals(tags)) {
            throw EcsException.invalid("Creation of service was not idempotent.");
          }
          return present.get();
        });
    return answer(created, tags.isEmpty() ? null : tags);
  }

  /** Stores the features of the deployment that begins. */
  private void beginFeatures(
      Draft draft, ManagedService managed, @Nullable ServiceConnect connect) {
    Service service = managed.service();
    if (connect != null) {
      FeatureRows.guardDeployments(draft, service.clusterName());
      ServiceConnectRequest.check(
          connect,
          service,
          draft.definition(service.taskDefinition()).orElseThrow(),
          site.store().await(draft.order()));
    }
    FeatureRows.put(
        draft,
        managed,
        managed.revision().id(),
        new DeploymentFeatures(connect, managed.settings().rebalances(), new TreeMap<>()));
  }

  private static boolean isCreatedBy(ManagedService service, @Nullable ClientToken token) {
    ClientToken first = service.settings().clientToken();
    return first != null && first.isRepeatedBy(token, service.service().serviceArn());
  }

  private static void checkName(ManagedService managed, Catalog seen) {
    Service service = managed.service();
    ServiceRules.checkName(
        managed,
        seen.servicesNamed(service.clusterName(), service.serviceName())
            .map(each -> ServiceRecords.joined(seen, each)));
  }

  private static boolean isDaemon(@Nullable String schedulingStrategy) {
    return switch (schedulingStrategy) {
      case null -> false;
      case Service.REPLICA -> false;
      case Service.DAEMON -> true;
      case String other ->
          throw EcsException.invalid("schedulingStrategy is REPLICA or DAEMON, not %s.", other);
    };
  }

  private ManagedService fresh(
      Draft draft, String cluster, Create asked, Rights rights, Moment now) {
    boolean daemon = isDaemon(asked.schedulingStrategy());
    int count = ServiceRules.count(daemon, asked.desiredCount());
    String name = String.valueOf(asked.serviceName());
    TaskDefinition definition =
        draft.usableDefinition(ApiRequest.given(asked.taskDefinition(), "taskDefinition"));
    DefinitionRights.requireUse(rights, definition);
    String arn = definition.taskDefinitionArn();
    Service service =
        new Service(
            draft.arnFormat(site.realm()).service(cluster, name),
            name,
            site.realm().arn(Realm.Kind.CLUSTER, cluster),
            Status.ACTIVE,
            count,
            arn,
            asked.options().limits(DeploymentOptions.defaultLimits(daemon), daemon),
            Service.firstDeployment(arn, count, now),
            List.of(),
            ApiRequest.orEmpty(asked.loadBalancers()),
            asked.role(),
            now,
            ApiRequest.orEmpty(asked.placementConstraints()),
            ApiRequest.orEmpty(asked.placementStrategy()),
            daemon ? Service.DAEMON : Service.REPLICA);
    String launchType = TaskCalls.launchType(asked.launchType());
    List<CapacityProviderStrategy> strategy =
        draft.settings(cluster).strategyFor(launchType, asked.capacityProviderStrategy());
    Template template = asked.template(Template.of(arn), arn).on(launchType, strategy);
    ManagedService managed =
        ManagedService.created(service, asked.settings(ServiceSettings.DEFAULTS), template);
    ServiceRules.check(managed, definition);
    ServiceRules.checkLevel(draft, service);
    return managed;
  }

  private One answer(ManagedService service, @Nullable List<Tag> tags) {
    return new One(DescribedService.of(service, site.store().latest(), tags));
  }

  record Update(
      @Nullable String cluster,
      @Nullable String service,
      @Nullable Integer desiredCount,
      @Nullable String taskDefinition,
      @Nullable Boolean forceNewDeployment,
      @Nullable List<PlacementConstraint> placementConstraints,
      @Nullable List<PlacementStrategy> placementStrategy,
      @Nullable DeploymentOptions deploymentConfiguration,
      @Nullable Controller deploymentController,
      @Nullable List<LoadBalancer> loadBalancers,
      @Nullable List<Registry> serviceRegistries,
      @Nullable List<CapacityProviderStrategy> capacityProviderStrategy,
      @Nullable String platformVersion,
      @Nullable NetworkConfiguration networkConfiguration,
      @Nullable Integer healthCheckGracePeriodSeconds,
      @Nullable Boolean enableECSManagedTags,
      @Nullable String propagateTags,
      @Nullable Boolean enableExecuteCommand,
      @Nullable String availabilityZoneRebalancing,
      @Nullable Kept serviceConnectConfiguration,
      @Nullable Kept monitoring)
      implements ServiceRequest {}

  /**
   * Changes the fields that are given. A change of the {@link Template} or of Service Connect
   * begins a deployment.
   */
  One update(Update asked, ApiRequest request) {
    String text = ApiRequest.given(asked.service(), "service");
    asked.check();
    Moment now = site.now();
    ManagedService updated =
        site.change(draft -> {
          ManagedService present = existing(draft, draft.activeCluster(asked.cluster()), text);
          if (!present.service().isActive()) {
            throw new EcsException(EcsException.Kind.SERVICE_NOT_ACTIVE, "Service was not ACTIVE.");
          }
          ManagedService next = updated(draft, present, asked, request.rights(), now);
          if (next.revision().template().hasTargets()
              && !present.revision().template().hasTargets()) {
            checkName(next, site.store().latest());
          }
          ServiceRecords.put(draft, next);
          return next;
        });
    return answer(updated, null);
  }

  private ManagedService updated(
      Draft draft, ManagedService present, Update asked, Rights rights, Moment now) {
    ServiceAdmission.requireUpdate(rights, draft, present.service());
    Template before = present.revision().template();
    TaskDefinition definition =
        asked.taskDefinition() == null
            ? draft.definition(before.taskDefinition()).orElseThrow()
            : draft.usableDefinition(asked.taskDefinition());
    if (!definition.taskDefinitionArn().equals(before.taskDefinition())) {
      DefinitionRights.requireUse(rights, definition);
    }
    // Only validates it: an empty strategy means the launch type here, not the cluster's default.
    var _ =
        draft
            .settings(present.service().clusterName())
            .strategyFor(null, asked.capacityProviderStrategy());
    Template template = asked.template(before, definition.taskDefinitionArn());
    ManagedService updated = present.with(scaled(present.service(), asked, now));
    ServiceConnect connected =
        FeatureRows.of(draft, present.service(), present.revision().id()).connect();
    ServiceConnect connect =
        asked.serviceConnectConfiguration() == null
            ? connected
            : ServiceConnectRequest.resolve(
                asked.serviceConnectConfiguration(),
                draft,
                present.service().clusterName(),
                definition);
    boolean deploys =
        !template.equals(before)
            || !Objects.equals(connect, connected)
            || Boolean.TRUE.equals(asked.forceNewDeployment());
    if (deploys) {
      ServiceRules.checkRoomForDeployment(present.service());
      updated = updated.deploying(template, now);
    }
    updated = updated.with(asked.settings(present.settings()));
    ServiceRules.check(updated, definition);
    if (!updated.service().placementStrategy().equals(present.service().placementStrategy())) {
      ServiceRules.checkLevel(draft, updated.service());
    }
    boolean grows = updated.service().desiredCount() > present.service().desiredCount();
    if (deploys || (grows && ServiceAdmission.lacksLimits(rights, draft, present.service()))) {
      ServiceAdmission admission =
          new ServiceAdmission(
              site.store().await(draft.order()), rights.in(present.service().clusterName()));
      admission.confine(draft, present, updated);
      admission.requireNamespaces(draft, present, updated, connect);
    }
    if (deploys) {
      beginFeatures(draft, updated, connect);
    }
    return updated;
  }

  /** Returns the service with the requested count, limits and placement rules. */
  private static Service scaled(Service present, Update asked, Moment now) {
    Service updated =
        present.with(
            asked.options().limits(present.deploymentConfiguration(), present.isDaemon()),
            requireNonNullElse(asked.placementConstraints(), present.placementConstraints()),
            requireNonNullElse(asked.placementStrategy(), present.placementStrategy()));
    if (asked.desiredCount() != null) {
      return updated.scaledTo(ServiceRules.count(present.isDaemon(), asked.desiredCount()), now);
    }
    return updated.equals(present) ? present : updated.scaledTo(updated.desiredCount(), now);
  }

  record Delete(@Nullable String cluster, @Nullable String service, @Nullable Boolean force) {}

  /** Deletes a service. A scheduler then stops its tasks. */
  One delete(Delete asked, ApiRequest request) {
    // Not read in the transaction, where any report of any task would be a conflict.
    Catalog seen = site.store().current();
    Moment now = site.now();
    String text = ApiRequest.given(asked.service(), "service");
    ManagedService deleted =
        site.change(draft -> {
          String cluster = draft.activeCluster(asked.cluster());
          ManagedService managed = existing(draft, cluster, text);
          Service present = managed.service();
          ServiceRecords.requireOwner(request.rights(), draft, present);
          if (present.status() == Status.INACTIVE) {
            throw notFound();
          } else if (present.desiredCount() > 0 && !Boolean.TRUE.equals(asked.force())) {
            throw EcsException.invalid("The service cannot be stopped while it is scaled above 0.");
          }
          boolean hasTasks = seen.liveTaskCount(cluster, present.group()) > 0;
          ManagedService next =
              managed.with(
                  present.scaledTo(0, now).with(hasTasks ? Status.DRAINING : Status.INACTIVE));
          if (next.latest().isInProgress()) {
            next = next.stopped(ServiceDeployment.Cause.USER, "The service was deleted.", now);
          }
          ServiceRecords.put(draft, next);
          if (present.isActive()) {
            draft.count(cluster, ClusterCounter.SERVICES, -1);
          }
          return next;
        });
    return answer(deleted, null);
  }

  /** The service with this name or ARN; throws {@link EcsException} if there is none. */
  static ManagedService existing(Catalog catalog, String cluster, String text) {
    return ServiceRecords.find(catalog, cluster, Realm.nameIn(cluster, Realm.Kind.SERVICE, text))
        .orElseThrow(ServiceCalls::notFound);
  }

  private static EcsException notFound() {
    return new EcsException(EcsException.Kind.SERVICE_NOT_FOUND, "Service not found.");
  }

  record Describe(
      @Nullable String cluster, @Nullable List<String> services, @Nullable List<String> include) {}

  record Several(List<DescribedService> services, List<Failure> failures) {}

  Several describe(Describe asked, ApiRequest request) {
    List<String> wanted = ApiRequest.given(asked.services(), "services", DESCRIBED_MAX);
    List<String> include = ApiRequest.include(asked.include(), "TAGS");
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    Found<ManagedService> found =
        Found.in(
            catalog.arnFormat(site.realm()),
            cluster,
            Realm.Kind.SERVICE,
            wanted,
            name -> ServiceRecords.find(catalog, cluster, name));
    return new Several(
        found.map(each -> {
          ResourceName resource = ResourceName.ofService(cluster, each.service().serviceName());
          return DescribedService.of(
              each, catalog, ApiRequest.includedTags(include, catalog, resource));
        }),
        found.failures());
  }

  /** Who manages the resources of a service. No service here is managed by ECS. */
  enum Management {
    CUSTOMER,
    ECS
  }

  record Listing(
      @Nullable String cluster,
      @Nullable String launchType,
      @Nullable String schedulingStrategy,
      @Nullable String resourceManagementType,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {
    Listing {
      maxResults = requireNonNullElse(maxResults, DESCRIBED_MAX);
    }
  }

  record Arns(List<String> serviceArns, @Nullable String nextToken) {}

  Arns list(Listing asked, ApiRequest request) {
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.cluster());
    boolean daemons = isDaemon(asked.schedulingStrategy());
    String launchType = TaskCalls.launchType(asked.launchType());
    Management management =
        ApiRequest.constant(Management.class, asked.resourceManagementType(), Management.CUSTOMER);
    Stream<Service> listed =
        catalog
            .servicesFrom(cluster, asked.after())
            .filter(each -> each.isActive() && management == Management.CUSTOMER)
            .filter(each -> asked.schedulingStrategy() == null || each.isDaemon() == daemons)
            .filter(each -> launchType == null || launchType.equals(launchType(catalog, each)));
    Page<Service> page = Page.of(listed, Service::serviceName, false, asked);
    return new Arns(page.items().stream().map(Service::serviceArn).toList(), page.nextToken());
  }

  private static @Nullable String launchType(Catalog catalog, Service service) {
    return ServiceRecords.joined(catalog, service).revision().template().effectiveLaunchType();
  }
}
