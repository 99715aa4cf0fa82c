package dev.ordinal.blox.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A container instance in the JSON form of Blox. */
record InstanceEntity(
    @JsonProperty("EC2InstanceID") @Nullable String ec2InstanceId,
    boolean agentConnected,
    List<AttributeEntity> attributes,
    String clusterARN,
    String containerInstanceARN,
    List<ResourceEntity> registeredResources,
    List<ResourceEntity> remainingResources,
    ContainerInstance.Status status,
    ContainerInstance.@Nullable VersionInfo versionInfo) {
  /** An attribute; a missing value is an empty string. */
  record AttributeEntity(String name, String value) {
    private static AttributeEntity of(Attribute attribute) {
      String value = attribute.value();
      return new AttributeEntity(attribute.name(), value == null ? "" : value);
    }
  }

  /** An amount, or a comma-separated list of names. */
  record ResourceEntity(String name, String type, String value) {
    private static ResourceEntity of(Resource resource) {
      List<String> names = resource.stringSetValue();
      return new ResourceEntity(
          resource.name(),
          resource.type(),
          names == null ? Integer.toString(resource.integerValue()) : String.join(",", names));
    }
  }

  static InstanceEntity of(InstanceState state, String cluster) {
    ContainerInstance instance = state.instance();
    return new InstanceEntity(
        instance.ec2InstanceId(),
        state.agentConnected(),
        instance.attributes().stream().map(AttributeEntity::of).toList(),
        cluster,
        instance.containerInstanceArn(),
        instance.registeredResources().stream().map(ResourceEntity::of).toList(),
        state.remainingResources().stream().map(ResourceEntity::of).toList(),
        instance.status(),
        instance.versionInfo());
  }
}
