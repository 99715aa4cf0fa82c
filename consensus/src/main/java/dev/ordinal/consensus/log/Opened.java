package dev.ordinal.consensus.log;

import dev.ordinal.consensus.core.RecoveredState;

/** What opening a log found. Only a log that may vote comes with its recovered state. */
public sealed interface Opened {
  /** Nothing is known to be missing. */
  record Clean(LogStore log, RecoveredState recovered) implements Opened {}

  /**
   * A crash or power loss interrupted the write of {@code group}. It was never acknowledged, so
   * nothing is lost and the node may vote.
   */
  record Torn(LogStore log, RecoveredState recovered, long group) implements Opened {}

  /**
   * Durable data is missing or corrupt. Votes may be lost, so the node must not vote with this
   * directory again. {@code reason} says what is missing and what to do.
   */
  record Damaged(String reason) implements Opened {}
}
