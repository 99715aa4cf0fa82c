package dev.ordinal.manager.model;

/** The status of a task or container, current or desired. It never goes back. */
public enum TaskStatus {
  PENDING,
  RUNNING,
  STOPPED
}
