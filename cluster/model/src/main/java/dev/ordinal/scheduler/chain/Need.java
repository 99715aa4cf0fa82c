package dev.ordinal.scheduler.chain;

import java.util.List;

/**
 * What a task takes from its instance, all containers together.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param ports those it asked for by number
 * @param attributes that the instance must have, of any value; {@code NAME=VALUE} is as below
 * @param containerAttributes that the instance must have only if it runs containers; {@code
 *     NAME=VALUE}: if it has that attribute, then with this value. One entry may instead say
 *     whether the task needs its image. {@link Instance#lacks} applies all these rules
 */
public record Need(
    long cpu,
    long memory,
    List<Port> ports,
    List<String> attributes,
    GpuNeed gpu,
    List<String> containerAttributes) {
  public Need {
    ports = List.copyOf(ports);
    attributes = List.copyOf(attributes);
    containerAttributes = List.copyOf(containerAttributes);
  }

  /** With whole GPUs of any model. */
  public Need(
      long cpu,
      long memory,
      List<Port> ports,
      List<String> attributes,
      int gpus,
      List<String> containerAttributes) {
    this(cpu, memory, ports, attributes, GpuNeed.whole(gpus), containerAttributes);
  }

  /** Without GPUs, and the same on every kind of instance. */
  public Need(long cpu, long memory, List<Port> ports, List<String> attributes) {
    this(cpu, memory, ports, attributes, GpuNeed.NONE, List.of());
  }

  /** The number of GPUs that it uses, whole or in part. */
  public int gpus() {
    return gpu.count();
  }

  /** What it needs besides its {@link Dimensions}. */
  Need withoutAmounts() {
    return new Need(
        0, 0, ports, attributes, GpuNeed.NONE.ofModels(gpu.models()), containerAttributes);
  }
}
