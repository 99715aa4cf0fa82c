package dev.ordinal.manager.attempt;

/** Why an attempt has ended. Each attempt has exactly one cause. */
public enum EndCause {
  /** The program has ended by itself, or could not start because of its own definition. */
  PROGRAM,
  /** The machine could not start the task, has interrupted it, or was lost. */
  MACHINE,
  /** Other work needed its capacity. */
  PREEMPTION,
  /** A person has stopped it, or its own scheduler has. */
  PERSON,
  /** It has run or waited for longer than it may. */
  LIMIT
}
