package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ServiceDeployment.Cause;
import dev.ordinal.manager.model.ServiceDeployment.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A service with its settings and deployment history. The primary deployment of the service is
 * always the target of the {@linkplain #latest latest} entry, or the revision that this entry rolls
 * back to.
 */
@Internal
public record ManagedService(Service service, ServiceDetails details) {
  /** Returns a service of which nothing else is stored. */
  public static ManagedService of(Service service) {
    return of(service, null);
  }

  /**
   * Joins the two records of a service. Deployments that release 0.2.0 or older began have no entry
   * in the history, and get one.
   *
   * @param stored is ignored if it belongs to an earlier service of that name
   */
  public static ManagedService of(Service service, @Nullable ServiceDetails stored) {
    ServiceDetails details =
        stored != null && stored.belongsTo(service)
            ? stored
            : ServiceDetails.of(service, ServiceSettings.DEFAULTS);
    for (Deployment deployment : service.deployments().reversed()) {
      if (details.deployment(deployment.id()).isEmpty()) {
        ServiceRevision.Template template =
            details
                .primary()
                .map(ServiceRevision::template)
                .orElseGet(() -> ServiceRevision.Template.of(deployment.taskDefinition()))
                .with(deployment.taskDefinition(), service.loadBalancers());
        details =
            details.beginning(
                new ServiceRevision(deployment.id(), deployment.createdAt(), template), service);
        Optional<Moment> steady = steadyAt(service, deployment);
        if (steady.isPresent()) {
          details = details.withLatest(details.history().getFirst().completed(steady.get()));
        }
      }
    }
    return new ManagedService(service, details);
  }

  /**
   * When the events first report a steady state with {@code deployment} as the primary one. The
   * newest deployment has not been steady while older ones remain.
   */
  private static Optional<Moment> steadyAt(Service service, Deployment deployment) {
    List<Deployment> all = service.deployments();
    int index = all.indexOf(deployment);
    if (index == 0 && all.size() > 1) {
      return Optional.empty();
    }
    long replaced = index == 0 ? Long.MAX_VALUE : all.get(index - 1).createdAt().millis();
    return service.events().reversed().stream()
        .filter(Service.Event::isSteadyState)
        .map(Service.Event::createdAt)
        .filter(at -> at.millis() >= deployment.createdAt().millis() && at.millis() < replaced)
        .findFirst();
  }

  /** Returns a new service, whose first deployment is in progress. */
  public static ManagedService created(
      Service service, ServiceSettings settings, ServiceRevision.Template template) {
    Deployment first = service.deployments().getFirst();
    ServiceRevision revision = new ServiceRevision(first.id(), first.createdAt(), template);
    return new ManagedService(
        service, ServiceDetails.of(service, settings).beginning(revision, service));
  }

  public ServiceSettings settings() {
    return details.settings();
  }

  /** The newest entry of the history. */
  public ServiceDeployment latest() {
    return details.history().getFirst();
  }

  /** The revision of the primary deployment. */
  public ServiceRevision revision() {
    return revision(service.deployments().getFirst().id());
  }

  /** The revision of one of the service's deployments. */
  public ServiceRevision revision(String deployment) {
    return details.deployment(deployment).orElseThrow().target();
  }

  /** The revision of a task; the primary one if the task's own is no longer known. */
  public ServiceRevision revisionOf(Task task) {
    return details
        .deployment(String.valueOf(task.startedBy()))
        .map(ServiceDeployment::target)
        .orElseGet(this::revision);
  }

  /** Whether the circuit breaker or a user has ended this deployment. It starts no more tasks. */
  public boolean hasFailed(String deployment) {
    return details.deployment(deployment).filter(ServiceDeployment::hasFailed).isPresent();
  }

  /** Whether the primary deployment has failed, and was not rolled back. */
  public boolean isHalted() {
    return hasFailed(service.deployments().getFirst().id());
  }

  /** Whether both services were requested with the same settings. */
  public boolean asksTheSameAs(ManagedService other) {
    return service.asksTheSameAs(other.service)
        && revision().template().equals(other.revision().template())
        && settings().with(null).equals(other.settings().with(null));
  }

  /** Returns it with other events, counts or placement rules, or with fewer old deployments. */
  public ManagedService with(Service other) {
    return new ManagedService(other, details);
  }

  /** Returns it with other settings. They also apply to a deployment in progress. */
  public ManagedService with(ServiceSettings settings) {
    ServiceDeployment latest = latest();
    return new ManagedService(
        service,
        details
            .with(settings)
            .withLatest(
                latest.isInProgress()
                    ? latest.with(service.deploymentConfiguration(), settings.breaker())
                    : latest));
  }

  /** Returns it with other failure counts of the deployment or rollback in progress. */
  public ManagedService with(ServiceDeployment.Failures failures) {
    return with(latest().with(failures));
  }

  private ManagedService with(ServiceDeployment latest) {
    return new ManagedService(service, details.withLatest(latest));
  }

  /** Returns it with a new deployment, which replaces the others. */
  public ManagedService deploying(ServiceRevision.Template template, Moment now) {
    // The ID comes from the time, and must be new even if the clocks of managers differ.
    Moment begin = new Moment(Math.max(now.millis(), latest().target().createdAt().millis() + 1));
    Service next =
        service.deploying(template.taskDefinition(), begin).balancedBy(template.loadBalancers());
    ServiceRevision revision =
        new ServiceRevision(next.deployments().getFirst().id(), begin, template);
    return new ManagedService(next, details.beginning(revision, next));
  }

  /** Returns it with the latest deployment, or its rollback, marked successful. */
  public ManagedService completed(Moment now) {
    return with(latest().completed(now));
  }

  /** Returns it with the latest deployment stopped. Its tasks stay, and it starts no more. */
  public ManagedService stopped(Cause cause, String reason, Moment now) {
    return with(latest().ended(Status.STOPPED, cause, reason, now));
  }

  /** Returns it with the rollback of the latest deployment marked as failed. */
  public ManagedService rollbackFailed(String reason, Moment now) {
    return with(latest().ended(Status.ROLLBACK_FAILED, Cause.CIRCUIT_BREAKER, reason, now));
  }

  /**
   * The revision of the last successful deployment.
   *
   * @param exists whether the task definition with this ARN has not been deleted
   */
  public Optional<ServiceRevision> rollbackTarget(Predicate<String> exists) {
    return details
        .lastSuccessful()
        .map(ServiceDeployment::target)
        .filter(revision -> exists.test(revision.template().taskDefinition()));
  }

  /**
   * Returns it with the deployment of {@code revision} as the primary one again. That keeps its ID,
   * so its tasks go on running.
   */
  public ManagedService rollingBack(
      ServiceRevision revision, Cause cause, String reason, Moment now) {
    String definition = revision.template().taskDefinition();
    List<Deployment> all = new ArrayList<>();
    all.add(
        new Deployment(
            revision.id(),
            Deployment.Status.PRIMARY,
            definition,
            service.desiredCount(),
            revision.createdAt(),
            now));
    service.deployments().stream()
        .filter(each -> !each.id().equals(revision.id()))
        .forEach(each -> all.add(each.with(Deployment.Status.ACTIVE, each.desiredCount(), now)));
    return with(latest().rollingBack(revision.id(), cause, reason, now))
        .with(service.withDeployments(all).balancedBy(revision.template().loadBalancers()));
  }
}
