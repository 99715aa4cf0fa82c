package dev.ordinal.manager.model;

/** The result of a container's health check, or of those of a task's essential containers. */
public enum HealthStatus {
  HEALTHY,
  UNHEALTHY,
  /** There is no health check, or it has no result yet. */
  UNKNOWN
}
