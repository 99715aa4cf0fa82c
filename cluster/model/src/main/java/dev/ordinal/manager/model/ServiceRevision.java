package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the tasks of one deployment are. A revision never changes.
 *
 * @param id that of its {@link Deployment}
 */
@Internal
public record ServiceRevision(String id, Moment createdAt, Template template) {
  /**
   * The settings of a service that only a new deployment changes.
   *
   * @param launchType as requested; it applies while there is no capacity provider strategy
   */
  public record Template(
      String taskDefinition,
      List<Service.LoadBalancer> loadBalancers,
      List<Registry> serviceRegistries,
      @Nullable String launchType,
      List<CapacityProviderStrategy> capacityProviderStrategy,
      @Nullable String platformVersion,
      @Nullable NetworkConfiguration networkConfiguration) {
    public Template {
      loadBalancers = Lists.copyOrEmpty(loadBalancers);
      serviceRegistries = Lists.copyOrEmpty(serviceRegistries);
      capacityProviderStrategy = Lists.copyOrEmpty(capacityProviderStrategy);
    }

    /** With the defaults for everything but the definition. */
    public static Template of(String taskDefinition) {
      return new Template(taskDefinition, List.of(), List.of(), null, List.of(), null, null);
    }

    Template with(String definition, List<Service.LoadBalancer> balancers) {
      return new Template(
          definition,
          balancers,
          serviceRegistries,
          launchType,
          capacityProviderStrategy,
          platformVersion,
          networkConfiguration);
    }

    public Template on(@Nullable String type, List<CapacityProviderStrategy> strategy) {
      return new Template(
          taskDefinition,
          loadBalancers,
          serviceRegistries,
          type,
          strategy,
          platformVersion,
          networkConfiguration);
    }

    /** The launch type that applies; null: the capacity provider strategy does. */
    public @Nullable String effectiveLaunchType() {
      return capacityProviderStrategy.isEmpty()
          ? Objects.requireNonNullElse(launchType, "EC2")
          : null;
    }

    /** Whether its tasks are published as targets. */
    public boolean hasTargets() {
      return !loadBalancers.isEmpty() || !serviceRegistries.isEmpty();
    }
  }

  /**
   * Asks for the tasks to be published by DNS.
   *
   * @param port the container port for SRV records, as tasks in network mode {@code awsvpc} name it
   * @param containerPort the same, for the container {@code containerName}
   */
  public record Registry(
      @Nullable String registryArn,
      @Nullable Integer port,
      @Nullable String containerName,
      @Nullable Integer containerPort) {}
}
