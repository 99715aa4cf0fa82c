package dev.ordinal.chaos.workload;

/** The operations on resource pools that a workload may use. */
public enum PoolSupport {
  NONE,
  /** Those of feature level 0.7. */
  BASIC,
  /** Also overcommitment, partial writes, distinct candidates and the deletion of holders. */
  FULL
}
