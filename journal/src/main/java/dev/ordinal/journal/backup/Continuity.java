package dev.ordinal.journal.backup;

/** Whether a store has gone through the state at which a backup ends. */
public sealed interface Continuity {
  /** It has. */
  record Proved() implements Continuity {}

  /** Nothing contradicts it, but the store or the backup has lost what would prove it. */
  record Unproved() implements Continuity {}

  /** It has not: it was formatted again, or rolled back. */
  record Broken(String reason) implements Continuity {}
}
