package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A name that strategies refer to. Every provider stands for all instances of a cluster, and none
 * starts or stops machines.
 *
 * @param autoScalingGroupProvider null for a built-in provider
 * @param updateStatus null: it was never updated
 */
@Internal
public record CapacityProvider(
    String capacityProviderArn,
    String name,
    String status,
    @Nullable Kept autoScalingGroupProvider,
    @Nullable String updateStatus) {
  /** The providers that exist without being created. */
  public static final List<String> BUILT_IN = List.of("FARGATE", "FARGATE_SPOT");

  public static CapacityProvider of(Realm realm, String name, @Nullable Kept group) {
    return new CapacityProvider(
        realm.arn(Realm.Kind.CAPACITY_PROVIDER, name), name, "ACTIVE", group, null);
  }

  /** Whether Amazon ECS would start machines for it. Its tasks may then wait for capacity. */
  public boolean hasManagedScaling() {
    return autoScalingGroupProvider != null
        && autoScalingGroupProvider
            .json()
            .at("/managedScaling/status")
            .asString("")
            .equals("ENABLED");
  }

  /** Returns the provider with the fields of {@code update} replaced. */
  public CapacityProvider updated(Kept update) {
    ObjectNode group = Objects.requireNonNull(autoScalingGroupProvider).json().asObject();
    group.setAll(update.json().asObject());
    return new CapacityProvider(
        capacityProviderArn, name, status, new Kept(group), "UPDATE_COMPLETE");
  }

  public CapacityProvider deleted() {
    return new CapacityProvider(
        capacityProviderArn, name, "INACTIVE", autoScalingGroupProvider, "DELETE_COMPLETE");
  }
}
