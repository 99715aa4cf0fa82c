package dev.ordinal.engine.capacity;

import dev.ordinal.manager.capacity.PoolState;
import java.util.List;

/**
 * What to do with a pool now. Each machine has at most one step.
 *
 * @param state without the decisions of this plan, which count once they are carried out
 * @param creations the number of machines to create
 * @param purpose what they are for, such as {@code for 3 waiting tasks}
 */
public record PoolPlan(PoolState state, List<MachineStep> steps, int creations, String purpose) {
  public PoolPlan {
    steps = List.copyOf(steps);
  }
}
