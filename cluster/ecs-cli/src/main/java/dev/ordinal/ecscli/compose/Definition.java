package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.List;

/**
 * The request to {@code RegisterTaskDefinition}. It equals the definition that the manager
 * describes later.
 */
public record Definition(
    String family, List<ContainerDefinition> containerDefinitions, List<Volume> volumes) {
  public Definition {
    containerDefinitions = List.copyOf(containerDefinitions);
    volumes = List.copyOf(volumes);
  }
}
