package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.ReplicaView;
import java.util.EnumMap;
import java.util.Map;

/** Counts what an exploration has seen. */
final class Tally {
  private final Map<Milestone, Long> marks = new EnumMap<>(Milestone.class);
  private long moves;

  void moved() {
    moves++;
  }

  long moves() {
    return moves;
  }

  Map<Milestone, Long> marks() {
    return marks;
  }

  /** A new state of {@code scope} was reached. */
  void reached(Scope scope, GroupState state, Members members) {
    int leaders = 0;
    long newest = 1;
    for (int index = 0; index < state.size(); index++) {
      ReplicaView view = members.at(state.member(index)).view();
      newest = Math.max(newest, view.configuration().number());
      leaders += view.role() == ReplicaView.Role.LEADER ? 1 : 0;
    }
    count(Milestone.A_LEADER, leaders > 0);
    count(Milestone.TWO_LEADERS, leaders > 1);
    count(Milestone.SOMETHING_DECIDED, state.chain() > 0);
    count(Milestone.ALL_COMMANDS_HANDED_IN, state.spent().commands() == scope.commands());
    count(Milestone.A_CRASH, state.spent().crashes() > 0);
    count(Milestone.A_NEW_CONFIGURATION, newest > 1);
  }

  private void count(Milestone mark, boolean seen) {
    if (seen) {
      marks.merge(mark, 1L, Long::sum);
    }
  }
}
