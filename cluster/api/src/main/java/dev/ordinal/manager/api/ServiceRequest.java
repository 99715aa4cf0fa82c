package dev.ordinal.manager.api;

import static java.util.Objects.requireNonNullElse;

import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.NetworkConfiguration;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.ServiceRevision.Registry;
import dev.ordinal.manager.model.ServiceRevision.Template;
import dev.ordinal.manager.model.ServiceSettings;
import dev.ordinal.manager.model.Tags;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields that CreateService and UpdateService share. A field that is left out keeps its present
 * value, which for a new service is the default.
 */
interface ServiceRequest {
  /** Who carries out deployments. */
  record Controller(@Nullable String type) {
    static final Controller ECS = new Controller("ECS");
  }

  @Nullable DeploymentOptions deploymentConfiguration();

  @Nullable Controller deploymentController();

  @Nullable List<LoadBalancer> loadBalancers();

  @Nullable List<Registry> serviceRegistries();

  @Nullable List<CapacityProviderStrategy> capacityProviderStrategy();

  @Nullable String platformVersion();

  @Nullable NetworkConfiguration networkConfiguration();

  @Nullable Integer healthCheckGracePeriodSeconds();

  @Nullable Boolean enableECSManagedTags();

  @Nullable String propagateTags();

  @Nullable Boolean enableExecuteCommand();

  @Nullable String availabilityZoneRebalancing();

  @Nullable Kept serviceConnectConfiguration();

  @Nullable Kept monitoring();

  default DeploymentOptions options() {
    return requireNonNullElse(deploymentConfiguration(), DeploymentOptions.NONE);
  }

  /** Throws {@link EcsException} if a value is not valid, or asks for what does not exist here. */
  default void check() {
    options().check();
    checkNotNegative("healthCheckGracePeriodSeconds", healthCheckGracePeriodSeconds());
    Controller controller = deploymentController();
    String rebalancing = availabilityZoneRebalancing();
    if (controller != null && controller.type() != null && !controller.equals(Controller.ECS)) {
      throw EcsException.invalid(
          "deploymentController %s is not supported. Use ECS.", controller.type());
    } else if (rebalancing != null && !rebalancing.matches("ENABLED|DISABLED")) {
      throw EcsException.invalid(
          "availabilityZoneRebalancing is ENABLED or DISABLED, not %s.", rebalancing);
    }
  }

  /** Returns {@code present} with the fields of this request. */
  default ServiceSettings settings(ServiceSettings present) {
    DeploymentOptions options = options();
    ServiceSettings.Inert inert = present.inert();
    return new ServiceSettings(
        or(options.deploymentCircuitBreaker(), present.circuitBreaker()),
        requireNonNullElse(
            healthCheckGracePeriodSeconds(), present.healthCheckGracePeriodSeconds()),
        requireNonNullElse(enableECSManagedTags(), present.enableECSManagedTags()),
        ApiRequest.constant(Tags.Propagation.class, propagateTags(), present.propagateTags()),
        requireNonNullElse(enableExecuteCommand(), present.enableExecuteCommand()),
        new ServiceSettings.Inert(
            or(availabilityZoneRebalancing(), inert.availabilityZoneRebalancing()),
            or(monitoring(), inert.monitoring()),
            or(serviceConnectConfiguration(), inert.serviceConnectConfiguration()),
            or(options.alarms(), inert.alarms()),
            or(options.strategy(), inert.strategy()),
            or(options.bakeTimeInMinutes(), inert.bakeTimeInMinutes()),
            or(options.earlySuccessCriteria(), inert.earlySuccessCriteria())),
        present.clientToken());
  }

  /** Returns {@code present} with this task definition and the fields of this request. */
  default Template template(Template present, String taskDefinition) {
    return new Template(
        taskDefinition,
        requireNonNullElse(loadBalancers(), present.loadBalancers()),
        requireNonNullElse(serviceRegistries(), present.serviceRegistries()),
        present.launchType(),
        requireNonNullElse(capacityProviderStrategy(), present.capacityProviderStrategy()),
        or(platformVersion(), present.platformVersion()),
        or(networkConfiguration(), present.networkConfiguration()));
  }

  static <T> @Nullable T or(@Nullable T asked, @Nullable T present) {
    return asked == null ? present : asked;
  }

  static boolean isOn(@Nullable Kept feature, String field) {
    return feature != null && feature.json().path(field).asBoolean(false);
  }

  static void checkNotNegative(String field, @Nullable Integer value) {
    if (value != null && value < 0) {
      throw EcsException.invalid("%s is 0 or more, not %d.", field, value);
    }
  }
}
