package dev.ordinal.server.backlog;

/** Why a waiting proposal was refused. It has not entered the log. */
public enum Dropped {
  /** The queue was full, and its sender had the largest part of it. */
  QUEUE_FULL,

  /** Its outcome might not have come before its deadline. */
  TOO_LATE,

  /** Its sender has had no turn for so long that it would take the leader for dead. */
  NO_TURN,

  /** Nobody waits for its outcome any more. */
  ABANDONED
}
