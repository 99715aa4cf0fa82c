package dev.ordinal.manager.audit;

import com.google.common.base.Splitter;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.ContainerDefinition.ResourceRequirement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a task takes from its instance.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param ports the ports requested by number, such as {@code tcp/80}
 * @param gpus the IDs of those that it was given
 * @param gpuMilli the thousandths of GPUs that its containers ask for together
 * @param gpuModels for each requirement of models, those that will do
 */
record Demand(
    long cpu,
    long memory,
    List<String> ports,
    List<String> gpus,
    long gpuMilli,
    List<List<String>> gpuModels) {
  Demand {
    ports = List.copyOf(ports);
    gpus = List.copyOf(gpus);
  }

  static Demand of(Task task, TaskDefinition definition) {
    boolean onHost = "host".equals(definition.networkMode());
    long cpu = 0;
    long memory = 0;
    SortedSet<String> ports = new TreeSet<>();
    for (ContainerDefinition container : definition.containerDefinitions()) {
      cpu += container.cpu();
      memory += container.reservedMemory();
      for (PortMapping mapping : container.portMappings()) {
        int port = onHost ? mapping.containerPort() : mapping.hostPort();
        if (port != 0) {
          ports.add(mapping.protocol() + "/" + port);
        }
      }
    }
    TaskDefinition overridden = definition.with(task.overrides());
    return new Demand(
        task.cpu() == null ? cpu : Long.parseLong(task.cpu()),
        task.memory() == null ? memory : Long.parseLong(task.memory()),
        List.copyOf(ports),
        task.gpuIds(),
        required(overridden, ResourceRequirement.GPU)
            .mapToLong(amount -> Math.round(Double.parseDouble(amount) * Gpu.WHOLE))
            .sum(),
        required(overridden, ResourceRequirement.GPU_MODEL)
            .map(Splitter.on('|').trimResults()::splitToList)
            .toList());
  }

  private static Stream<String> required(TaskDefinition definition, String type) {
    return definition.containerDefinitions().stream()
        .flatMap(container -> Stream.ofNullable(container.resourceRequirements()))
        .flatMap(List::stream)
        .filter(requirement -> requirement.type().equals(type))
        .map(ResourceRequirement::value);
  }

  Resources amount() {
    return new Resources(cpu, memory, gpuMilli);
  }

  /** The thousandths that it has of one GPU. */
  long milliOf(String gpu) {
    return gpus.contains(gpu) ? Math.min(gpuMilli, Gpu.WHOLE) : 0;
  }

  boolean sharesGpu() {
    return gpuMilli % Gpu.WHOLE > 0;
  }
}
