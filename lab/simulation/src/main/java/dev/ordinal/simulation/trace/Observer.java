package dev.ordinal.simulation.trace;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Event;

/** Is told everything that happens in a run. {@code now} is in moments since the run began. */
public interface Observer {
  /** {@code member} is about to be told of {@code event}. */
  void event(long now, int member, Event event);

  /** {@code member} wants {@code effect}. */
  void effect(long now, int member, Action effect);

  /** Something happens to the surroundings of {@code member}; 0 for all of them. */
  void surroundings(long now, int member, String what);
}
