package dev.ordinal.node.folder;

import java.util.Locale;

/** What a machine does in its cluster. */
public enum Role {
  /** It runs a replica and the cluster's programs, and has the cluster's keys. */
  SERVER,
  /** It only runs tasks. */
  WORKER;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
