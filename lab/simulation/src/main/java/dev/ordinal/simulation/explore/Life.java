package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.Action;
import java.util.List;

/**
 * What a process starts with.
 *
 * @param written everything that was ever written to its disk
 * @param campaigns how often it may still campaign
 * @param beats how many heartbeats it may still send when it leads
 */
record Life(List<Action.Persist> written, int campaigns, int beats) {
  Life {
    written = List.copyOf(written);
  }
}
