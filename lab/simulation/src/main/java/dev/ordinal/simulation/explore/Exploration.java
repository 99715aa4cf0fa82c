package dev.ordinal.simulation.explore;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The result of an exploration.
 *
 * @param depth the length of the shortest path to the last visited state
 * @param complete whether every state of the scope was visited
 * @param marks the number of states of each kind
 * @param wrong what is violated, and a shortest path to it, a line for each step; empty if every
 *     visited state is correct
 */
public record Exploration(
    Scope scope,
    Sizes sizes,
    int depth,
    boolean complete,
    Map<Milestone, Long> marks,
    List<String> wrong) {
  public Exploration {
    wrong = List.copyOf(wrong);
    marks = Collections.unmodifiableMap(new EnumMap<>(marks));
  }

  /**
   * The size of an exploration.
   *
   * @param states the different states of the group
   * @param moves the moves tried from them
   * @param memberStates the different states of single members
   * @param memberSteps the steps computed by the core, each once
   * @param messages the different messages
   */
  public record Sizes(long states, long moves, int memberStates, int memberSteps, int messages) {}
}
