package dev.ordinal.experiment.placement;

/** The first check that a task fails on a node, in the order in which they are made. */
public enum FailedCheck {
  /** The node's GPU model is not one of those asked for. */
  SPEC,
  CPU,
  MEMORY,
  /** Too few devices, or none with a large enough part free. */
  GPU,
  /** Nothing stands in the way. */
  NONE
}
