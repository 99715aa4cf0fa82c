package dev.ordinal.node.service;

import java.util.Locale;

/** The processes that the supervisor of a node keeps running, in the order in which they stop. */
public enum NodeProcess {
  PROGRAMS,
  REPLICA;

  /** Its name in files and messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
