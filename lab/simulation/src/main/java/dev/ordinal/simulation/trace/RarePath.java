package dev.ordinal.simulation.trace;

import java.util.Locale;

/** Where bugs like to hide, because few runs ever come there. */
public enum RarePath {
  /** A process finds entries that may or may not be decided. */
  RESTART_WITH_A_TAIL,
  /** Its disk says that it led: it must not go on where it was. */
  RESTART_OF_A_LEADER,
  /** The same for the ballot that began a configuration, for which nobody is asked. */
  RESTART_OF_A_FIRST_LEADER,
  /** The state has applied more than the log says is decided. */
  RESTART_WITH_A_STATE_BEYOND_THE_HINT,
  /** Of two writes under way one is durable. */
  CRASH_BETWEEN_TWO_WRITES,
  /** A leader calls decided what has not come here yet. */
  COMMIT_BEFORE_ITS_ENTRY,
  TWO_LEADERS,
  FIRST_LEADER,
  /** A new leader finds what another one began. */
  ELECTED_WITH_A_TAIL,
  /** That ends with a stop-sign, so that it may propose nothing. */
  ELECTED_BEHIND_A_STOP_SIGN,
  /** That fills the window, so that its own first entry has to wait. */
  ELECTED_WITHOUT_ROOM,
  /** A leader decides the configuration that it does not vote in. */
  LEADER_REMOVED,
  LEARNER_PROMOTED,
  /** One write drops a tail and puts another in its place. */
  TAIL_REPLACED_AT_ONCE,
  /** Decided entries of two configurations arrive in one message. */
  PAGE_OVER_A_STOP_SIGN,
  /** A log that contradicts a snapshot gives way. */
  SNAPSHOT_OVER_ANOTHER_TAIL,
  /** A member that wants to help another finds out that it needs help itself. */
  DAMAGE_FOUND_FOR_ANOTHER,
  /** A configuration is learned from a snapshot, not from its stop-sign. */
  SNAPSHOT_WITH_A_CONFIGURATION,
  /** A snapshot replaces a state that the log had gone past. */
  SNAPSHOT_FOR_A_LOST_STATE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
