package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import java.util.List;

/** The context that the parts of one replica share: its identity, settings, clock and outputs. */
record Local(
    int self,
    Membership membership,
    Settings settings,
    Ticks ticks,
    Outbox outbox,
    GroupCommit groups) {
  /** The other voters, ascending. */
  List<Integer> others() {
    return membership.otherVoters();
  }

  Configuration configuration() {
    return membership.configuration();
  }

  Timing timing() {
    return settings.timing();
  }
}
