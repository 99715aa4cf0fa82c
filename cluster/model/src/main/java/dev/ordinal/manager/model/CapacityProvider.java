package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A name that strategies refer to. It selects the instances whose {@link #ATTRIBUTE} has that name.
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

  /** The attribute by which an instance belongs to a provider. */
  public static final String ATTRIBUTE = "ordinal.capacity-provider";

  public static CapacityProvider of(Realm realm, String name, @Nullable Kept group) {
    return new CapacityProvider(
        realm.arn(Realm.Kind.CAPACITY_PROVIDER, name), name, "ACTIVE", group, null);
  }

  /** Whether machines may be created for it. Its tasks may then wait for capacity. */
  public boolean hasManagedScaling() {
    return managedScaling().isEnabled();
  }

  public ManagedScaling managedScaling() {
    return autoScalingGroupProvider == null
        ? ManagedScaling.OFF
        : ManagedScaling.in(autoScalingGroupProvider);
  }

  /** Returns the provider that an instance with these attributes names. */
  public static Optional<String> in(List<Attribute> attributes) {
    return attributes.stream()
        .filter(each -> each.name().equals(ATTRIBUTE))
        .findAny()
        .map(Attribute::value)
        .filter(name -> !name.isEmpty());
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
