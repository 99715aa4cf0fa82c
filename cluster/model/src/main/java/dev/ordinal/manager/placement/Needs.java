package dev.ordinal.manager.placement;

import com.google.common.collect.Streams;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Port;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes what a task uses on its instance. */
public final class Needs {
  private Needs() {}

  /** What {@code task} uses, whose definition this is. */
  public static Need of(Task task, TaskDefinition definition) {
    return of(
        definition.with(task.overrides()),
        task.cpu() == null ? cpu(definition) : Long.parseLong(task.cpu()),
        task.memory() == null ? memory(definition) : Long.parseLong(task.memory()));
  }

  /** What new tasks use: their size, or the sum of all containers if that is more. */
  public static Need of(TaskDefinition definition) {
    return of(
        definition,
        Math.max(cpu(definition), size(definition.cpu())),
        Math.max(memory(definition), size(definition.memory())));
  }

  private static long size(@Nullable String ofTask) {
    return ofTask == null ? 0 : Long.parseLong(ofTask);
  }

  private static long cpu(TaskDefinition definition) {
    return definition.containerDefinitions().stream().mapToLong(ContainerDefinition::cpu).sum();
  }

  private static long memory(TaskDefinition definition) {
    return definition.containerDefinitions().stream()
        .mapToLong(ContainerDefinition::reservedMemory)
        .sum();
  }

  private static Need of(TaskDefinition definition, long cpu, long memory) {
    List<ContainerDefinition> containers = definition.containerDefinitions();
    boolean onHost = "host".equals(definition.networkMode());
    List<String> required = definition.requiresAttributes().stream().map(Attribute::name).toList();
    return new Need(
        cpu,
        memory,
        containers.stream()
            .flatMap(container -> container.portMappings().stream())
            .filter(mapping -> onHost || mapping.hostPort() != 0)
            .map(mapping -> port(mapping, onHost))
            .distinct()
            .toList(),
        Stream.concat(
                required.stream().filter(name -> !Capabilities.isOfVolumes(name)),
                Provided.fileSystemsOf(definition)
                    .map(Provided::fileSystem)
                    .map(Provided::required))
            .toList(),
        GpuRequirements.need(definition),
        Streams.concat(
                required.stream().filter(Capabilities::isOfVolumes),
                RequiredAttributes.ofPlatform(definition),
                Stream.of(Provided.NETWORK)
                    .filter(_ -> definition.isAwsvpc())
                    .map(Provided::required),
                Stream.of(ImageRules.of(definition).attribute()))
            .toList());
  }

  private static Port port(PortMapping mapping, boolean onHost) {
    Port.Protocol protocol =
        "udp".equals(mapping.protocol()) ? Port.Protocol.UDP : Port.Protocol.TCP;
    return new Port(protocol, onHost ? mapping.containerPort() : mapping.hostPort());
  }
}
