package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;

/** Why a task cannot go to an instance: the first check that fails, in this order. */
@Internal
public enum Obstacle {
  /** It takes no new tasks: it is draining, or in quarantine. */
  INACTIVE,
  /** Its agent is not there. */
  AGENT,
  /** It lacks an attribute or a model of GPU that the task needs. */
  ATTRIBUTE,
  CPU,
  MEMORY,
  /** A port is taken. */
  PORTS,
  /** A query does not hold. */
  MEMBER_OF,
  /** Another task of the group is there. */
  DISTINCT_INSTANCE,
  /** Too few of its GPUs are unused, or none has capacity for the share. */
  GPU
}
