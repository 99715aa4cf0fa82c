package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request to {@code RegisterTaskDefinition}. It equals the definition that the manager
 * describes later.
 */
public record Definition(
    String family,
    List<ContainerDefinition> containerDefinitions,
    List<Volume> volumes,
    List<PlacementConstraint> placementConstraints,
    @Nullable String networkMode,
    @Nullable String pidMode,
    @Nullable String ipcMode,
    @Nullable String cpu,
    @Nullable String memory,
    @Nullable String taskRoleArn,
    @Nullable String executionRoleArn) {
  public Definition {
    containerDefinitions = List.copyOf(containerDefinitions);
    volumes = List.copyOf(volumes);
    placementConstraints = List.copyOf(placementConstraints);
  }
}
