package dev.ordinal.manager.capacity;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.manager.diagnosis.Phrases;
import java.util.SortedMap;

/**
 * What the operator has set for the machines of a capacity provider, except the commands.
 *
 * @param bootSeconds how long a machine may take to join, and a command to end
 * @param idleSeconds how long a machine stays without work
 */
public record MachinePool(
    String provider,
    String cluster,
    int min,
    int max,
    Size size,
    long bootSeconds,
    long idleSeconds) {
  /** A cluster has no more instances by default. */
  public static final int MACHINES_MAX = 1_000;

  /**
   * What the agent of a new machine offers.
   *
   * @param cpu units, 1,024 a core
   * @param memory MiB
   */
  public record Size(
      int cpu, int memory, int gpus, boolean runsContainers, SortedMap<String, String> attributes) {
    public Size {
      attributes = ImmutableSortedMap.copyOf(attributes);
    }

    /** Describes the amounts for people. */
    public String words() {
      return "%s CPU units, %s MiB and %s".formatted(cpu, memory, Phrases.count(gpus, "GPU"));
    }
  }

  /** Throws {@link IllegalArgumentException} for wrong bounds. */
  public MachinePool {
    if (min < 0 || min > max || max > MACHINES_MAX) {
      throw new IllegalArgumentException(
          "min is %s and max is %s, but they must be in this order, and from 0 to %s"
              .formatted(min, max, MACHINES_MAX));
    }
  }
}
