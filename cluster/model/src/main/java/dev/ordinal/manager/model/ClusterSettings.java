package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What can be set on a cluster.
 *
 * @param containerInsights returned as set; no metrics are sent anywhere
 * @param capacityProviders the names of those associated with the cluster
 */
@Internal
public record ClusterSettings(
    String containerInsights,
    @Nullable Kept configuration,
    @Nullable Kept serviceConnectDefaults,
    List<String> capacityProviders,
    List<CapacityProviderStrategy> defaultCapacityProviderStrategy) {
  public ClusterSettings {
    capacityProviders = Lists.copyOrEmpty(capacityProviders);
    defaultCapacityProviderStrategy = Lists.copyOrEmpty(defaultCapacityProviderStrategy);
  }

  /** The settings of a new cluster, with the account's value of {@code containerInsights}. */
  public static ClusterSettings initial(String containerInsights) {
    return new ClusterSettings(containerInsights, null, null, List.of(), List.of());
  }

  /** Returns the settings with these values; null: unchanged. An empty namespace removes it. */
  public ClusterSettings updated(
      @Nullable String insights, @Nullable Kept newConfiguration, @Nullable Kept defaults) {
    Kept namespace = defaults == null ? serviceConnectDefaults : defaults;
    return new ClusterSettings(
        insights == null ? containerInsights : AccountSetting.CONTAINER_INSIGHTS.checked(insights),
        newConfiguration == null ? configuration : newConfiguration,
        namespace == null || namespace.json().path("namespace").asString("").isEmpty()
            ? null
            : namespace,
        capacityProviders,
        defaultCapacityProviderStrategy);
  }

  /** Throws {@link EcsException} unless {@code strategy} uses only {@code providers}. */
  public ClusterSettings with(List<String> providers, List<CapacityProviderStrategy> strategy) {
    CapacityProviderStrategy.check(strategy, providers);
    return new ClusterSettings(
        containerInsights, configuration, serviceConnectDefaults, providers, strategy);
  }

  /**
   * The strategy of a new task or service: the requested one, or the cluster's default if the
   * request names neither a strategy nor a launch type.
   *
   * @throws EcsException if it names both, or a provider that the cluster does not have
   */
  public List<CapacityProviderStrategy> strategyFor(
      @Nullable String launchType, @Nullable List<CapacityProviderStrategy> asked) {
    if (asked == null || asked.isEmpty()) {
      return launchType == null ? defaultCapacityProviderStrategy : List.of();
    } else if (launchType != null) {
      throw EcsException.invalid(
          "Specify either launchType or capacityProviderStrategy, not both.");
    }
    CapacityProviderStrategy.check(
        asked,
        Stream.concat(capacityProviders.stream(), CapacityProvider.BUILT_IN.stream())
            .distinct()
            .toList());
    return asked;
  }
}
