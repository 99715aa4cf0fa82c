package dev.ordinal.scheduler.chain;

import java.util.List;

/**
 * What a task takes from its instance, all containers together.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param ports those it asked for by number
 * @param attributes that the instance must have, of any value
 */
public record Need(long cpu, long memory, List<Port> ports, List<String> attributes) {
  public Need {
    ports = List.copyOf(ports);
    attributes = List.copyOf(attributes);
  }
}
