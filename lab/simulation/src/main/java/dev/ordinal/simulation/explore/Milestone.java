package dev.ordinal.simulation.explore;

import java.util.Locale;

/** Notable kinds of states. A scope that never reaches them proves little. */
public enum Milestone {
  A_LEADER,
  TWO_LEADERS,
  SOMETHING_DECIDED,
  ALL_COMMANDS_HANDED_IN,
  A_CRASH,
  A_NEW_CONFIGURATION;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
