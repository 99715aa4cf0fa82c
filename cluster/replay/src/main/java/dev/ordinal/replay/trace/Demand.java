package dev.ordinal.replay.trace;

import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Port;
import java.util.List;

/**
 * What a task needs of its instance.
 *
 * @param cpu units
 * @param memory MiB
 * @param constraints expressions of the cluster query language
 */
public record Demand(
    long cpu, long memory, GpuNeed gpu, List<Port> ports, List<String> constraints) {
  public Demand {
    ports = List.copyOf(ports);
    constraints = List.copyOf(constraints);
  }

  /** Without ports and constraints. */
  public Demand(long cpu, long memory, GpuNeed gpu) {
    this(cpu, memory, gpu, List.of(), List.of());
  }

  public Resources resources() {
    return new Resources(cpu, memory, gpu.totalMilli());
  }
}
