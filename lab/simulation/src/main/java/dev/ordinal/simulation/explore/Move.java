package dev.ordinal.simulation.explore;

/** A step of one member. */
sealed interface Move {
  /** {@code message}, an index of an {@link Envelope}, arrives. */
  record Deliver(int message) implements Move {}

  /** A client sends {@code command} to a leader. */
  record Propose(int command) implements Move {}

  /** A leader is asked for the next configuration. */
  record Reconfigure() implements Move {}

  /** Time passes until the member campaigns. */
  record LosePatience() implements Move {}

  /** A leader's tick passes, and it sends heartbeats. */
  record Beat() implements Move {}

  /** The oldest pending write becomes durable, and the member learns of it. */
  record Persist() implements Move {}

  /** The process crashes and restarts; {@code written} of the pending writes are durable. */
  record Crash(int written) implements Move {}
}
