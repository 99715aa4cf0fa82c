package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a service that change without a deployment, other than those in {@link Service}.
 *
 * @param circuitBreaker null: never set
 * @param healthCheckGracePeriodSeconds how long after its start an unhealthy task is not replaced
 * @param clientToken of the request that created the service
 */
@Internal
public record ServiceSettings(
    @Nullable CircuitBreaker circuitBreaker,
    int healthCheckGracePeriodSeconds,
    boolean enableECSManagedTags,
    Tags.Propagation propagateTags,
    boolean enableExecuteCommand,
    Inert inert,
    @Nullable ClientToken clientToken) {
  public static final ServiceSettings DEFAULTS =
      new ServiceSettings(
          null,
          0,
          false,
          Tags.Propagation.NONE,
          false,
          new Inert(null, null, null, null, null, null, null),
          null);

  /**
   * Settings that are returned as they were sent. Rebalancing and Service Connect take effect with
   * a deployment, and the others never. Null: never set.
   */
  public record Inert(
      @Nullable String availabilityZoneRebalancing,
      @Nullable Kept monitoring,
      @Nullable Kept serviceConnectConfiguration,
      @Nullable Kept alarms,
      @Nullable String strategy,
      @Nullable Integer bakeTimeInMinutes,
      @Nullable Kept earlySuccessCriteria) {}

  public CircuitBreaker breaker() {
    return Objects.requireNonNullElse(circuitBreaker, CircuitBreaker.DISABLED);
  }

  /** Whether {@code availabilityZoneRebalancing} is enabled. */
  public boolean rebalances() {
    return "ENABLED".equals(inert.availabilityZoneRebalancing());
  }

  public Duration grace() {
    return Duration.ofSeconds(healthCheckGracePeriodSeconds);
  }

  public ServiceSettings with(@Nullable ClientToken token) {
    return new ServiceSettings(
        circuitBreaker,
        healthCheckGracePeriodSeconds,
        enableECSManagedTags,
        propagateTags,
        enableExecuteCommand,
        inert,
        token);
  }
}
