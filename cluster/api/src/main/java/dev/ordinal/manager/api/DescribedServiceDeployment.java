package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.CircuitBreaker;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDeployment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry of the deployment history, as DescribeServiceDeployments returns it. */
record DescribedServiceDeployment(
    @JsonUnwrapped Head head,
    @Nullable Moment stoppedAt,
    Moment updatedAt,
    List<ServiceCounts.OfRevision> sourceServiceRevisions,
    ServiceCounts.OfRevision targetServiceRevision,
    DeploymentOptions deploymentConfiguration,
    @Nullable Rollback rollback,
    Breaker deploymentCircuitBreaker) {
  /** The fields that ListServiceDeployments returns too. */
  record Head(
      String serviceDeploymentArn,
      String serviceArn,
      String clusterArn,
      Moment createdAt,
      Moment startedAt,
      @Nullable Moment finishedAt,
      ServiceDeployment.Status status,
      @Nullable String statusReason) {
    static Head of(Service service, ServiceDeployment deployment) {
      return new Head(
          DeploymentArn.of(DeploymentArn.DEPLOYMENT, service, deployment.id()),
          service.serviceArn(),
          service.clusterArn(),
          deployment.target().createdAt(),
          deployment.target().createdAt(),
          deployment.isInProgress() ? null : deployment.outcome().updatedAt(),
          deployment.status(),
          deployment.outcome().statusReason());
    }
  }

  record Rollback(String reason, Moment startedAt, String serviceRevisionArn) {}

  record Breaker(String status, int failureCount, long threshold) {}

  static DescribedServiceDeployment of(DeploymentArn.Entry entry, Catalog catalog) {
    ServiceCounts counts = ServiceCounts.of(entry.service().service(), catalog);
    Service service = counts.service();
    ServiceDeployment deployment = entry.deployment();
    ServiceDeployment.Outcome outcome = deployment.outcome();
    ServiceDeployment.Rollback back = outcome.rollback();
    return new DescribedServiceDeployment(
        Head.of(service, deployment),
        outcome.status() == ServiceDeployment.Status.STOPPED ? outcome.updatedAt() : null,
        outcome.updatedAt(),
        deployment.sources().stream().map(counts::revision).toList(),
        counts.revision(deployment.id()),
        DeploymentOptions.of(deployment.limits(), deployment.circuitBreaker()),
        back == null
            ? null
            : new Rollback(
                back.reason(),
                back.startedAt(),
                DeploymentArn.of(DeploymentArn.REVISION, service, back.revision())),
        breaker(deployment, service.desiredCount()));
  }

  private static Breaker breaker(ServiceDeployment deployment, int desiredCount) {
    CircuitBreaker breaker = deployment.circuitBreaker();
    String status;
    if (!breaker.enable()) {
      status = "DISABLED";
    } else if (deployment.outcome().cause() == ServiceDeployment.Cause.CIRCUIT_BREAKER) {
      status = "TRIGGERED";
    } else {
      status = deployment.isInProgress() ? "MONITORING" : "MONITORING_COMPLETE";
    }
    return new Breaker(
        status,
        breaker.failureCount(deployment.outcome().failures()),
        breaker.threshold(desiredCount));
  }
}
