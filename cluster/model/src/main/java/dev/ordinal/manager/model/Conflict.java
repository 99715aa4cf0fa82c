package dev.ordinal.manager.model;

/** Why the placement of a task was refused. */
public enum Conflict {
  /** Other tasks took the CPU, memory or GPUs. */
  ROOM,
  /** Another task uses the port. */
  PORT,
  /** The agent has disconnected. */
  AGENT,
  /** The instance was drained, deregistered, or given other attributes. */
  INSTANCE,
  /**
   * The choice depended on the instance's tasks, or on those of the group, and they have changed.
   */
  TASKS,
  /** Another copy of the scheduler has started this task. */
  STARTED,
  /** The decision was based on a state too old for the store to check. */
  AGE,
  /** A reason that this version does not know. */
  OTHER
}
