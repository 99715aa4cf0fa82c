package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ServiceDeployment.Cause;
import dev.ordinal.manager.model.ServiceDeployment.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings and the deployment history of a service. They have a row of their own, beside that
 * of the {@link Service}.
 *
 * @param cluster its name
 * @param createdAt of the service; tells it from an earlier one of the same name
 * @param history the newest first
 * @param generation a hybrid clock. It grows by one with each new {@linkplain #goalOf goal}, and
 *     jumps to the time in milliseconds before the first start of each further hour
 * @param lostInstances the sorted IDs of the instances with tasks of the service that a scheduler
 *     has found lost
 */
@Internal
public record ServiceDetails(
    String cluster,
    String serviceName,
    Moment createdAt,
    ServiceSettings settings,
    List<ServiceDeployment> history,
    long generation,
    List<String> lostInstances) {
  /** Older entries stay only while they are in use, or are the last successful one. */
  public static final int HISTORY_MAX = 25;

  public ServiceDetails {
    Objects.requireNonNull(cluster, "cluster");
    Objects.requireNonNull(serviceName, "serviceName");
    history = Lists.copyOrEmpty(history);
    lostInstances = Lists.copyOrEmpty(lostInstances);
  }

  static ServiceDetails of(Service service, ServiceSettings settings) {
    return new ServiceDetails(
        service.clusterName(),
        service.serviceName(),
        service.createdAt(),
        settings,
        List.of(),
        0,
        List.of());
  }

  boolean belongsTo(Service service) {
    return createdAt.equals(service.createdAt());
  }

  /** The entry whose target revision has this ID. */
  public Optional<ServiceDeployment> deployment(String id) {
    return history.stream().filter(each -> each.id().equals(id)).findFirst();
  }

  /** The revision that the newest entry moves to, or rolls back to. */
  Optional<ServiceRevision> primary() {
    return history.stream()
        .findFirst()
        .flatMap(latest -> {
          ServiceDeployment.Rollback rollback = latest.outcome().rollback();
          return deployment(rollback == null ? latest.id() : rollback.revision());
        })
        .map(ServiceDeployment::target);
  }

  Optional<ServiceDeployment> lastSuccessful() {
    return history.stream().filter(each -> each.status() == Status.SUCCESSFUL).findFirst();
  }

  /** Adds an entry for {@code revision}, a deployment of {@code service}. */
  ServiceDetails beginning(ServiceRevision revision, Service service) {
    List<String> inUse = service.deployments().stream().map(Deployment::id).toList();
    List<String> sources = inUse.subList(inUse.indexOf(revision.id()) + 1, inUse.size());
    Optional<ServiceDeployment> successful = lastSuccessful();
    List<ServiceDeployment> all = new ArrayList<>();
    all.add(
        ServiceDeployment.begun(
            revision, sources, service.deploymentConfiguration(), settings.breaker()));
    for (ServiceDeployment each : history) {
      boolean isNeeded = inUse.contains(each.id()) || successful.equals(Optional.of(each));
      if (isNeeded || all.size() < HISTORY_MAX) {
        all.add(each.isInProgress() ? replaced(each, revision) : each);
      }
    }
    return new ServiceDetails(
        cluster, serviceName, createdAt, settings, all, generation, lostInstances);
  }

  private static ServiceDeployment replaced(ServiceDeployment old, ServiceRevision by) {
    String reason = "Replaced by the newer deployment %s.".formatted(by.id());
    return old.ended(Status.STOPPED, Cause.REPLACED, reason, by.createdAt());
  }

  ServiceDetails withLatest(ServiceDeployment latest) {
    List<ServiceDeployment> all = new ArrayList<>(history);
    all.set(0, latest);
    return new ServiceDetails(
        cluster, serviceName, createdAt, settings, all, generation, lostInstances);
  }

  ServiceDetails with(ServiceSettings others) {
    return new ServiceDetails(
        cluster, serviceName, createdAt, others, history, generation, lostInstances);
  }

  public ServiceDetails withGeneration(long other) {
    return new ServiceDetails(
        cluster, serviceName, createdAt, settings, history, other, lostInstances);
  }

  public ServiceDetails withLostInstances(List<String> ids) {
    return new ServiceDetails(cluster, serviceName, createdAt, settings, history, generation, ids);
  }

  /** What decides which tasks a service starts, and how many. */
  public static List<?> goalOf(Service service) {
    return List.of(
        service.isActive(),
        service.deployments().stream().limit(1).map(Deployment::id).toList(),
        service.desiredCount(),
        service.deploymentConfiguration());
  }
}
