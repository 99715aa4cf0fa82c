package dev.ordinal.journal.state;

import dev.ordinal.journal.outcome.Outcome;

/** A change of the stored sessions. */
public sealed interface SessionChange {
  /** Puts or replaces the header. */
  record Saved(SessionHeader header) implements SessionChange {}

  /** Stores an outcome. The sequence had none before (I17). */
  record Recorded(long session, long sequence, Outcome outcome) implements SessionChange {}

  /** Drops a recorded outcome. */
  record Forgotten(long session, long sequence) implements SessionChange {}

  /** Drops the header; the session's outcomes were forgotten before. */
  record Removed(long session) implements SessionChange {}
}
