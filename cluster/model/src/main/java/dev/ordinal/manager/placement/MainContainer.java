package dev.ordinal.manager.placement;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.ContainerDefinition.ResourceRequirement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What a scheduler sets for the main container of a task: its first essential one. Null or empty
 * means as defined.
 */
public record MainContainer(List<String> command, List<KeyValuePair> environment, TaskSize size) {
  public MainContainer {
    command = List.copyOf(command);
    environment = List.copyOf(environment);
  }

  public static ContainerDefinition of(TaskDefinition definition) {
    return definition.containerDefinitions().stream()
        .filter(ContainerDefinition::isEssential)
        .findFirst()
        .orElseThrow();
  }

  public Task.Overrides overrides(TaskDefinition definition) {
    List<ContainerDefinition> all = definition.containerDefinitions();
    ContainerDefinition main = of(definition);
    Integer cpu = size.cpu();
    Integer memory = size.memory();
    var container =
        new Task.Overrides.OfContainer(
            main.name(),
            command.isEmpty() ? null : command,
            environment.isEmpty() ? null : environment,
            cpu,
            memory,
            main.memoryReservation() == null ? null : memory,
            null,
            requirements(main));
    // A size of the whole task would hide the container's new one.
    return new Task.Overrides(
        List.of(container),
        null,
        definition.cpu() == null ? null : total(cpu, all, main, ContainerDefinition::cpu),
        definition.memory() == null
            ? null
            : total(memory, all, main, ContainerDefinition::reservedMemory));
  }

  private static @Nullable String total(
      @Nullable Integer own,
      List<ContainerDefinition> all,
      ContainerDefinition replaced,
      ToLongFunction<ContainerDefinition> amount) {
    return own == null
        ? null
        : Long.toString(own + all.stream().mapToLong(amount).sum() - amount.applyAsLong(replaced));
  }

  private @Nullable List<ResourceRequirement> requirements(ContainerDefinition container) {
    GpuNeed gpus = size.gpuNeed();
    List<String> gpuModels = size.models();
    if (gpus == null && gpuModels.isEmpty()) {
      return null;
    }
    List<ResourceRequirement> all =
        new ArrayList<>(Objects.requireNonNullElse(container.resourceRequirements(), List.of()));
    boolean replacesModels = !gpuModels.isEmpty() || (gpus != null && gpus.count() == 0);
    all.removeIf(
        each -> ResourceRequirement.GPU.equals(each.type()) ? gpus != null : replacesModels);
    all.addAll(
        GpuRequirements.of(Objects.requireNonNullElse(gpus, GpuNeed.NONE).ofModels(gpuModels)));
    return all;
  }
}
