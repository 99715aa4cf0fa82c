package dev.ordinal.manager.audit;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a task takes from its instance.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param ports the ports requested by number, such as {@code tcp/80}
 * @param gpus the IDs of those that it was given
 */
record Demand(long cpu, long memory, List<String> ports, List<String> gpus) {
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
    return new Demand(
        task.cpu() == null ? cpu : Long.parseLong(task.cpu()),
        task.memory() == null ? memory : Long.parseLong(task.memory()),
        List.copyOf(ports),
        task.gpuIds());
  }
}
