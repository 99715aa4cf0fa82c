package dev.ordinal.manager.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.ServiceDeployment.Cause;
import dev.ordinal.manager.model.ServiceDeployment.Status;
import dev.ordinal.manager.model.ServiceRevision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations on the deployment history of services. */
record DeploymentCalls(ApiContext site) {
  private static final int DESCRIBED_MAX = 20;

  /** Those of ECS, some of which no deployment has here. */
  private static final String STATUSES =
      "PENDING|SUCCESSFUL|STOPPED|STOP_REQUESTED|IN_PROGRESS|ROLLBACK_REQUESTED"
          + "|ROLLBACK_IN_PROGRESS|ROLLBACK_SUCCESSFUL|ROLLBACK_FAILED";

  record Period(@Nullable Moment before, @Nullable Moment after) {
    private boolean has(Moment moment) {
      return (before == null || moment.millis() <= before.millis())
          && (after == null || moment.millis() >= after.millis());
    }
  }

  record Listing(
      @Nullable String cluster,
      @Nullable String service,
      @Nullable List<String> status,
      @Nullable Period createdAt,
      @Nullable Integer maxResults,
      @Nullable String nextToken)
      implements Page.Asked {
    Listing {
      maxResults = requireNonNullElse(maxResults, DESCRIBED_MAX);
    }

    @Nullable String clusterMeant() {
      return cluster != null || service == null
          ? cluster
          : Realm.cluster(Realm.Kind.SERVICE, service).orElse(null);
    }
  }

  record Brief(
      @JsonUnwrapped DescribedServiceDeployment.Head head, String targetServiceRevisionArn) {}

  record Briefs(List<Brief> serviceDeployments, @Nullable String nextToken) {}

  /** Lists the history of a service, the newest entry first. */
  Briefs list(Listing asked, ApiRequest request) {
    String text = ApiRequest.given(asked.service(), "service");
    List<String> statuses = ApiRequest.orEmpty(asked.status());
    for (String status : statuses) {
      if (!status.matches(STATUSES)) {
        throw EcsException.invalid("status is one of %s, not %s.", STATUSES, status);
      }
    }
    Catalog catalog = site.read(request);
    String cluster = catalog.activeCluster(asked.clusterMeant());
    ManagedService managed = ServiceCalls.existing(catalog, cluster, text);
    Stream<ServiceDeployment> listed =
        managed.details().history().stream()
            .filter(each -> statuses.isEmpty() || statuses.contains(each.status().name()))
            .filter(each ->
                asked.createdAt() == null || asked.createdAt().has(each.target().createdAt()))
            .sorted(Comparator.comparing(ServiceDeployment::id));
    Page<ServiceDeployment> page = Page.of(listed, ServiceDeployment::id, false, asked);
    return new Briefs(
        page.items().stream().map(each -> brief(managed.service(), each)).toList(),
        page.nextToken());
  }

  private static Brief brief(Service service, ServiceDeployment deployment) {
    return new Brief(
        DescribedServiceDeployment.Head.of(service, deployment),
        DeploymentArn.of(DeploymentArn.REVISION, service, deployment.id()));
  }

  record Describe(@Nullable List<String> serviceDeploymentArns) {
    Stream<String> clusters() {
      return ApiRequest.given(serviceDeploymentArns, "serviceDeploymentArns", DESCRIBED_MAX)
          .stream()
          .map(arn -> DeploymentArn.parse(DeploymentArn.DEPLOYMENT, arn).cluster());
    }
  }

  record Deployments(List<DescribedServiceDeployment> serviceDeployments, List<Failure> failures) {}

  Deployments describe(Describe asked, ApiRequest request) {
    List<String> arns =
        ApiRequest.given(asked.serviceDeploymentArns(), "serviceDeploymentArns", DESCRIBED_MAX);
    Catalog catalog = site.read(request);
    Found<DeploymentArn.Entry> found = find(catalog, DeploymentArn.DEPLOYMENT, arns);
    return new Deployments(
        found.map(each -> DescribedServiceDeployment.of(each, catalog)), found.failures());
  }

  private static Found<DeploymentArn.Entry> find(Catalog catalog, String kind, List<String> arns) {
    Found<DeploymentArn.Entry> found = new Found<>(new ArrayList<>(), new ArrayList<>());
    for (String arn : arns) {
      DeploymentArn.parse(kind, arn)
          .find(catalog)
          .ifPresentOrElse(
              found.items()::add, () -> found.failures().add(new Failure(arn, Failure.MISSING)));
    }
    return found;
  }

  record DescribeRevisions(@Nullable List<String> serviceRevisionArns) {
    Stream<String> clusters() {
      return ApiRequest.given(serviceRevisionArns, "serviceRevisionArns", DESCRIBED_MAX).stream()
          .map(arn -> DeploymentArn.parse(DeploymentArn.REVISION, arn).cluster());
    }
  }

  record Image(String containerName, String image) {}

  record Revision(
      String serviceRevisionArn,
      String serviceArn,
      String clusterArn,
      String taskDefinition,
      @JsonUnwrapped DescribedService.Capacity capacity,
      List<Service.LoadBalancer> loadBalancers,
      List<ServiceRevision.Registry> serviceRegistries,
      List<Image> containerImages,
      Moment createdAt,
      @Nullable Kept monitoring) {}

  record Revisions(List<Revision> serviceRevisions, List<Failure> failures) {}

  Revisions describeRevisions(DescribeRevisions asked, ApiRequest request) {
    List<String> arns =
        ApiRequest.given(asked.serviceRevisionArns(), "serviceRevisionArns", DESCRIBED_MAX);
    Catalog catalog = site.read(request);
    Found<DeploymentArn.Entry> found = find(catalog, DeploymentArn.REVISION, arns);
    return new Revisions(found.map(each -> revision(each, catalog)), found.failures());
  }

  private static Revision revision(DeploymentArn.Entry entry, Catalog catalog) {
    Service service = entry.service().service();
    ServiceRevision revision = entry.deployment().target();
    ServiceRevision.Template template = revision.template();
    return new Revision(
        DeploymentArn.of(DeploymentArn.REVISION, service, revision.id()),
        service.serviceArn(),
        service.clusterArn(),
        template.taskDefinition(),
        DescribedService.Capacity.of(revision),
        template.loadBalancers(),
        template.serviceRegistries(),
        catalog.definition(template.taskDefinition()).stream()
            .flatMap(definition -> definition.containerDefinitions().stream())
            .map(container -> new Image(container.name(), container.image()))
            .toList(),
        revision.createdAt(),
        entry.service().settings().inert().monitoring());
  }

  /** What becomes of a deployment that a user stops. */
  enum StopType {
    /** It starts no more tasks. */
    ABORT,
    /** The service returns to its last successful deployment. */
    ROLLBACK
  }

  record Stop(@Nullable String serviceDeploymentArn, @Nullable String stopType) {
    DeploymentArn arn() {
      return DeploymentArn.parse(
          DeploymentArn.DEPLOYMENT, ApiRequest.given(serviceDeploymentArn, "serviceDeploymentArn"));
    }
  }

  record Stopped(String serviceDeploymentArn) {}

  /** Stops a deployment in progress. Repeating the request changes nothing. */
  Stopped stop(Stop asked, ApiRequest request) {
    String text = ApiRequest.given(asked.serviceDeploymentArn(), "serviceDeploymentArn");
    DeploymentArn arn = asked.arn();
    StopType type = ApiRequest.constant(StopType.class, asked.stopType(), StopType.ROLLBACK);
    Moment now = site.now();
    return site.change(draft -> {
      DeploymentArn.Entry entry =
          arn.find(draft)
              .orElseThrow(() ->
                  new EcsException(
                      EcsException.Kind.SERVICE_DEPLOYMENT_NOT_FOUND,
                      "There is no service deployment %s.",
                      text));
      ServiceRecords.requireOwner(request.rights(), draft, entry.service().service());
      if (!isStoppedAlready(entry.deployment(), type)) {
        ManagedService stopped = stopped(draft, entry, type, now);
        String event =
            "(service %s) (deployment %s) deployment stopped by user."
                .formatted(arn.service(), entry.deployment().id());
        Service told =
            stopped
                .service()
                .telling(request.newId(0), now, event, EventSubject.of(ServiceAction.OTHER));
        ServiceRecords.put(draft, stopped.with(told));
      }
      return new Stopped(text);
    });
  }

  private static boolean isStoppedAlready(ServiceDeployment deployment, StopType type) {
    ServiceDeployment.Outcome outcome = deployment.outcome();
    boolean isByUser = outcome.cause() == Cause.USER;
    return switch (type) {
      case ABORT -> isByUser && outcome.rollback() == null;
      case ROLLBACK -> outcome.rollback() != null && (isByUser || deployment.isInProgress());
    };
  }

  private static ManagedService stopped(
      Catalog catalog, DeploymentArn.Entry entry, StopType type, Moment now) {
    ManagedService service = entry.service();
    if (entry.deployment().status() != Status.IN_PROGRESS) {
      throw new EcsException(
          EcsException.Kind.CONFLICT,
          "The service deployment is %s. Only one that is IN_PROGRESS can be stopped.",
          entry.deployment().status());
    } else if (type == StopType.ABORT) {
      return service.stopped(Cause.USER, "Service deployment stopped by user.", now);
    }
    ServiceRevision earlier =
        service
            .rollbackTarget(definition -> catalog.definition(definition).isPresent())
            .orElseThrow(() ->
                new EcsException(
                    EcsException.Kind.CONFLICT,
                    "No successful deployment is left to roll back to. Use the stopType ABORT, or"
                        + " update the service."));
    return service.rollingBack(earlier, Cause.USER, "Service deployment rolled back by user.", now);
  }
}
