package dev.ordinal.manager.api;

import dev.ordinal.manager.model.CircuitBreaker;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Service.DeploymentConfiguration;
import dev.ordinal.manager.model.ServiceSettings;
import org.jspecify.annotations.Nullable;

/** The {@code deploymentConfiguration} of a request or an answer. Null: not given. */
record DeploymentOptions(
    @Nullable CircuitBreaker deploymentCircuitBreaker,
    @Nullable Integer maximumPercent,
    @Nullable Integer minimumHealthyPercent,
    @Nullable Kept alarms,
    @Nullable String strategy,
    @Nullable Integer bakeTimeInMinutes,
    @Nullable Kept earlySuccessCriteria) {
  static final DeploymentOptions NONE =
      new DeploymentOptions(null, null, null, null, null, null, null);

  private static final int ALL = 100;

  /** The options of a service. */
  static DeploymentOptions of(DeploymentConfiguration limits, ServiceSettings settings) {
    ServiceSettings.Inert inert = settings.inert();
    return new DeploymentOptions(
        settings.circuitBreaker(),
        limits.maximumPercent(),
        limits.minimumHealthyPercent(),
        inert.alarms(),
        inert.strategy(),
        inert.bakeTimeInMinutes(),
        inert.earlySuccessCriteria());
  }

  /** The options of an entry in the deployment history. */
  static DeploymentOptions of(DeploymentConfiguration limits, CircuitBreaker breaker) {
    return new DeploymentOptions(
        breaker, limits.maximumPercent(), limits.minimumHealthyPercent(), null, "ROLLING", 0, null);
  }

  /** The limits of a service that has none yet. */
  static DeploymentConfiguration defaultLimits(boolean daemon) {
    return daemon ? new DeploymentConfiguration(ALL, 0) : new DeploymentConfiguration(null, null);
  }

  /** Returns {@code present} with the limits that are given. */
  DeploymentConfiguration limits(DeploymentConfiguration present, boolean daemon) {
    if (daemon && maximumPercent != null && maximumPercent != ALL) {
      // A daemon stops before the next one starts on its instance.
      throw EcsException.invalid(
          "maximumPercent of the DAEMON strategy is 100, not %d.", maximumPercent);
    }
    return new DeploymentConfiguration(
        ServiceRequest.or(maximumPercent, present.maximumPercent()),
        ServiceRequest.or(minimumHealthyPercent, present.minimumHealthyPercent()));
  }

  /** Throws {@link EcsException} if a value is not valid, or asks for what does not exist here. */
  void check() {
    ServiceRequest.checkNotNegative("maximumPercent", maximumPercent);
    ServiceRequest.checkNotNegative("minimumHealthyPercent", minimumHealthyPercent);
    if (strategy != null && !strategy.equals("ROLLING")) {
      throw EcsException.invalid(
          "deploymentConfiguration.strategy %s is not supported. Use ROLLING.", strategy);
    } else if (bakeTimeInMinutes != null && bakeTimeInMinutes != 0) {
      throw EcsException.invalid(
          "deploymentConfiguration.bakeTimeInMinutes %d is not supported: old tasks stop as soon"
              + " as new ones are healthy. Use 0.",
          bakeTimeInMinutes);
    } else if (ServiceRequest.isOn(alarms, "enable")) {
      throw EcsException.invalid(
          "deploymentConfiguration.alarms cannot be enabled: there are no CloudWatch alarms here."
              + " Use health checks and deploymentCircuitBreaker.");
    } else if (ServiceRequest.isOn(earlySuccessCriteria, "enable")) {
      throw EcsException.invalid(
          "deploymentConfiguration.earlySuccessCriteria cannot be enabled: a deployment succeeds"
              + " when all its tasks are healthy.");
    }
    if (deploymentCircuitBreaker != null) {
      check(deploymentCircuitBreaker.thresholdConfiguration());
    }
  }

  private static void check(CircuitBreaker.@Nullable Threshold threshold) {
    if (threshold == null) {
      return;
    }
    CircuitBreaker.ThresholdType type =
        ApiRequest.given(threshold.type(), "thresholdConfiguration.type");
    int most = type == CircuitBreaker.ThresholdType.COUNT ? Integer.MAX_VALUE : ALL;
    if (threshold.value() < 1 || threshold.value() > most) {
      throw EcsException.invalid(
          "thresholdConfiguration.value of type %s is 1 to %d, not %d.",
          type, most, threshold.value());
    }
  }
}
