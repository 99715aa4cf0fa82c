package dev.ordinal.testkit;

/**
 * The kinds of random faults. Each ends within three minutes, unless it says otherwise. Later
 * releases add kinds.
 */
public enum Fault {
  /** The store has no leader, and the answers on their way are lost. */
  LOST_LEADER,
  /** A scheduler or manager loses the answer to a transaction that has committed. */
  LOST_ANSWER,
  /** An agent or the test loses the answer to a call that a manager has carried out. */
  LOST_API_ANSWER,
  /** A scheduler or manager sees an old state. */
  LATE_MIRROR,
  /** The store ends the leases of a scheduler or manager. */
  EXPIRED_LEASE,
  /** A scheduler or manager cannot reach the store. */
  CUT_OFF_PROGRAM,
  /** A scheduler or manager pauses. */
  FROZEN_PROGRAM,
  CRASHED_SCHEDULER,
  CRASHED_MANAGER,
  /** An agent crashes, and its containers keep running. */
  CRASHED_AGENT,
  /** An agent pauses. */
  FROZEN_AGENT,
  /** An instance cannot reach the managers. */
  DISCONNECTED_INSTANCE,
  /** An instance loses power, and with it its containers. */
  LOST_INSTANCE,
  /** A container exits with 1. */
  FAILED_TASK,
  /** The server of a task with a check from outside hangs, until the task is replaced. */
  HUNG_SERVER,
  /** No container starts on an instance. */
  FAILED_START,
  /** The containers of an instance run until their stop timeout. */
  SLOW_STOP,
  /** The engine of an instance ends with its containers, and the agent stays. */
  STOPPED_ENGINE,
  /** The disk of an instance is full: its containers run on, and none starts. */
  FULL_DISK,
  /** The engine of an instance answers, but its starts hang. */
  HUNG_START,
  /** No container starts with one GPU of an instance. */
  BROKEN_GPU,
  /** An instance reaches no registry. */
  FAILED_PULL
}
