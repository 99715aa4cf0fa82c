package dev.ordinal.demo.model;

/** The granularity of conflict detection between placements. */
public enum Detection {
  /** A resource of a node would be overcommitted. Nothing is read. */
  RESOURCE,
  /** The node got another placement since it was looked at: its version. */
  NODE,
  /** Anything at all was committed since the cluster was looked at: the journal's strict mode. */
  JOURNAL
}
