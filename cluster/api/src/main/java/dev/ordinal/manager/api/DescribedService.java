package dev.ordinal.manager.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.NetworkConfiguration;
import dev.ordinal.manager.model.RolloutStatus;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.ServiceSettings;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service as the API returns it, with the numbers of its tasks. */
record DescribedService(
    @JsonUnwrapped @JsonIgnoreProperties({"deployments", "deploymentConfiguration", "events"})
        Service service,
    long runningCount,
    long pendingCount,
    List<OfDeployment> deployments,
    @JsonIgnoreProperties("subject") List<Service.Event> events,
    DeploymentOptions deploymentConfiguration,
    @JsonUnwrapped Capacity capacity,
    List<ServiceRevision.Registry> serviceRegistries,
    @JsonUnwrapped Settings settings,
    String currentServiceDeployment,
    List<ServiceCounts.OfRevision> currentServiceRevisions,
    @Nullable List<Tag> tags) {
  /** Where the tasks of a revision run, as it was requested. */
  record Capacity(
      @Nullable String launchType,
      @Nullable List<CapacityProviderStrategy> capacityProviderStrategy,
      @Nullable String platformVersion,
      @Nullable NetworkConfiguration networkConfiguration) {
    static Capacity of(ServiceRevision revision) {
      ServiceRevision.Template template = revision.template();
      List<CapacityProviderStrategy> strategy = template.capacityProviderStrategy();
      return new Capacity(
          template.effectiveLaunchType(),
          strategy.isEmpty() ? null : strategy,
          template.platformVersion(),
          template.networkConfiguration());
    }
  }

  /** The fields that come from {@link ServiceSettings}. */
  record Settings(
      int healthCheckGracePeriodSeconds,
      ServiceRequest.Controller deploymentController,
      boolean enableECSManagedTags,
      Tags.Propagation propagateTags,
      boolean enableExecuteCommand,
      String availabilityZoneRebalancing,
      String resourceManagementType) {
    static Settings of(ServiceSettings settings) {
      return new Settings(
          settings.healthCheckGracePeriodSeconds(),
          ServiceRequest.Controller.ECS,
          settings.enableECSManagedTags(),
          settings.propagateTags(),
          settings.enableExecuteCommand(),
          requireNonNullElse(settings.inert().availabilityZoneRebalancing(), "DISABLED"),
          ServiceCalls.Management.CUSTOMER.name());
    }
  }

  /** A deployment, likewise. */
  record OfDeployment(
      @JsonUnwrapped Deployment deployment,
      long runningCount,
      long pendingCount,
      @JsonUnwrapped RolloutStatus rollout,
      @JsonUnwrapped Capacity capacity,
      @Nullable Kept serviceConnectConfiguration) {}

  /**
   * Describes a service.
   *
   * @param tags null: they were not asked for
   */
  static DescribedService of(ManagedService managed, Catalog catalog, @Nullable List<Tag> tags) {
    ServiceCounts counts = ServiceCounts.of(managed.service(), catalog);
    Service service = counts.service();
    return new DescribedService(
        service,
        counts.count(TaskStatus.RUNNING),
        counts.count(TaskStatus.PENDING),
        service.deployments().stream().map(each -> of(managed, each, counts, catalog)).toList(),
        service.events(),
        DeploymentOptions.of(service.deploymentConfiguration(), managed.settings()),
        Capacity.of(managed.revision()),
        managed.revision().template().serviceRegistries(),
        Settings.of(managed.settings()),
        DeploymentArn.of(DeploymentArn.DEPLOYMENT, service, managed.latest().id()),
        service.deployments().stream().map(each -> counts.revision(each.id())).toList(),
        tags);
  }

  private static OfDeployment of(
      ManagedService service, Deployment deployment, ServiceCounts counts, Catalog catalog) {
    ServiceConnect connect = FeatureRows.of(catalog, service.service(), deployment.id()).connect();
    Kept last = service.settings().inert().serviceConnectConfiguration();
    Kept disabled = ServiceRequest.isOn(last, "enabled") ? null : last;
    return new OfDeployment(
        deployment,
        counts.count(deployment.id(), TaskStatus.RUNNING),
        counts.count(deployment.id(), TaskStatus.PENDING),
        RolloutStatus.of(service, deployment.id()),
        Capacity.of(service.revision(deployment.id())),
        connect == null ? disabled : connect.sent());
  }
}
