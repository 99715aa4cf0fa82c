package dev.ordinal.testkit;

import dev.ordinal.agent.Agent;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.testkit.machine.SimulatedMounts;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The size and the attributes of a simulated instance. It is immutable. */
public final class InstanceSpec {

  private final int cpu;
  private final int memory;
  private final int gpus;
  private final SortedMap<String, String> attributes;
  private final Optional<String> name;

  private InstanceSpec(
      int cpu, int memory, int gpus, SortedMap<String, String> attributes, Optional<String> name) {
    if (cpu < 0 || memory < 0 || gpus < 0) {
      throw new IllegalArgumentException(
          "an instance cannot have %s CPU units, %s MiB and %s GPUs; each must be 0 or more"
              .formatted(cpu, memory, gpus));
    }
    this.cpu = cpu;
    this.memory = memory;
    this.gpus = gpus;
    this.attributes = attributes;
    this.name = name;
  }

  /**
   * An instance without GPUs.
   *
   * @param cpu units, 1,024 a core
   * @param memory MiB
   */
  public static InstanceSpec of(int cpu, int memory) {
    return new InstanceSpec(cpu, memory, 0, new TreeMap<>(), Optional.empty());
  }

  /** Sets its name in the reports of failures. The default is {@code instance-N}. */
  public InstanceSpec withName(String other) {
    return new InstanceSpec(cpu, memory, gpus, attributes, Optional.of(other));
  }

  /** Sets the attribute {@code ecs.instance-type}. */
  public InstanceSpec withType(String type) {
    return withAttribute("ecs.instance-type", type);
  }

  /** Sets the attribute {@code ecs.availability-zone}. */
  public InstanceSpec withZone(String zone) {
    return withAttribute("ecs.availability-zone", zone);
  }

  public InstanceSpec withAttribute(String attribute, String value) {
    SortedMap<String, String> more = new TreeMap<>(attributes);
    more.put(attribute, value);
    return new InstanceSpec(cpu, memory, gpus, more, name);
  }

  /** Mounts a shared file system on it, and adds that to the cluster. */
  public InstanceSpec withFileSystem(String id) {
    return withAttribute(Capabilities.DIRECTORY, "true")
        .withAttribute(SimulatedMounts.MOUNTED + id, "true");
  }

  /** Sets the number of its GPUs. Their IDs count from 0. */
  public InstanceSpec withGpus(int count) {
    return new InstanceSpec(cpu, memory, count, attributes, name);
  }

  public InstanceSpec withGpus(int count, String model) {
    return withGpus(count).withAttribute(Gpu.MODEL, model);
  }

  Optional<String> name() {
    return name;
  }

  Agent.Machine machine(String cluster) {
    return new Agent.Machine(
        cluster,
        cpu,
        memory,
        attributes.entrySet().stream()
            .map(each -> Attribute.of(each.getKey(), each.getValue()))
            .toList(),
        IntStream.range(0, gpus).mapToObj(Integer::toString).toList(),
        Optional.empty());
  }
}
