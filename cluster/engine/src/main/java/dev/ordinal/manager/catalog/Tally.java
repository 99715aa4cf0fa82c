package dev.ordinal.manager.catalog;

/**
 * The name of {@link ClusterCounter} in release 0.1.0.
 *
 * @deprecated use {@link ClusterCounter}
 */
@Deprecated
public enum Tally {
  INSTANCES,
  PENDING,
  RUNNING,
  SERVICES
}
