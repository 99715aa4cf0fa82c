package dev.ordinal.scheduler.chain;

import java.util.List;

/**
 * What a task takes from its instance, all containers together.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param ports those it asked for by number
 * @param attributes that the instance must have, of any value; {@code NAME=VALUE}: if it has that
 *     attribute, then with this value
 * @param gpus how many it has for itself
 */
public record Need(long cpu, long memory, List<Port> ports, List<String> attributes, int gpus) {
  public Need {
    ports = List.copyOf(ports);
    attributes = List.copyOf(attributes);
  }

  /** Without GPUs. */
  public Need(long cpu, long memory, List<Port> ports, List<String> attributes) {
    this(cpu, memory, ports, attributes, 0);
  }
}
