package dev.ordinal.simulation.trace;

import java.util.Locale;

/** Everything that the simulator can make go wrong, or have changed. */
public enum SimulatedFault {
  LOST_MESSAGE,
  REPEATED_MESSAGE,
  LATE_MESSAGE,
  BROKEN_CONNECTION,
  ISOLATION,
  ONE_WAY_ISOLATION,
  SLOW_LINKS,
  PARTITION,
  PARTIAL_PARTITION,
  SILENCED_LEADER,
  BRIDGE,
  PAUSE,
  SUSPENSION,
  CLOCK_SET,
  CRASH,
  POWER_CUT,
  CRASH_BETWEEN_TWO_EFFECTS,
  CRASH_AT_A_DISK_STEP,
  CRASH_WHILE_A_SNAPSHOT_IS_INSTALLED,
  CRASH_FOR_GOOD,
  SLOW_DISK,
  SYNC_ERROR,
  ROTTEN_ENTRY,
  DAMAGED_STATE,
  LOST_DISK,
  DAMAGED_LOG,
  NEEDLESS_SNAPSHOT,
  RESTART_FOR_A_SNAPSHOT,
  CHANGE_OF_MEMBERS,
  HANDOVER;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
