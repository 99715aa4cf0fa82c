package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;

/**
 * The size of a team's task that names none.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 */
@Internal
public record DefaultSize(int cpu, int memory) {
  public static final DefaultSize USUAL = new DefaultSize(256, 512);

  /** The smallest limits that Docker enforces. */
  public static final DefaultSize LEAST = new DefaultSize(10, 6);
}
