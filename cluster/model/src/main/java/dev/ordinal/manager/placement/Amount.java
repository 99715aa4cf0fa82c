package dev.ordinal.manager.placement;

import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Need;

/**
 * An amount of CPU and memory.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 */
public record Amount(long cpu, long memory) {
  public static final Amount NONE = new Amount(0, 0);

  /** What is free on an instance. */
  public static Amount of(Free free) {
    return new Amount(free.cpu(), free.memory());
  }

  /** For schedulers of one's own. */
  public Amount plus(Amount other) {
    return new Amount(cpu + other.cpu, memory + other.memory);
  }

  /** Adds the need of this many tasks; subtracts it for a negative number. */
  public Amount plus(Need need, int tasks) {
    return new Amount(cpu + tasks * need.cpu(), memory + tasks * need.memory());
  }

  /** The part of this amount that fits into {@code room}. */
  public Amount within(Amount room) {
    return new Amount(Math.min(cpu, room.cpu), Math.min(memory, room.memory));
  }

  /**
   * This amount as a share of {@code all}, by the larger of both resources: the dominant share of
   * Ghodsi et al., "Dominant Resource Fairness" (NSDI 2011), section 4.
   */
  public double partOf(Amount all) {
    return Math.max((double) cpu / Math.max(1, all.cpu), (double) memory / Math.max(1, all.memory));
  }
}
