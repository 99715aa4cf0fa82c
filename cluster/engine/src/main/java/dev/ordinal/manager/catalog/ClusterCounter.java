package dev.ordinal.manager.catalog;

/** The counters of each cluster. */
public enum ClusterCounter {
  INSTANCES,
  /** Placed tasks that are not running yet. */
  PENDING,
  RUNNING,
  SERVICES
}
