package dev.ordinal.common;

/** Where a cluster of nodes records its machines, tokens and profiles. */
public final class MachineRows {
  /** Outside {@code ecs/}, so that a right on clusters does not include it. */
  public static final String PREFIX = "ecs-nodes/";

  private MachineRows() {}
}
